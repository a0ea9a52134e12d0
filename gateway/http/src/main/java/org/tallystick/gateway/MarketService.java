package org.tallystick.gateway;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.archive.feed.RecordedStream;
import org.tallystick.archive.store.ViewFile;
import org.tallystick.archive.table.ExportException;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.client.internal.NodeEvents;
import org.tallystick.client.internal.WholeRecord;
import org.tallystick.codecs.Rules;
import org.tallystick.gateway.common.StreamLag;
import org.tallystick.gateway.common.TokenSync;
import org.tallystick.gateway.door.Allowances;
import org.tallystick.gateway.door.Credentials;
import org.tallystick.gateway.door.Identities;
import org.tallystick.gateway.door.RequestAuthenticator;
import org.tallystick.gateway.door.SessionRoutes;
import org.tallystick.gateway.door.Sites;
import org.tallystick.gateway.entry.CommandTrail;
import org.tallystick.gateway.entry.ExchangeLink;
import org.tallystick.gateway.entry.OrderMessages;
import org.tallystick.gateway.entry.OrderRequests;
import org.tallystick.gateway.entry.TokenRoutes;
import org.tallystick.gateway.history.EventSource;
import org.tallystick.gateway.history.History;
import org.tallystick.gateway.history.HistoryRoutes;
import org.tallystick.gateway.history.HistoryStore;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Dispatcher;
import org.tallystick.gateway.http.Entrance;
import org.tallystick.gateway.http.OpenApi;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.HistoryLoss;
import org.tallystick.gateway.market.LiveMarket;
import org.tallystick.gateway.market.MarketKeeper;
import org.tallystick.gateway.market.MarketRoutes;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.RecordedDay;
import org.tallystick.gateway.market.SavedMarket;
import org.tallystick.gateway.market.Sparse;
import org.tallystick.gateway.market.StreamProbe;
import org.tallystick.gateway.seal.SealRoutes;
import org.tallystick.gateway.shard.ServedShard;
import org.tallystick.gateway.socket.SocketHub;
import org.tallystick.metrics.Metrics;

/** All that a gateway makes of one history of the exchange: market, keys, store, sessions, sockets and routes. */
final class MarketService implements AutoCloseable {
    private static final int PROGRESS_SECONDS = 5;
    private static final int ATTEMPTS_AT_START = 6;
    private static final int READY_SECONDS = 2;

    /** Completes with what shows that the exchange has another history. */
    final CompletableFuture<String> otherHistory = new CompletableFuture<>();

    final Routes routes = new Routes();

    private final GatewayConfig config;
    private final Path folder;
    private final Allowances allowances;
    private final StreamLag lag;
    private final CompletableFuture<Void> ended;
    private final MarketState market;
    private final Credentials credentials = new Credentials();
    private final CommandTrail trail = new CommandTrail(credentials);
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private HistoryLoss loss = HistoryLoss.NONE;
    private WholeRecord record;
    private ServedHistory served;
    private ExchangeLink link;
    private RecordedDay day;
    private SocketHub sockets;
    private MarketKeeper keeper;
    private HistoryStore store;

    /** The market's last event when the gateway began to serve. */
    private long firstSeq;

    private long toldNs = System.nanoTime();
    private boolean isProgressTold;

    /** {@code ended} is the gateway's: it ends the start, and takes the failures that no rebuild mends. */
    MarketService(
            GatewayConfig config, Path folder, Allowances allowances, StreamLag lag, CompletableFuture<Void> ended) {
        this.lag = lag;
        this.folder = folder;
        this.allowances = allowances;
        this.config = config;
        this.ended = ended;
        market = new MarketState(config.window());
    }

    /**
     * Brings the market up to now, and returns what answers requests.
     *
     * @param before the loss that has ended the service before this one, or null
     */
    Dispatcher start(Sites sites, HistoryLoss before) throws IOException {
        Entrance entrance = startShard(ViewFile.NO_SHARD, sites, before).entrance();
        sockets = own(new SocketHub(market, day, loss, config.socketLimits(), config.log(), this::onFailure));
        return new Dispatcher(routes, entrance, config.log());
    }

