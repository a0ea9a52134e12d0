package org.tallystick.perf.web;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.agrona.CloseHelper;
import org.tallystick.gateway.common.Worker;

/** Many readers of a book and its trades on one thread, and one more that also takes every order and does not read. */
public final class Audience implements AutoCloseable {
    /** One reader in so many parses all that it gets. */
    public static final int CHECKS_ONE_IN = 100;

    private static final long LOOK_MS = 10;
    private static final int ABNORMAL_END = 1006;
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(30);
    /** Lets the messages of many readers gather, where waking for each would cost the gateway a switch of threads. */
    private static final long NAP_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final Selector selector = Selector.open();
    private final List<SocketReader> readers = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();
    private final Recorder tradeAges = new Recorder(3);
    private final Worker worker =
            new Worker("readers", this::run, failure -> doubts.add("the readers failed: " + failure));
    private SocketReader stuck;

    /** What all got; the close code of the stuck reader is 0 if it could go on. */
    public record Outcome(long unharmed, long messages, long bytes, int stuckCloseCode, List<String> doubts) {}

    public Audience(InetSocketAddress gateway, String token, int count) throws IOException {
        try {
            for (int i = 0; i < count; i++) {
                readers.add(new SocketReader(
                        gateway,
                        token,
                        List.of("book", "trades"),
                        i % CHECKS_ONE_IN == 0 ? new ContentCheck(tradeAges::recordValue) : null));
                readers.get(i).channel.register(selector, SelectionKey.OP_READ, readers.get(i));
                selector.selectNow(this::read);
            }
            stuck = new SocketReader(
                    gateway, token, List.of("book", "trades", "orders"), new ContentCheck(ageNs -> {}));
        } catch (IOException e) {
            close();
            throw e;
        }
        worker.start();
    }

    private void run() {
        while (!worker.isClosed()) {
            poll();
        }
    }

    private void poll() {
        try {
            selector.select(this::read, LOOK_MS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (readers.size() > 1) {
            LockSupport.parkNanos(NAP_NS);
        }
    }

    private void read(SelectionKey key) {
        SocketReader reader = (SocketReader) key.attachment();
        try {
            reader.read();
        } catch (IOException | IllegalStateException e) {
            reader.closeCode = ABNORMAL_END;
            if (doubts.size() < 5 && (reader != stuck || e instanceof IllegalStateException)) {
                doubts.add("a reader: " + e.getMessage());
            }
        }
        if (reader.closeCode != 0) {
            reader.close();
        }
    }

    /** Times from a trade in the engine to a reader, since the last call. */
    public Histogram takeTradeAges() {
        return tradeAges.getIntervalHistogram();
    }

    /** Wakes the stuck reader, and reads until all have had a heartbeat past an event, after which nothing trades. */
    public Outcome finish(long seq) throws IOException {
        worker.close();
        stuck.channel.register(selector, SelectionKey.OP_READ, stuck);
        Predicate<SocketReader> isBehind = reader -> reader.closeCode == 0 && reader.heartbeatSeq < seq;
        long beginNs = System.nanoTime();
        while ((isBehind.test(stuck) || readers.stream().anyMatch(isBehind))
                && System.nanoTime() - beginNs < PATIENCE_NS) {
            poll();
        }
        long lastTrade = readers.stream()
                .mapToLong(reader -> reader.seqs.getOrDefault("trades", 0L))
                .reduce(1, Math::max);
        Predicate<SocketReader> hasAll = reader -> reader.closeCode == 0
                && reader.heartbeatSeq >= seq
                && reader.seqs.getOrDefault("trades", 0L) == lastTrade;
        long unharmed = readers.stream().filter(hasAll).count();
        if (unharmed < readers.size()) {
            doubts.add(readers.size() - unharmed + " readers were closed or lack trades");
        }
        if (stuck.closeCode == 0 && !hasAll.test(stuck)) {
            doubts.add("the stuck reader was neither closed nor given all trades");
        }
        return new Outcome(
                unharmed,
                readers.stream().mapToLong(reader -> reader.messages).sum(),
                readers.stream().mapToLong(reader -> reader.bytes).sum(),
                stuck.closeCode,
                doubts);
    }

    @Override
    public void close() {
        worker.close();
        CloseHelper.quietCloseAll(readers);
        CloseHelper.quietCloseAll(stuck, selector);
    }
}
