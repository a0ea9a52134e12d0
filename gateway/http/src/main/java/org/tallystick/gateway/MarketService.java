package org.tallystick.gateway;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.tallystick.archive.feed.RecordedStream;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.access.KeyTable;
import org.tallystick.gateway.door.Identities;
import org.tallystick.gateway.door.RequestAuthenticator;
import org.tallystick.gateway.door.SessionRoutes;
import org.tallystick.gateway.door.Sites;
import org.tallystick.gateway.entry.CommandTrail;
import org.tallystick.gateway.entry.ExchangeLink;
import org.tallystick.gateway.entry.OrderRequests;
import org.tallystick.gateway.history.EventSource;
import org.tallystick.gateway.history.History;
import org.tallystick.gateway.history.HistoryRoutes;
import org.tallystick.gateway.history.HistoryStore;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Dispatcher;
import org.tallystick.gateway.http.OpenApi;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.market.HistoryLoss;
import org.tallystick.gateway.market.LiveMarket;
import org.tallystick.gateway.market.MarketRoutes;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.RecordedDay;
import org.tallystick.gateway.socket.SocketHub;

/** All that a gateway makes of one history of the exchange: market, keys, store, sessions, sockets and routes. */
final class MarketService implements AutoCloseable {
    private static final int PROGRESS_SECONDS = 5;
    private static final int ATTEMPTS_AT_START = 6;

    /** Completes with what shows that the exchange has another history. */
    final CompletableFuture<String> otherHistory = new CompletableFuture<>();

    final Routes routes = new Routes();

    private final GatewayConfig config;
    private final CompletableFuture<Void> ended;
    private final MarketState market;
    private final KeyTable keys = new KeyTable();
    private final CommandTrail trail = new CommandTrail(keys);
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private HistoryLoss loss = HistoryLoss.NONE;
    private ServedHistory served;
    private ExchangeLink link;
    private RecordedDay day;
    private SocketHub sockets;

    /** {@code ended} is the gateway's: it ends the start, and takes the failures that no rebuild mends. */
    MarketService(GatewayConfig config, CompletableFuture<Void> ended) {
        this.config = config;
        this.ended = ended;
        market = new MarketState(config.window());
    }

    /**
     * Reads all events up to now, and returns what answers requests.
     *
     * @param before the loss that has ended the service before this one, or null
     */
    Dispatcher start(Sites sites, HistoryLoss before) throws IOException {
        Identities identities = new Identities(config, market, keys);
        HistoryStore store = own(
                new HistoryStore(config.folder(), config.exchange() == null ? play() : follow(before), config.log()));
        routes.get("/openapi.json", RouteRole.PUBLIC, call -> OpenApi.describe(routes))
                .local();
        routes.get("/health", RouteRole.PUBLIC, call -> Map.of("seq", market.seq()));
        new SessionRoutes(config, market, identities, sites).addTo(routes);
        new OrderRequests(link, trail, market, new History(market, store)).addTo(routes);
        MarketRoutes.add(routes, market);
        HistoryRoutes.add(routes, market, store);
        sockets = own(new SocketHub(market, day, loss, config.socketLimits(), config.log(), this::onFailure));
        routes.get("/ws", RouteRole.PUBLIC, sockets::upgrade);
        return new Dispatcher(
                routes,
                new RequestAuthenticator(
                        config, sites, identities, link == null ? RequestAuthenticator.Log.NONE : link, loss),
                config.log());
    }

    private Function<EventHandler, EventSource> follow(HistoryLoss before) {
        served = new ServedHistory(config.folder(), trail, config.log());
        link = own(new ExchangeLink(config, market, trail, otherHistory::complete, this::onFailure));
        own(LiveMarket.follow(market, config.exchange()::events, served, this::onFailure));
        CompletableFuture<Long> asked = newestEvent(ATTEMPTS_AT_START);
        await(asked, () -> {});
        long newest = asked.join();
        await(
                market.reached(newest),
                () -> config.log().accept("reading the event stream: " + market.seq() + " of " + newest + " events"));
        loss = served.check(before);
        return handler -> {
            EventStreamReader reader = config.exchange().events(handler);
            // The end of a node that lags is not the end of the stream.
            return new EventSource(reader::poll, () -> reader.nextSeq() > market.seq(), reader::close);
        };
    }

    private void await(CompletableFuture<?> step, Runnable onProgress) {
        CompletableFuture<Object> over = CompletableFuture.anyOf(step, ended, otherHistory);
        while (over.copy()
                        .completeOnTimeout(this, PROGRESS_SECONDS, TimeUnit.SECONDS)
                        .join()
                == this) {
            onProgress.run();
        }
        if (!step.isDone()) {
            throw new IllegalStateException(otherHistory.getNow("the gateway stops"));
        }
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
        RecordedStream stream = RecordedStream.open(config.recorded());
        day = own(new RecordedDay(market, stream, config.recorded(), this::onFailure));
        return handler -> EventSource.of(stream, handler);
    }

    private void onFailure(RuntimeException failure) {
        if (failure instanceof ContradictingNodesException) {
            otherHistory.complete(failure.getMessage());
        } else {
            ended.completeExceptionally(failure);
        }
    }

    /** Notes in the folder how far events were served. */
    void savePlace() {
        if (served != null && !otherHistory.isDone()) {
            served.save();
        }
    }

    /** Notes that its events are lost, and tells its sockets. */
    HistoryLoss abandon() {
        HistoryLoss noted = served.noteLoss(market.seq());
        sockets.closeForOtherHistory();
        return noted;
    }

    /** Parts are closed in the opposite order. */
    private <T extends AutoCloseable> T own(T part) {
        parts.push(part);
        return part;
    }

    @Override
    public void close() {
        List<AutoCloseable> open = List.copyOf(parts);
        parts.clear();
        CloseHelper.closeAll(open);
    }
}
