package org.tallystick.terminal.flow;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.tallystick.base.Daemons;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.terminal.console.Json;

/**
 * Serves a backtest until its input ends. It runs the engine alone. When a strategy asks for the gateway or the cluster, it starts
 * them and repeats all requests there, which leads to the same market.
 */
final class BacktestServer implements AutoCloseable {
    private static final long KEEP_ALIVE_MS = 50;
    private static final String SERVE = BacktestPipe.PART + "SERVE";

    private final BacktestPipe pipe;
    private final BacktestSession.Setup setup;
    private final Path dir;
    private final int port;
    private final Consumer<String> log;
    private FileChannel journalFile;
    private Writer journal;
    private BacktestSession session;
    private PaperCluster cluster;
    private URI url;
    private ScheduledExecutorService keepAlive;
    private volatile boolean isClosed;

    BacktestServer(BacktestPipe pipe, BacktestSession.Setup setup, Path dir, int port, Consumer<String> log) {
        this.log = log;
        this.pipe = pipe;
        this.setup = setup;
        this.dir = dir;
        this.port = port;
    }

    void run(boolean needsCluster) throws IOException {
        begin(needsCluster);
        for (String line = pipe.read(); line != null; line = pipe.read()) {
            answer(line);
            pipe.sendReply();
        }
    }

    private synchronized void begin(boolean needsCluster) throws IOException {
        checkOpen();
        journalFile = FileChannel.open(
                Files.createTempFile("tally-requests-", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        journal = new BufferedWriter(Channels.newWriter(journalFile, StandardCharsets.UTF_8));
        if (needsCluster) {
            moveToCluster();
        } else {
            open(null);
        }
    }

    private void open(ExchangeEndpoint exchange) throws IOException {
        session = new BacktestSession(setup, exchange, pipe);
        session.begin(this::checkOpen);
    }

    private synchronized void answer(String line) throws IOException {
        checkOpen();
        if (line.endsWith(SERVE)) {
            if (cluster == null) {
                moveToCluster();
            }
            Map<String, String> served = Map.of(
                    "url",
                    url.toString(),
                    "cluster",
                    cluster.folder.toAbsolutePath().toString(),
                    "token",
                    cluster.tokens.get(setup.accounts().get(0)));
            pipe.reply()
                    .append(line, 0, line.length() - SERVE.length())
                    .append(BacktestPipe.PART)
                    .append(Json.of(served));
        } else {
            if (cluster == null) {
                journal.append(line).append('\n');
            }
            session.answer(line, false);
        }
    }

    private void moveToCluster() throws IOException {
        Object before = session == null ? null : session.fingerprint();
        CloseHelper.close(session);
        session = null;
        cluster = new PaperCluster(dir);
        open(cluster.start());
        journal.flush();
        try (BufferedReader earlier =
                new BufferedReader(Channels.newReader(journalFile.position(0), StandardCharsets.UTF_8))) {
            for (String line = earlier.readLine(); line != null; line = earlier.readLine()) {
                session.answer(line, true);
                pipe.reply().setLength(0);
            }
        }
        if (before != null && !before.equals(session.fingerprint())) {
            throw new IOException(
                    "the backtest took another course on the cluster, as when its flow has changed; pass the option --web to run there from the start");
        }
        for (String account : setup.accounts()) {
            cluster.admit(account);
        }
        // The gateway may take a while to read the past, and the session must outlive that.
        keepAlive = Executors.newSingleThreadScheduledExecutor(Daemons.named("backtest-keep-alive"));
        keepAlive.scheduleWithFixedDelay(session::poll, 0, KEEP_ALIVE_MS, TimeUnit.MILLISECONDS);
        url = cluster.serve(port, log);
    }

    private void checkOpen() {
        if (isClosed) {
            throw new IllegalStateException("the backtest was stopped");
        }
    }

    /** For any thread. It ends a step that is running. */
    @Override
    public void close() {
        isClosed = true;
        synchronized (this) {
            if (keepAlive != null) {
                keepAlive.shutdown();
            }
            CloseHelper.quietCloseAll(session, cluster, journalFile);
            session = null;
            cluster = null;
        }
    }
}
