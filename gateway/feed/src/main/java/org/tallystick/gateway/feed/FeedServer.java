package org.tallystick.gateway.feed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.Daemons;
import org.tallystick.base.Pulse;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.market.ReaderState;
import org.tallystick.client.transport.FeedAddress;

/**
 * One feed process: the public feed, snapshots for new readers, and each participant's own view with its history. If
 * its folder has diverged from the exchange's history, it rebuilds everything.
 */
public final class FeedServer implements AutoCloseable {
    private static final int BACKLOG = 4096;
    private static final long PAUSED_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long STUCK_NS = TimeUnit.MINUTES.toNanos(2);

    private final FeedConfig config;
    private final FeedFolder folder;
    private final ServerSocketChannel listener;
    private final Readers readers;
    private final Logins logins;
    private final Thread accepting;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Thread thread = new Thread(this::run, "feed");
    private volatile boolean isClosed;
    private volatile String obstacle = "it is loading its snapshot";

    // What it has tried against a purge since it was last caught up.
    private boolean hasReadBackup;
    private boolean hasAskedPeers;

    private FeedServer(FeedConfig config, FeedFolder folder, ServerSocketChannel listener, int mostLogins)
            throws IOException {
        this.config = config;
        this.folder = folder;
        this.listener = listener;
        readers = new Readers(config, folder.oldestSeq().isPresent());
        readers.takeovers.keepIn(config.folder(), config.log());
        logins = new Logins(listener, readers, mostLogins);
        accepting = Daemons.named("feed-logins").newThread(logins);
    }

    /**
     * Takes the port and the folder, and begins to read. It does not wait for the exchange.
     *
     * @throws UncheckedIOException where the port or the folder is taken
     */
    public static FeedServer launch(FeedConfig config) {
        return launch(config, Logins.MOST);
    }

    static FeedServer launch(FeedConfig config, int mostLogins) {
        FeedFolder folder = null;
        ServerSocketChannel listener = null;
        try {
            folder = new FeedFolder(config.folder(), config.log());
            listener = ServerSocketChannel.open().setOption(StandardSocketOptions.SO_REUSEADDR, true);
            listener.bind(FeedAddress.resolve(config.address()), BACKLOG);
            return new FeedServer(config, folder, listener, mostLogins).start();
        } catch (IOException e) {
            CloseHelper.quietCloseAll(listener, folder);
            String what = folder == null ? "keep the feed in " + config.folder() : "listen at " + config.address();
            throw new UncheckedIOException("cannot " + what + ": " + e.getMessage(), e);
        }
    }

    /** {@return whether a feed process has saved a snapshot in a folder} */
    public static boolean hasSnapshot(Path folder) {
        return Files.exists(folder.resolve(FeedFolder.STATE));
    }

    private FeedServer start() {
        for (Thread each : List.of(thread, accepting)) {
            each.setUncaughtExceptionHandler((failed, failure) -> fail(failure));
            each.start();
        }
        return this;
    }

    private void stopServing() {
        isClosed = true;
        CloseHelper.quietCloseAll(listener, readers);
        logins.wake();
    }

    private void fail(Throwable failure) {
        stopServing();
        ready.completeExceptionally(failure);
        ended.completeExceptionally(failure);
    }

    private void run() {
        EventsPurgedException purged = null;
        while (!isClosed) {
            boolean readsBackup = purged != null && config.backup() != null && !hasReadBackup;
            hasReadBackup |= readsBackup;
            ReaderState state = purged == null || readsBackup ? begin() : beginAfter(purged);
            purged = null;
            try {
                serve(state, readsBackup);
                if (!isClosed) {
                    folder.adoptSuccessor();
                    config.log().accept("the history is complete now");
                }
            } catch (ContradictingNodesException | ServedMarket.WrongMarketException e) {
                config.log().accept(e.getMessage() + ". The feed drops its state and its history, and reads again");
                folder.clear();
            } catch (EventsPurgedException e) {
                config.log().accept(e.getMessage());
                purged = e;
            }
        }
        ended.complete(null);
    }

