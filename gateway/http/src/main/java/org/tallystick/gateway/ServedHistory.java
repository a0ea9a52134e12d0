package org.tallystick.gateway;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.tallystick.base.AtomicFile;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.codecs.events.ExchangeRestoredDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.gateway.common.StreamLag;
import org.tallystick.gateway.market.HistoryLoss;
import org.tallystick.gateway.market.StreamProbe;

/**
 * Notes in the gateways' folder how far they have served the event stream, and the last loss of events. So a gateway
 * that was stopped during a restore notices it, too. Each file is a line of numbers.
 */
final class ServedHistory implements EventHandler {
    private static final String LOSS_FILE = "lost-events";

    private final Path placeFile;
    private final Path lossFile;
    private final EventHandler next;
    private final StreamLag lag;
    private final Consumer<String> log;
    private final long[] served;
    private HistoryLoss loss;
    private Consumer<String> onRestore;
    private long generation;
    private long seq;
    private long runningHash;
    private boolean hasServedPlace;
    private boolean hasFailed;

    /** To be made before the exchange is asked for its newest event. Passes every event on, and then advances the lag. */
    ServedHistory(Path folder, EventHandler next, StreamLag lag, Consumer<String> log) {
        this.lag = lag;
        this.next = next;
        this.log = log;
        placeFile = folder.resolve("last-event");
        lossFile = folder.resolve(LOSS_FILE);
        served = read(placeFile);
        loss = readLoss();
    }

    @Override
    public void onBegin(FrameHeaderDecoder header) {
        next.onBegin(header);
    }

    @Override
    public void onEvent(long eventSeq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (templateId == ExchangeRestoredDecoder.TEMPLATE_ID) {
            onRestored(new ExchangeRestoredDecoder()
                    .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                    .generation());
        }
        next.onEvent(eventSeq, topic, templateId, buffer, offset, length);
    }

    synchronized long generation() {
        return generation;
    }

    private synchronized void onRestored(long begun) {
        generation = begun;
        if (onRestore != null) {
            onRestore.accept("the exchange was restored from a backup, and has generation " + begun + " now");
        }
    }

    @Override
    public synchronized void onCommit(FrameHeaderDecoder header) {
        next.onCommit(header);
        seq = header.firstSeq() + header.count() - 1;
        runningHash = header.runningHash();
        hasServedPlace |= seq == served[0] && runningHash == served[1];
        lag.advance(seq, header.logTime());
    }

    /** Takes the place of the state that the gateway starts from. It will not read what was served before that. */
    void beginAt(Checkpoint state, long stateGeneration, StreamProbe probe) {
        long lastSeq = state.nextSeq() - 1;
        boolean isSame = served[0] == lastSeq
                ? served[1] == state.runningHash()
                : served[0] > 0 && served[0] < lastSeq && probe.mayHave(served[0], served[1]);
        synchronized (this) {
            generation = stateGeneration;
            seq = lastSeq;
            runningHash = state.runningHash();
            hasServedPlace = isSame;
        }
    }

    /**
     * Compares the stream, which has been read to its end, with what was served before.
     *
     * @param before what this process has served last, or null at its start
     * @param restores is told of each later restore, which need not have lost an event
     */
    synchronized HistoryLoss check(HistoryLoss before, Consumer<String> restores) {
        HistoryLoss lost = before;
        if (before == null && served[0] != 0 && !hasServedPlace) {
            log.accept("the exchange's history has diverged from the one that was served up to event " + served[0]
                    + ", as after a restore from a backup; clients that resume get snapshots");
            lost = new HistoryLoss(served.length > 2 ? served[2] : loss.timeMs(), served[0]);
        }
        HistoryLoss noted = readLoss();
        loss = noted.next(generation, lost, System.currentTimeMillis());
        if (!loss.equals(noted)) {
            write(lossFile, loss.timeMs(), loss.lastSeq());
        }
        onRestore = restores;
        save();
        return loss;
    }

    /** Notes how far it has come, in case the gateway stops before it serves again, and returns that with its history. */
    HistoryLoss abandon() {
        save();
        return new HistoryLoss(loss.timeMs(), place()[0]);
    }

    void save() {
        write(placeFile, place());
    }

    private synchronized long[] place() {
        return new long[] {seq, runningHash, loss.timeMs()};
    }

    private HistoryLoss readLoss() {
        return lossIn(lossFile.getParent());
    }

    /** Notes a restore that the operator has stated, unless the folder knows of a later one. What it has lost is unknown. */
    static void noteRestore(Path folder, long timeMs) throws IOException {
        if (timeMs > lossIn(folder).timeMs()) {
            store(Files.createDirectories(folder).resolve(LOSS_FILE), timeMs, Long.MAX_VALUE);
        }
    }

    /** The last loss that a gateway has noted in a folder. */
    static HistoryLoss lossIn(Path folder) {
        long[] numbers = read(folder.resolve(LOSS_FILE));
        return new HistoryLoss(numbers[0], numbers[1]);
    }

    /** Zeros where the file is missing, as in a new folder, or was cut by a power failure. */
    private static long[] read(Path file) {
        try {
            long[] numbers = Stream.of(Files.readString(file).strip().split(" "))
                    .mapToLong(Long::parseLong)
                    .toArray();
            return numbers.length >= 2 ? numbers : new long[2];
        } catch (IOException | NumberFormatException e) {
            return new long[2];
        }
    }

    private static void store(Path file, long... numbers) throws IOException {
        String line = LongStream.of(numbers).mapToObj(Long::toString).collect(Collectors.joining(" ", "", "\n"));
        AtomicFile.ownerOnly(file).write(line.getBytes(StandardCharsets.US_ASCII));
    }

    private void write(Path file, long... numbers) {
        try {
            store(file, numbers);
            hasFailed = false;
        } catch (IOException e) {
            if (!hasFailed) {
                log.accept("cannot write " + file + ": " + e);
            }
            hasFailed = true;
        }
    }
}
