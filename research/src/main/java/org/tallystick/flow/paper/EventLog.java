package org.tallystick.flow.paper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.FrameReader;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.engine.FrameSink;

/** The event frames of a backtest, in a temporary file that ends with the process. Any thread may read it. */
final class EventLog implements FrameSink, AutoCloseable {
    private static final int TAIL_BYTES = 1 << 18;
    private static final int CHUNK_BYTES = 1 << 16;

    private final FileChannel file = FileChannel.open(
            Files.createTempFile("tally-events-", null),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);

    /** The newest frames, each after its length. */
    private final UnsafeBuffer tail = new UnsafeBuffer(new byte[TAIL_BYTES]);

    private long storedBytes;
    private int tailBytes;

    EventLog() throws IOException {
        // Opening the file may fail.
    }

    @Override
    public synchronized void onFrame(DirectBuffer buffer, int offset, int length) {
        if (tailBytes + Integer.BYTES + length > TAIL_BYTES) {
            store();
        }
        tail.putInt(tailBytes, length);
        tail.putBytes(tailBytes + Integer.BYTES, buffer, offset, length);
        tailBytes += Integer.BYTES + length;
    }

    private void store() {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(tail.byteArray(), 0, tailBytes);
            while (bytes.hasRemaining()) {
                storedBytes += file.write(bytes);
            }
            tailBytes = 0;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private synchronized int copy(long position, byte[] to) {
        if (position >= storedBytes) {
            int from = (int) (position - storedBytes);
            int length = Math.min(to.length, tailBytes - from);
            System.arraycopy(tail.byteArray(), from, to, 0, length);
            return length;
        }
        try {
            return file.read(ByteBuffer.wrap(to), position);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static UncheckedIOException failure(IOException cause) {
        return new UncheckedIOException(
                "cannot keep the backtest's events in " + System.getProperty("java.io.tmpdir") + ": "
                        + cause.getMessage(),
                cause);
    }

    /** The events up to a number, which may rise. A poll reads all of them. */
    EventRecord upTo(LongSupplier lastSeq) {
        return (from, handler) -> new LogCursor(from, handler, lastSeq);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private final class LogCursor implements EventRecord.Cursor {
        private final UnsafeBuffer chunk = new UnsafeBuffer(new byte[CHUNK_BYTES]);
        private final EventHandler handler;
        private final FrameReader frames;
        private final LongSupplier lastSeq;
        private long position;
        private int at;
        private int end;

        LogCursor(Checkpoint from, EventHandler handler, LongSupplier lastSeq) {
            this.handler = handler;
            this.lastSeq = lastSeq;
            frames = new FrameReader(handler).from(from.nextSeq());
        }

        @Override
        public int poll(long untilSeq) {
            long last = Math.min(untilSeq, lastSeq.getAsLong());
            int count = 0;
            for (; frames.nextSeq() <= last || !frames.isAtCommit(); count++) {
                while (end - at < Integer.BYTES || end - at - Integer.BYTES < chunk.getInt(at)) {
                    at = 0;
                    end = copy(position, chunk.byteArray());
                }
                int length = chunk.getInt(at);
                at += Integer.BYTES + length;
                position += Integer.BYTES + length;
                frames.onFrame(chunk, at - length, length);
                if (frames.isAtCommit()) {
                    handler.onCheckpointAt(position, frames.nextSeq(), frames.runningHash());
                }
            }
            return count;
        }

        @Override
        public long nextSeq() {
            return frames.nextSeq();
        }

        @Override
        public Checkpoint checkpoint() {
            return new Checkpoint(position, frames.nextSeq(), frames.runningHash());
        }

        /** What its own listeners cause comes with the next poll, and does not make it stale. */
        @Override
        public boolean isCaughtUp() {
            return position > 0;
        }

        @Override
        public void close() {}
    }
}
