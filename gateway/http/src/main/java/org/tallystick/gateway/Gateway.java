package org.tallystick.gateway;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.eclipse.jetty.util.thread.Scheduler;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.Shard;
import org.tallystick.gateway.common.Probes;
import org.tallystick.gateway.common.StreamLag;
import org.tallystick.gateway.common.Worker;
import org.tallystick.gateway.door.Allowances;
import org.tallystick.gateway.door.Sites;
import org.tallystick.gateway.http.Dispatcher;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.market.HistoryLoss;
import org.tallystick.metrics.Metrics;

/**
 * One gateway: the HTTP API, the WebSocket and the trading page, for a live exchange or a recorded day. Where the exchange
 * has another history, it refuses requests until it has made everything anew.
 */
public final class Gateway implements AutoCloseable {
    private static final int ANNOUNCE_SECONDS = 5;
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final String REBUILDING =
            "the exchange's history has diverged, as after a restore from a backup, and this gateway reads it again;"
                    + " nothing was done";

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Worker worker = new Worker("gateway-rebuild", this::watch, ended::completeExceptionally);
    private final StreamLag lag = new StreamLag(Clock.systemUTC());
    private volatile GatewayConfig config;
    private volatile Allowances allowances;
    private WebServer server;
    private URI address;
    private Sites sites;
    private long restoredMs;
    private volatile MarketService service;
    private volatile ShardedService shards;
    private volatile boolean isRebuildDue;

    private Gateway(GatewayConfig config) {
        this.config = config;
        allowances = Allowances.of(config);
    }

    /**
     * {@return a gateway that has the present market, and takes requests} It may still be reading the past.
     *
     * @throws IllegalStateException where the port is taken, or the exchange does not answer
     */
    public static Gateway launch(GatewayConfig config) {
        return listen(config).start(config);
    }

    /**
     * {@return a gateway that has its port, and is live but not ready until it is {@linkplain #start started}}
     *
     * @param config only what it says of the web server is read
     */
    public static Gateway listen(GatewayConfig config) {
        Gateway gateway = new Gateway(config);
        return gateway.orClose(() -> {
            gateway.server = new WebServer(config);
            gateway.server.probes.liveness(gateway::stall);
            gateway.server.probes.require(() -> gateway.firstReason(MarketService::historyObstacle));
            gateway.address = gateway.server.address();
            gateway.server.start();
        });
    }

    /**
     * States the time of a restore that the log does not show, because an earlier release has made it. Requests
     * that name an earlier history are then rejected, on all shards. Call it before {@link #start}.
     */
    public void restoredAt(Instant time) {
        restoredMs = time.toEpochMilli();
    }

    /** Says at {@code /ready} why it is not started yet. */
    public void notReady(String why) {
        server.probes.notReady(why);
    }

    /** {@return this, once it has the present market of the configuration's exchange} It is closed where that fails. */
    public Gateway start(GatewayConfig whole) {
        config = whole;
        allowances = Allowances.of(whole);
        return orClose(() -> {
            notReady("the gateway is reading the market");
            sites = new Sites(address, config.peers(), config.folder());
            ServedHistory.noteRestore(config.folder(), restoredMs);
            serve(null);
            announce(server.jetty().getScheduler(), sites);
            worker.start();
        });
    }

    /**
     * {@return this, serving all shards of an exchange} Those that are away join when they are back. It is closed where all
     * refuse it.
     *
     * @param whole   from {@link GatewayConfig#ofShards}
     * @param configs is asked whenever a shard has answered and is to be read, and may give it its genesis. Its
     *                configuration has the shard's exchange, and the folder of {@code whole}
     */
    public Gateway start(GatewayConfig whole, List<Shard> all, Function<Shard, GatewayConfig.Builder> configs) {
        config = whole;
        allowances = Allowances.of(whole);
        return orClose(() -> {
            sites = new Sites(address, config.peers(), config.folder());
            for (Shard shard : all) {
                ServedHistory.noteRestore(ShardKeeper.folderOf(shard, config), restoredMs);
            }
            ShardedService started =
                    new ShardedService(config, sites, allowances, all, configs, ended::completeExceptionally);
            shards = started;
            server.allowFor(all.size());
            server.serve(started.routes);
            server.probes.readiness(() -> CompletableFuture.completedFuture(started.routes.obstacle()));
            announce(server.jetty().getScheduler(), sites);
            started.awaitFirstTries(ended);
        });
    }

