package org.tallystick.terminal.money;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.tallystick.flow.NumberForm;

/** The lines of a price feed as they arrive. A thread of its own waits for them, so that the caller can keep its session alive. */
final class PriceLines implements AutoCloseable {
    private static final int MOST_WAITING = 64;

    private final BlockingQueue<PriceLine> waiting = new ArrayBlockingQueue<>(MOST_WAITING);
    private final Thread thread;
    private final PriceTable table;
    private volatile boolean hasEnded;
    private volatile boolean isWaiting;
    private volatile IOException failure;

    /** Opens the stream, which for a named pipe waits for a writer. */
    @FunctionalInterface
    interface Source {
        InputStream open() throws IOException;
    }

    PriceLines(Source source, boolean isPipe, NumberForm stated, TimeColumns times) {
        table = new PriceTable(isPipe, stated, times, waiting::put);
        thread = new Thread(() -> readAll(source, isPipe), "tally-feed");
        thread.setDaemon(true);
        thread.start();
    }

    /** The next line, or null while there is none. */
    PriceLine poll() {
        return waiting.poll();
    }

    /** Whether every line that a pipe's writer has written so far was taken. */
    boolean isDrained() {
        return isWaiting && waiting.isEmpty();
    }

    /** Whether every line was taken. Throws if the stream ended with a failure. */
    boolean isOver() throws IOException {
        boolean isOver = hasEnded && waiting.isEmpty();
        if (isOver && failure != null) {
            throw failure;
        }
        return isOver;
    }

    private void readAll(Source source, boolean isPipe) {
        try (InputStream in = source.open()) {
            table.read(isPipe ? new Pipe(in) : in);
        } catch (IOException e) {
            failure = e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            hasEnded = true;
        }
    }

    /** Notes when the thread waits for the writer. */
    private final class Pipe extends FilterInputStream {
        Pipe(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            isWaiting = available() == 0;
            int count = super.read(bytes, offset, length);
            isWaiting = false;
            return count;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