    private ReaderState begin() {
        folder.awaitSaved();
        ReaderState state = folder.load();
        // A bad snapshot may have come from a peer, which would give it again.
        return state != null
                ? state
                : beginWith(config.isFromPeer() && !folder.hasDropped() ? askPeers(why -> {}) : null);
    }

    /** What the folder has stays until there is something better: a backup could still continue it. */
    private ReaderState beginAfter(EventsPurgedException purged) {
        byte[] saved = hasAskedPeers ? null : askPeers(config.log());
        hasAskedPeers = true;
        if (saved == null) {
            throw new IllegalStateException(
                    purged.getMessage() + ". Start the feed with --backup DIR, a backup that has the purged events,"
                            + " or with --feed HOST:PORT, a running feed process",
                    purged);
        }
        return beginWith(saved);
    }

    private byte[] askPeers(Consumer<String> log) {
        EventStreamConfig events = config.exchange().eventStreamConfig();
        return ReaderState.fetch(
                events.feeds(events.feeds().stream()
                        .filter(peer -> !peer.equals(config.address()))
                        .toList()),
                log);
    }

    /** Empties the folder for a snapshot of another feed process, or with null for the first event. */
    private ReaderState beginWith(byte[] saved) {
        ReaderState state = saved == null ? new ReaderState() : ReaderState.restore(saved);
        folder.clear();
        folder.beginHistory(state.feed().seq() + 1);
        if (saved != null) {
            folder.save(() -> {}, state::save, () -> {});
        }
        return state;
    }

    /** Returns when it is closed, or a complete history is ready to replace the short one. */
    private void serve(ReaderState state, boolean readsBackup) {
        config.log()
                .accept(
                        state.feed().seq() == 0
                                ? "reading the event stream from its beginning"
                                : "continuing from the snapshot at event "
                                        + state.feed().seq());
        IdleStrategy idle = config.exchange().idleStrategy();
        try (ServedMarket market = new ServedMarket(config, state, folder, readers);
                HistoryCompletion completion = new HistoryCompletion(config, folder)) {
            if (readsBackup) {
                market.readBackup(() -> isClosed);
            }
            market.connect();
            try (Pulse pulse = Pulse.open()) {
                while (!isClosed && !completion.isDone()) {
                    pulse.beat(market.isCaughtUp());
                    idle.idle(market.poll());
                    obstacle = market.obstacle();
                    hasReadBackup &= !market.isCaughtUp();
                    hasAskedPeers &= !market.isCaughtUp();
                    if (!ready.isDone() && state.feed().isCaughtUp()) {
                        config.log()
                                .accept("serving at " + config.address() + " from event "
                                        + state.feed().seq() + " on");
                        ready.complete(null);
                    }
                }
            }
            market.saveLast();
        } finally {
            obstacle = "it is loading its snapshot";
        }
    }

    /** {@return why it cannot give readers the present market, or null} For any thread. */
    public String obstacle() {
        String why = obstacle;
        return why == null ? stallOver(PAUSED_NS) : why;
    }

    /** {@return why only a restart can help it, or null} For any thread. */
    public String stall() {
        return stallOver(STUCK_NS);
    }

    private String stallOver(long limitNs) {
        ServedMarket market = readers.market();
        return market != null && market.stalledNs() > limitNs ? "the feed's thread has stalled" : null;
    }

    /** {@return the number of the last event that it has read} For any thread. */
    public long eventSeq() {
        return readers.lag.eventSeq();
    }

    /** {@return its metrics in Prometheus' text format} For any thread. */
    public String metrics() {
        return readers.metrics();
    }

    /** {@return what completes when it has first caught up with the exchange, or fails as {@link #ended} does} */
    public CompletableFuture<Void> ready() {
        return ready.copy();
    }

    /** {@return what completes when it is closed, or fails with what keeps it from going on} */
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    /** Saves its snapshot, and stops. */
    @Override
    public void close() {
        stopServing();
        ended.exceptionally(failure -> null).join();
        try {
            // The port is free only once the selector has let go of it.
            accepting.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        folder.close();
    }
}
