package org.tallystick.gateway;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.internal.AtomicFile;
import org.tallystick.gateway.market.HistoryLoss;
import org.tallystick.gateway.market.StreamProbe;

/**
 * Notes in the gateways' folder how far they have served the event stream, and the last loss of events. So a gateway
 * that was stopped during a restore notices it, too. Each file is a line of two numbers.
 */
final class ServedHistory implements EventHandler {
    private static final String LOSS_FILE = "lost-events";

    private final Path placeFile;
    private final Path lossFile;
    private final EventHandler next;
    private final Consumer<String> log;
    private final long[] served;
    private HistoryLoss loss;
    private long seq;
    private long runningHash;
    private boolean hasServedPlace;
    private boolean hasFailed;

    /** To be made before the exchange is asked for its newest event. Passes every event on. */
    ServedHistory(Path folder, EventHandler next, Consumer<String> log) {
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
        next.onEvent(eventSeq, topic, templateId, buffer, offset, length);
    }

    @Override
    public synchronized void onCommit(FrameHeaderDecoder header) {
        next.onCommit(header);
        seq = header.firstSeq() + header.count() - 1;
        runningHash = header.runningHash();
        hasServedPlace |= seq == served[0] && runningHash == served[1];
    }

    /** Takes the place of the state that the gateway starts from. It will not read what was served before that. */
    void beginAt(Checkpoint state, StreamProbe probe) {
        long lastSeq = state.nextSeq() - 1;
        boolean isSame = served[0] == lastSeq
                ? served[1] == state.runningHash()
                : served[0] > 0 && served[0] < lastSeq && probe.mayHave(served[0], served[1]);
        synchronized (this) {
            seq = lastSeq;
            runningHash = state.runningHash();
            hasServedPlace = isSame;
        }
    }

    /**
     * Compares the stream, which has been read to its end, with what was served before.
     *
     * @param before the loss that this process has noted last, or null at its start
     */
    HistoryLoss check(HistoryLoss before) {
        boolean isSame;
        synchronized (this) {
            isSame = served[0] == 0 || hasServedPlace;
        }
        if (before != null) {
            // The folder may have failed, or a peer that noticed it later has noted more.
            HistoryLoss noted = readLoss();
            loss = new HistoryLoss(
                    Math.max(before.timeMs(), noted.timeMs()), Math.max(before.lastSeq(), noted.lastSeq()));
        } else if (!isSame) {
            log.accept("the exchange's history has diverged from the one that was served up to event " + served[0]
                    + ", as after a restore from a backup; clients that resume get snapshots");
            noteLoss(served[0]);
        }
        save();
        return loss;
    }

    /** Notes that events up to the present one, or a later one, may be lost. Peers that notice the same loss share its time. */
    HistoryLoss noteLoss(long lastSeq) {
        HistoryLoss noted = readLoss();
        long upTo = Math.max(lastSeq, place()[0]);
        loss = noted.timeMs() > loss.timeMs()
                ? new HistoryLoss(noted.timeMs(), Math.max(upTo, noted.lastSeq()))
                : new HistoryLoss(Math.max(System.currentTimeMillis(), loss.timeMs() + 1), upTo);
        write(lossFile, loss.timeMs(), loss.lastSeq());
        return loss;
    }

    void save() {
        long[] place = place();
        write(placeFile, place[0], place[1]);
    }

    private synchronized long[] place() {
        return new long[] {seq, runningHash};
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
            return numbers.length == 2 ? numbers : new long[2];
        } catch (IOException | NumberFormatException e) {
            return new long[2];
        }
    }

    private static void store(Path file, long first, long second) throws IOException {
        AtomicFile.ownerOnly(file).write((first + " " + second + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    private void write(Path file, long first, long second) {
        try {
            store(file, first, second);
            hasFailed = false;
        } catch (IOException e) {
            if (!hasFailed) {
                log.accept("cannot write " + file + ": " + e);
            }
            hasFailed = true;
        }
    }
}
