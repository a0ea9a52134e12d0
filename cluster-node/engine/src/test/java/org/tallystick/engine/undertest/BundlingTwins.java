package org.tallystick.engine.undertest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.bundle.BundleReader;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;

/** Two engines get the same commands: one alone, and one in bundles, as a follower. Their events and reports must be equal. */
public final class BundlingTwins {
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    private final List<List<Object>> aloneEvents = new ArrayList<>();
    private final List<List<Object>> bundledEvents = new ArrayList<>();
    private final BundleReader reader = new BundleReader();

    public final ExchangeEngine alone =
            new ExchangeEngine((frame, at, length) -> read(frame, at, aloneEvents), new EgressSink() {}, 1);
    public final ExchangeEngine bundled =
            new ExchangeEngine((frame, at, length) -> read(frame, at, bundledEvents), new EgressSink() {}, 2);
    public int joinedFrames;

    public BundlingTwins() {
        bundled.deferReports(true);
    }

    /** Notes each event with its number and cause, and the end of each transaction. */
    private void read(DirectBuffer frame, int offset, List<List<Object>> events) {
        FrameHeaderDecoder header =
                new FrameHeaderDecoder().wrap(frame, offset + HEADER, FrameHeaderDecoder.BLOCK_LENGTH, 0);
        int at = offset + HEADER + FrameHeaderDecoder.BLOCK_LENGTH;
        int rows = 0;
        for (int i = 0; i < header.count(); i++) {
            int step = frame.getByte(at + EventStreamFormat.EVENT_STEP_OFFSET);
            if (step > 0) {
                events.add(List.of());
                rows += step;
            }
            byte[] event = new byte[frame.getShort(at)];
            frame.getBytes(at, event);
            event[EventStreamFormat.EVENT_STEP_OFFSET] = 0;
            events.add(List.of(
                    header.firstSeq() + i,
                    header.causeSessionId(),
                    header.causeClientSeq() + rows,
                    header.logPosition() + rows,
                    header.engineTime(),
                    ByteBuffer.wrap(event)));
            at += event.length;
        }
        if (header.flags().lastOfTransaction()) {
            events.add(List.of());
        }
        assertEquals(rows > 0 ? EventStreamFormat.JOINED_FORMAT : EventStreamFormat.FORMAT, header.format());
        joinedFrames += Integer.signum(rows);
    }

    public void both(Consumer<ExchangeEngine> input) {
        input.accept(alone);
        input.accept(bundled);
    }

    /** Applies an entry of the log, and compares its events. */
    public void apply(long connectionId, long timeNs, long position, DirectBuffer entry) {
        bundled.onCommand(connectionId, timeNs, position, entry, 0, entry.capacity());
        if (!reader.read(entry, 0, entry.capacity())) {
            alone.onCommand(connectionId, timeNs, position, entry, 0, entry.capacity());
        }
        for (int i = 0; i < reader.count(); i++) {
            alone.onCommand(
                    connectionId,
                    timeNs,
                    reader.logPosition(i, position),
                    reader.buffer(),
                    reader.offset(i),
                    reader.length(i));
        }
        assertEquals(aloneEvents, bundledEvents);
        aloneEvents.clear();
        bundledEvents.clear();
    }

    /** Compares all records of the snapshots, and so the reports, but not the two that have the running hash. */
    public void assertEqualStates() {
        assertEquals(records(alone), records(bundled));
    }

    private static List<ByteBuffer> records(ExchangeEngine engine) {
        List<ByteBuffer> records = new ArrayList<>();
        engine.writeSnapshot((buffer, offset, length) -> {
            byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            records.add(ByteBuffer.wrap(bytes));
        });
        return records.subList(1, records.size() - 1);
    }
}