    @FunctionalInterface
    private interface Step {
        void run() throws Exception;
    }

    private Gateway orClose(Step step) {
        try {
            step.run();
            return this;
        } catch (Exception e) {
            CloseHelper.quietClose(this);
            Throwable cause = e instanceof CompletionException ? e.getCause() : e;
            throw cause instanceof IOException io
                    ? new UncheckedIOException(io)
                    : new IllegalStateException(cause.getMessage(), cause);
        }
    }

    private void serve(HistoryLoss before) throws IOException {
        MarketService next = new MarketService(config, config.folder(), allowances, lag, ended);
        try {
            server.serve(next.start(sites, before));
        } catch (IOException | RuntimeException e) {
            CloseHelper.quietClose(next);
            throw e;
        }
        service = next;
        server.probes.readiness(next::obstacle);
        next.otherHistory.thenRun(() -> {
            server.serve(Dispatcher.unavailable(REBUILDING));
            notReady("the exchange's history has diverged, and the gateway reads it again");
            isRebuildDue = true;
            worker.wake();
        });
    }

    private void watch() {
        while (!ended.isDone()) {
            if (isRebuildDue) {
                isRebuildDue = false;
                rebuild();
            } else {
                service.savePlace();
                service.tellProgress();
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }

    /** Tries until it succeeds: the cluster may have no leader yet, or no genesis. */
    private void rebuild() {
        config.log().accept(service.otherHistory.join() + ". The gateway drops what it has, and starts over");
        HistoryLoss loss = service.abandon();
        CloseHelper.quietClose(service);
        // The heap need not hold two markets.
        service = null;
        for (String told = ""; !ended.isDone(); LockSupport.parkNanos(PAUSE_NS)) {
            try {
                serve(loss);
                config.log().accept("the gateway serves the exchange's current history");
                return;
            } catch (AccessRefusedException e) {
                throw new IllegalStateException(
                        "the exchange's history has diverged, and rejects the gateway's key: " + e.getMessage(), e);
            } catch (IOException | RuntimeException e) {
                String why = String.valueOf((e instanceof CompletionException ? e.getCause() : e).getMessage());
                if (!why.equals(told) && !ended.isDone()) {
                    config.log().accept("the gateway cannot serve yet, and tries again: " + why);
                }
                told = why;
            }
        }
    }

    private static void announce(Scheduler scheduler, Sites sites) {
        scheduler.schedule(() -> announce(scheduler, sites), ANNOUNCE_SECONDS, TimeUnit.SECONDS);
        sites.announce();
    }

    /** {@return where users find the page, such as {@code http://127.0.0.1:8080}} */
    public URI address() {
        return address;
    }

    /** {@return what completes when the gateway is closed, or fails with what keeps it from going on} */
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    /** {@return why it cannot answer requests now, or null} This may wait 2 s for the exchange. */
    public String obstacle() {
        return server.probes.ask(Probes.READY).join();
    }

    /** {@return why only a restart can help it, or null} */
    public String stall() {
        return firstReason(MarketService::stall);
    }

    private String firstReason(Function<MarketService, String> check) {
        return (shards == null ? Stream.ofNullable(service) : shards.services())
                .map(check)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** {@return its metrics in Prometheus' text format} */
    public String metrics() {
        Metrics metrics = new Metrics("gateway");
        server.addTo(metrics);
        allowances.logins().addTo(metrics);
        if (shards != null) {
            shards.addTo(metrics);
        } else if (config.recorded() == null) {
            MarketService.addTo(metrics, service, lag);
        }
        return metrics.text();
    }

    Routes routes() {
        return shards == null ? service.routes : shards.routes.routes();
    }

    /** Answers the requests under way, tells the sockets, and stops. Orders stay in the market. */
    @Override
    public synchronized void close() {
        ended.complete(null);
        worker.close();
        MarketService last = service;
        service = null;
        if (last != null) {
            CloseHelper.closeAll(server::drain, last, last::savePlace, server);
        } else if (shards != null) {
            CloseHelper.closeAll(server::drain, shards, server);
        } else {
            CloseHelper.close(server);
        }
    }
}