    /** The same without sockets and dispatcher, which the shards of a gateway have in common. */
    ServedShard startShard(int shard, Sites sites, HistoryLoss before) throws IOException {
        Identities identities = new Identities(config, market, credentials, allowances);
        HistoryStore.Limits limits = new HistoryStore.Limits(config.keepHistory(), config.historyMemoryMb());
        HistoryStore.Origin origin = config.exchange() == null ? play() : follow(before);
        HistoryStore.Export export = config.export() == null ? null : new HistoryStore.Export(config.export(), shard);
        store = new HistoryStore(() -> folder, origin, limits, export, config.log());
        // It is closed last, so that it gets the events of the sessions that end with the gateway.
        parts.addLast(store);
        firstSeq = market.seq();
        store.want(firstSeq);
        routes.get("/openapi.json", RouteRole.PUBLIC, Scope.GATEWAY, call -> OpenApi.describe(routes))
                .local();
        routes.get("/health", RouteRole.PUBLIC, Scope.STATUS, call -> health()).jsonOnly();
        RequestAuthenticator.Log log = link == null ? RequestAuthenticator.Log.NONE : link;
        new SessionRoutes(config, market, identities, sites, log).addTo(routes);
        RequestAuthenticator entrance = new RequestAuthenticator(allowances, sites, identities, log, loss);
        History history = config.exchange() == null ? new History(market, store) : History.live(market, store);
        OrderRequests orders = new OrderRequests(link, trail, market, history);
        orders.addTo(routes);
        new TokenRoutes(orders, identities.tokens(), credentials.tokens()).addTo(routes);
        OrderMessages messages =
                new OrderMessages(routes, OrderMessages.senders(orders, entrance::admitPart), config.log());
        messages.addRoute();
        MarketRoutes.add(routes, market);
        HistoryRoutes.add(routes, market, store);
        own(new SealRoutes(config, market, record)).addTo(routes);
        routes.get("/ws", RouteRole.PUBLIC, Scope.SOCKET, call -> sockets.upgrade(call, messages.ofSocket(call)));
        return new ServedShard(orders, loss, identities, entrance, routes);
    }

    private HistoryStore.Origin follow(HistoryLoss before) {
        config.exchange().takeovers().keepIn(config.folder(), config.log());
        record = new WholeRecord(
                new NodeEvents(config.exchange()),
                config.backup() == null ? null : RecordedStream.ofBackup(config.backup()),
                news -> {});
        served = new ServedHistory(folder, trail, lag, config.log());
        link = own(new ExchangeLink(config, market, trail, otherHistory::complete, this::onFailure));
        StreamProbe probe = new StreamProbe(config.exchange(), record, () -> ended.isDone() || otherHistory.isDone());
        keeper = own(new MarketKeeper(
                market, new SavedMarket(folder, config.log()), probe, config.log(), this::onMarketFailure));
        otherHistory.thenRun(keeper::distrust);
        keeper.restore(this::awaitNewest);
        Checkpoint state = market.checkpoint();
        market.replayKept(trail);
        trail.beginAt(market.timeNs());
        served.beginAt(state, keeper.generation(), probe);
        IdleStrategy idle = config.exchange().idleStrategy();
        lag.advance(market.seq(), 0);
        own(new LiveMarket(market, handler -> record.read(state, handler), idle, served, this::onMarketFailure));
        long newest = awaitNewest();
        await(
                market.reached(newest),
                () -> config.log().accept("reading the event stream: " + market.seq() + " of " + newest + " events"));
        loss = served.check(before, otherHistory::complete);
        keeper.start();
        link.beginSweeps();
        syncTokens();
        return new HistoryStore.Origin(
                this::eventsForStore,
                true,
                config.backup() != null,
                market::savedFeed,
                market.listings()::definitionRows,
                keeper.filled(),
                keeper::filledSeq,
                served::generation);
    }

    private void syncTokens() {
        TokenSync sync =
                own(new TokenSync(config.folder(), credentials.tokens(), this::canRegister, link::send, config.log()));
        CompletableFuture<Boolean> isInDoubt = link.mayHaveForgottenTokens();
        await(isInDoubt, () -> {});
        if (isInDoubt.join()) {
            credentials.tokens().doubtOlderTokens();
            sync.start().awaitFirstPass();
        } else {
            sync.start();
        }
    }

