package org.tallystick.terminal.flow;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.tallystick.flow.paper.SimulatedMarket;

/** The lines between a backtest and Python's {@code paper.py}. {@code docs/internals/code-map.md} has their format. */
final class BacktestPipe {
    static final char PART = '\u001e';
    static final char FIELD = '\t';

    private static final long PROGRESS_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long SPIN_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int MAX_WARNINGS = 1_000;

    private final BufferedReader in;
    private final OutputStream out;
    private final StringBuilder reply = new StringBuilder();
    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private final Queue<String> warnings = new ConcurrentLinkedQueue<>();
    private boolean spins;
    private long progressNs = System.nanoTime();

    BacktestPipe(InputStream in, OutputStream out) {
        this.in = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        this.out = out;
    }

    /** Null at the end of the input. */
    String read() throws IOException {
        // Python's Spinner decides for both sides.
        long beganNs = System.nanoTime();
        while (spins && !in.ready() && System.nanoTime() - beganNs < SPIN_NS) {
            Thread.yield();
        }
        String line = in.readLine();
        spins = line != null && line.startsWith("+");
        return line;
    }

    /** Where the reply is written. */
    StringBuilder reply() {
        return reply;
    }

    void sendReply() throws IOException {
        sendWarnings();
        out.write(reply.append('\n').toString().getBytes(StandardCharsets.UTF_8));
        reply.setLength(0);
    }

    /** For any thread. Each text is sent once. */
    void warn(String text) {
        if (warned.size() < MAX_WARNINGS && warned.add(text)) {
            warnings.add(text);
        }
    }

    private void sendWarnings() throws IOException {
        while (!warnings.isEmpty()) {
            notice("warning", warnings.remove().replace('\n', ' '));
        }
    }

    /** Writes a few lines a second. That fails when Python has died, so a long step ends too. */
    void showProgress(SimulatedMarket market) {
        if (System.nanoTime() - progressNs >= PROGRESS_NS) {
            progressNs = System.nanoTime();
            try {
                notice("progress", market.rowsPlayed() + " " + market.nowNs() + " " + market.progress());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void notice(String kind, String text) throws IOException {
        out.write((kind + PART + text + '\n').getBytes(StandardCharsets.UTF_8));
    }
}
