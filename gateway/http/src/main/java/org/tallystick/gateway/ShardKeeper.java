package org.tallystick.gateway;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.Shard;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.common.StreamLag;
import org.tallystick.gateway.common.Worker;
import org.tallystick.gateway.door.Allowances;
import org.tallystick.gateway.door.Sites;
import org.tallystick.gateway.market.HistoryLoss;
import org.tallystick.gateway.shard.ServedShard;
import org.tallystick.gateway.shard.ShardRoutes;
import org.tallystick.gateway.shard.ShardSlot;
import org.tallystick.metrics.Metrics;

/** Keeps one shard in service, on a thread of its own: waits for it, reads its market, and restarts after a failure. */
final class ShardKeeper implements AutoCloseable {
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** A running shard responds sooner. */
    private static final long FIRST_ANSWER_NS = TimeUnit.SECONDS.toNanos(3);

    private static final String OTHER_HISTORY =
            "its history has diverged, as after a restore, and the gateway reads it again";

    final ShardSlot slot;

    /**
     * Completes when the shard serves, is silent or fails for the first time: with its rejection of the gateway, or
     * null.
     */
    final CompletableFuture<AccessRefusedException> firstTry = new CompletableFuture<>();

    private final Shard shard;
    private final Path folder;
    private final Consumer<String> log;
    private final StreamLag lag = new StreamLag(Clock.systemUTC());
    private Worker worker;
    private Shared shared;
    private volatile CompletableFuture<Void> attempt = new CompletableFuture<>();
    private volatile MarketService serving;
    private volatile boolean isStopped;

    /** The loss that has ended the last service, until the next one has taken it. */
    private HistoryLoss loss;

    private String lastNotice = "";
    private boolean hasSaveFailed;

    /** What the keepers of a gateway have in common. */
    record Shared(
            Function<Shard, GatewayConfig.Builder> configs, Sites sites, Allowances allowances, ShardRoutes routes) {}

    ShardKeeper(Shard shard, GatewayConfig config) throws IOException {
        this.shard = shard;
        folder = Files.createDirectories(folderOf(shard, config));
        log = notice -> config.log().accept(shard + ": " + notice);
        shard.exchange().takeovers().keepIn(config.folder(), log);
        slot = new ShardSlot(shard.number(), folder, config.timeout(), ServedHistory.lossIn(folder));
    }

    static Path folderOf(Shard shard, GatewayConfig config) {
        return config.folder().resolve("shard-" + shard.number());
    }

    void start(Shared common, Consumer<RuntimeException> onFailure) {
        shared = common;
        worker = new Worker("gateway-shard-" + shard.number(), this::run, onFailure);
        worker.start();
    }

    private void run() {
        while (!isStopped) {
            try {
                awaitLeader();
                serve(shared.configs.apply(shard).log(log).build());
            } catch (CompletionException e) {
                onFailure(e.getCause());
            } catch (IOException | RuntimeException e) {
                onFailure(e);
            }
        }
    }

    /** The details may name hosts and keys, so they go only to the log. */
    private void onFailure(Throwable failure) {
        AccessRefusedException refusal = failure instanceof AccessRefusedException refused ? refused : null;
        if (refusal == null) {
            slot.leave("the gateway cannot use it, and its log says why");
        } else {
            slot.leave(
                    refusal.reason() == RejectReason.WRONG_SHARD
                            ? "its genesis has a different number than the shard file gives it"
                            : "it rejects the gateway's key");
        }
        logOnce("the gateway cannot serve it, and tries again: " + failure.getMessage());
        firstTry.complete(refusal);
        LockSupport.parkNanos(isStopped ? 0 : PAUSE_NS);
    }

    private void logOnce(String notice) {
        if (!notice.equals(lastNotice) && !isStopped) {
            log.accept(notice);
        }
        lastNotice = notice;
    }

    /**
     * Unlike a connection that waits by itself, this ends at once when the gateway stops. A rejection counts as a
     * response.
     */
    private void awaitLeader() {
        long beganNs = System.nanoTime();
        try (ExchangeConnection connection = shard.exchange().open("", new ConnectionListener() {})) {
            while (connection.isOpen() && !connection.isConnected() && connection.refusal() == null) {
                if (isStopped) {
                    throw new IllegalStateException("the gateway stops");
                }
                if (connection.outdatedSite() != null) {
                    slot.leave(connection.siteObstacle());
                    logOnce(connection.siteObstacle());
                    firstTry.complete(null);
                } else if (System.nanoTime() - beganNs > FIRST_ANSWER_NS) {
                    slot.leave(ShardSlot.SILENT);
                    logOnce("no leader answers; the gateway serves the other shards, and waits for this one");
                    firstTry.complete(null);
                }
                LockSupport.parkNanos(connection.poll() > 0 ? 0 : POLL_NS);
            }
        }
    }

    private void serve(GatewayConfig config) throws IOException {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        attempt = ended;
        if (isStopped) {
            return;
        }
        MarketService service = new MarketService(config, folder, shared.allowances, lag, ended);
        try (service) {
            slot.leave("the gateway is reading its market");
            ServedShard served = service.startShard(shard.number(), shared.sites, loss);
            loss = null;
            shared.routes.learn(served);
            serving = service;
            slot.serve(served);
            service.otherHistory.thenRun(() -> slot.leave(OTHER_HISTORY));
            CompletableFuture.anyOf(ended, service.otherHistory).whenComplete((why, failure) -> worker.wake());
            try {
                watch(service, ended);
            } finally {
                serving = null;
                slot.leave(service.otherHistory.isDone() ? OTHER_HISTORY : ShardSlot.SILENT);
            }
            if (service.otherHistory.isDone()) {
                logOnce(service.otherHistory.join() + ". The gateway drops what it has, and starts over");
                loss = service.abandon();
                return;
            }
        }
        service.savePlace();
        ended.join();
    }

    private void watch(MarketService service, CompletableFuture<Void> ended) {
        while (!ended.isDone() && !service.otherHistory.isDone()) {
            logOnce(slot.isServing() ? "serving" : "unavailable: " + slot.reason());
            slot.refresh();
            try {
                slot.save();
                hasSaveFailed = false;
            } catch (IOException e) {
                if (!hasSaveFailed) {
                    log.accept("cannot note its instruments in " + folder + ": " + e);
                }
                hasSaveFailed = true;
            }
            firstTry.complete(null);
            service.savePlace();
            service.tellProgress();
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    /** Null while the shard is not served. */
    MarketService service() {
        return serving;
    }

    void addTo(Metrics metrics) {
        MarketService.addTo(metrics, slot.isServing() ? serving : null, lag, "shard", Integer.toString(shard.number()));
    }

    /** Begins to stop, so that all shards can do so at once. */
    void stop() {
        isStopped = true;
        attempt.complete(null);
        firstTry.complete(null);
    }

    @Override
    public void close() {
        stop();
        CloseHelper.close(worker);
    }
}