    private boolean canRegister(String participant) {
        return !otherHistory.isDone()
                && new Rules(market.rulesVersion()).has(Rules.Feature.TOKENS)
                && market.participant(participant) != null;
    }

    private EventSource eventsForStore(Checkpoint place, EventHandler handler) {
        if (place.nextSeq() - 1 > market.seq()) {
            throw ExportException.ofDivergedHistory(
                    "it has " + (place.nextSeq() - 1) + " events, more than the stream", null);
        }
        EventRecord.Cursor reader = new WholeRecord(record.nodes(), record.backup(), config.log()).read(place, handler);
        // The end of a node that lags is not the end of the stream.
        return new EventSource(
                reader::poll, () -> reader.isCaughtUp() && reader.nextSeq() > market.seq(), reader::close);
    }

    private long awaitNewest() {
        CompletableFuture<Long> asked = newestEvent(ATTEMPTS_AT_START);
        await(asked, () -> {});
        return asked.join();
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

    private HistoryStore.Origin play() {
        RecordedStream stream = RecordedStream.open(config.recorded());
        day = own(new RecordedDay(market, stream, config.recorded(), this::onFailure));
        return HistoryStore.Origin.fromFirstEvent(handler -> EventSource.of(stream, handler));
    }

    /** The last event up to which history routes answer. */
    private long historySeq() {
        return Math.min(store.storedSeq(), keeper == null ? Long.MAX_VALUE : keeper.filledSeq());
    }

    private boolean isFilling() {
        return store.storedSeq() < firstSeq
                || keeper != null && !keeper.filled().isDone();
    }

    private ObjectNode health() {
        ObjectNode json = Sparse.object().put("seq", market.seq());
        return json.set(
                "history",
                Sparse.object()
                        .put("filling", isFilling())
                        .put("seq", historySeq())
                        .set("keptFrom", Sparse.keptFrom(store.start())));
    }

    /** {@return why it cannot answer requests now, or null} Like every read, it takes a round trip through the log. */
    CompletableFuture<String> obstacle() {
        if (link != null && link.siteObstacle() != null) {
            return CompletableFuture.completedFuture(link.siteObstacle());
        }
        return link == null
                ? CompletableFuture.completedFuture(null)
                : link.catchUp()
                        .orTimeout(READY_SECONDS, TimeUnit.SECONDS)
                        .handle((done, failure) -> failure == null
                                ? null
                                : "the exchange does not answer, or the gateway lags behind its events");
    }

    String historyObstacle() {
        return store.obstacle();
    }

    String stall() {
        return store.stall();
    }

    /** The service is null while the gateway has none for this cluster. Takes no lock that a stalled thread could hold. */
    static void addTo(Metrics metrics, MarketService service, StreamLag lag, String... labels) {
        boolean isConnected = service != null && service.link.isConnected();
        long unstored = service == null ? 0 : Math.max(0, lag.eventSeq() - service.store.storedSeq());
        lag.addTo(metrics, labels);
        metrics.add("exchange_connected", "1 while connected to the exchange.", isConnected ? 1 : 0, labels)
                .add("history_lag_events", "Events read, but not yet in the history.", unstored, labels);
    }

    /** Logs how far the past is read, every few seconds until it is done. */
    void tellProgress() {
        if (System.nanoTime() - toldNs >= TimeUnit.SECONDS.toNanos(PROGRESS_SECONDS) && store.obstacle() == null) {
            toldNs = System.nanoTime();
            boolean isFilling = isFilling();
            if (isFilling || isProgressTold) {
                config.log()
                        .accept(
                                isFilling
                                        ? "reading the history: " + historySeq() + " of " + market.seq() + " events"
                                        : "the history has been read");
            }
            isProgressTold = isFilling;
        }
    }

    private void onMarketFailure(RuntimeException failure) {
        keeper.distrust();
        onFailure(failure);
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
        HistoryLoss noted = served.abandon();
        if (sockets != null) {
            sockets.closeForOtherHistory();
        }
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
