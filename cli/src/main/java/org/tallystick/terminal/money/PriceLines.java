package org.tallystick.terminal.money;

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
    private volatile IOException failure;

    /** Opens the stream, which for a named pipe waits for a writer. */
    @FunctionalInterface
    interface Source {
        InputStream open() throws IOException;
    }

    PriceLines(Source source, boolean isPipe, NumberForm stated) {
        table = new PriceTable(isPipe, stated, waiting::put);
        thread = new Thread(() -> readAll(source), "tally-feed");
        thread.setDaemon(true);
        thread.start();
    }

    /** The next line, or null while there is none. */
    PriceLine poll() {
        return waiting.poll();
    }

    /** Whether every line was taken. Throws if the stream ended with a failure. */
    boolean isOver() throws IOException {
        boolean isOver = hasEnded && waiting.isEmpty();
        if (isOver && failure != null) {
            throw failure;
        }
        return isOver;
    }

    private void readAll(Source source) {
        try (InputStream in = source.open()) {
            table.read(in);
        } catch (IOException e) {
            failure = e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            hasEnded = true;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
