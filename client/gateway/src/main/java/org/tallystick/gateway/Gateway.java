package org.tallystick.gateway;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.eclipse.jetty.util.thread.Scheduler;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.EventHandler;
import org.tallystick.client.access.KeyTable;
import org.tallystick.gateway.door.Door;
import org.tallystick.gateway.door.Identities;
import org.tallystick.gateway.door.SessionRoutes;
import org.tallystick.gateway.door.Sites;
import org.tallystick.gateway.entry.Clerk;
import org.tallystick.gateway.entry.CommandTrail;
import org.tallystick.gateway.entry.ExchangeLink;
import org.tallystick.gateway.history.EventSource;
import org.tallystick.gateway.history.History;
import org.tallystick.gateway.history.HistoryRoutes;
import org.tallystick.gateway.history.HistoryStore;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Clearance;
import org.tallystick.gateway.http.Dispatcher;
import org.tallystick.gateway.http.OpenApi;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.market.LiveMarket;
import org.tallystick.gateway.market.MarketRoutes;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.RecordedDay;
import org.tallystick.gateway.socket.SocketHub;

/** One gateway: the HTTP API, the WebSocket and the trading page, for a live exchange or a recorded day. */
public final class Gateway implements AutoCloseable {
    private static final int ANNOUNCE_SECONDS = 5;
    private static final int ATTEMPTS_AT_START = 6;

    private final GatewayConfig config;
    private final MarketState market;
    private final KeyTable keys = new KeyTable();
    private final CommandTrail trail = new CommandTrail(keys);
    private final Routes routes = new Routes();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private URI address;
    private ExchangeLink link;
    private RecordedDay day;

    private Gateway(GatewayConfig config) {
        this.config = config;
        market = new MarketState(config.window());
    }

    /**
     * {@return a gateway that has read all events up to now, and takes requests}
     *
     * @throws IllegalStateException where the port is taken, or the exchange does not answer
     */
    public static Gateway launch(GatewayConfig config) {
        Gateway gateway = new Gateway(config);
        try {
            gateway.start();
            return gateway;
        } catch (Exception e) {
            CloseHelper.quietClose(gateway);
            Throwable cause = e instanceof CompletionException ? e.getCause() : e;
            throw cause instanceof IOException io
                    ? new UncheckedIOException(io)
                    : new IllegalStateException(cause.getMessage(), cause);
        }
    }

    private void start() throws Exception {
        WebServer server = own(new WebServer(config));
        address = server.address();
        Identities identities = new Identities(config, market, keys);
        HistoryStore store =
                own(new HistoryStore(config.folder(), config.exchange() == null ? play() : follow(), config.log()));
        Sites sites = new Sites(address, config.peers(), config.folder());

        routes.get("/openapi.json", Clearance.PUBLIC, call -> OpenApi.describe(routes))
                .local();
        routes.get("/health", Clearance.PUBLIC, call -> Map.of("seq", market.seq()));
        new SessionRoutes(config, market, identities, sites).addTo(routes);
        new Clerk(link, trail, market, new History(market, store)).addTo(routes);
        MarketRoutes.add(routes, market);
        HistoryRoutes.add(routes, market, store);
        SocketHub sockets =
                own(new SocketHub(market, day, config.socketLimits(), config.log(), ended::completeExceptionally));
        routes.get("/ws", Clearance.PUBLIC, sockets::upgrade);

        server.start(new Dispatcher(
                routes, new Door(config, sites, identities, link == null ? Door.Log.NONE : link), config.log()));
        parts.push(server::drain);
        announce(server.jetty().getScheduler(), sites);
    }

    private Function<EventHandler, EventSource> follow() {
        link = own(new ExchangeLink(config, market, trail, ended::completeExceptionally));
        own(LiveMarket.follow(market, config.exchange()::events, trail, ended::completeExceptionally));
        long newest = newestEvent(ATTEMPTS_AT_START).join();
        CompletableFuture<Object> ready = CompletableFuture.anyOf(market.reached(newest), ended);
        while (ready.copy()
                        .completeOnTimeout(this, ANNOUNCE_SECONDS, TimeUnit.SECONDS)
                        .join()
                == this) {
            config.log().accept("reading the event stream: " + market.seq() + " of " + newest + " events");
        }
        return handler -> EventSource.of(config.exchange().events(handler));
    }

    /** An election may take longer than a request waits. */
    private CompletableFuture<Long> newestEvent(int attempts) {
        return link.newestEvent().exceptionallyCompose(failure -> {
            if (!(failure.getCause() instanceof ApiException error)
                    || !Set.of("TIMEOUT", "UNAVAILABLE").contains(error.code())) {
                return CompletableFuture.failedFuture(failure);
            }
            if (attempts == 1) {
                throw new IllegalStateException(
                        "the exchange does not answer; 'tally cluster status' shows whether it has a leader");
            }
            return newestEvent(attempts - 1);
        });
    }

    private Function<EventHandler, EventSource> play() {
        NodeSource node = own(NodeFolder.open(config.recorded()));
        day = own(new RecordedDay(
                market, node, (seq, topic, templateId, buffer, offset, length) -> {}, ended::completeExceptionally));
        return handler -> EventSource.of(node, handler);
    }

    private static void announce(Scheduler scheduler, Sites sites) {
        scheduler.schedule(() -> announce(scheduler, sites), ANNOUNCE_SECONDS, TimeUnit.SECONDS);
        sites.announce();
    }

    /** Parts are closed in the opposite order. */
    private <T extends AutoCloseable> T own(T part) {
        parts.push(part);
        return part;
    }

    /** {@return where users find the page, such as {@code http://127.0.0.1:8080}} */
    public URI address() {
        return address;
    }

    /** {@return what completes when the gateway is closed, or fails with what keeps it from going on} */
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    Routes routes() {
        return routes;
    }

    /** Answers the requests under way, tells the sockets, and stops. Orders stay in the market. */
    @Override
    public synchronized void close() {
        ended.complete(null);
        List<AutoCloseable> open = List.copyOf(parts);
        parts.clear();
        CloseHelper.closeAll(open);
    }
}
