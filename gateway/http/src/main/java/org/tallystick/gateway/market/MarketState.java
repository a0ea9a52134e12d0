package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.tallystick.archive.store.HistoryStart;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.base.Doorbell;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.calendar.ExpiryDate;
import org.tallystick.client.clearing.LedgerReplica;
import org.tallystick.client.market.KeptCalendars;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReaderState;
import org.tallystick.client.protection.Owner;
import org.tallystick.client.protection.Protection;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.types.Side;

/** The market for any thread. It changes a transaction at a time, and of what it hands out, only the terms of an {@link Asset} change. */
public final class MarketState {
    /** Trades and reports that are kept for readers who resume; of changes of books, twice as many. */
    public static final int WINDOW = 100_000;

    private static final long LIVE_FOR_NS = TimeUnit.SECONDS.toNanos(3);

    private static final int MAX_PLACE_WAITS = 100;

    private final Waiters forSeq = new Waiters();
    private final Waiters forPosition = new Waiters();
    private final Doorbell changes = new Doorbell();
    private final int window;
    private MarketModel model;
    private long jumps;
    private volatile long appliedNs;
    private boolean isPlaced = true;
    private boolean isPlaceAwaited;
    private volatile long termsSeq;
    private volatile IntFunction<Asset> storedAssets = Asset::unknown;
    private volatile LongPredicate storedBusts = tradeId -> false;

    public MarketState(int window) {
        this(window, new ReaderState());
    }

    /** A market that begins with a feed process's state, and lacks the past before it. */
    public MarketState(int window, ReaderState state) {
        this(window, MarketModel.of(window, state));
    }

    MarketState(int window, MarketModel model) {
        this.window = window;
        this.model = model;
    }

    /** {@return what rings when a live market has applied events} */
    public Doorbell changes() {
        return changes;
    }

    /** For a recorded day. */
    MarketModel newModel() {
        return new MarketModel(window, null);
    }

    int window() {
        return window;
    }

    /** {@return what takes all events after its last one; the tap sees each before the market does} */
    public EventHandler input(EventHandler tap) {
        PendingEvents pending = read(() -> new PendingEvents(feed().names()));
        return new EventHandler() {
            @Override
            public void onBegin(FrameHeaderDecoder header) {
                tap.onBegin(header);
                pending.onBegin(header);
            }

            @Override
            public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
                tap.onEvent(seq, topic, templateId, buffer, offset, length);
                pending.onEvent(seq, topic, templateId, buffer, offset, length);
            }

            @Override
            public void onCommit(FrameHeaderDecoder header) {
                tap.onCommit(header);
                apply(pending, header);
            }

            @Override
            public void onCheckpointAt(long position, long nextSeq, long runningHash) {
                notePlace(position, nextSeq, runningHash);
            }

            @Override
            public void onCheckpoint(Checkpoint place) {
                notePlace(place.position(), place.nextSeq(), place.runningHash());
            }
        };
    }

    private MarketFeed feed() {
        return model.state.feed();
    }

    private synchronized void notePlace(long position, long nextSeq, long runningHash) {
        feed().input().onCheckpointAt(position, nextSeq, runningHash);
        isPlaced = true;
        if (isPlaceAwaited) {
            isPlaceAwaited = false;
            notifyAll();
        }
    }

    /** Reads at a moment when the market knows its place in the stream, which comes just after each transaction. */
    synchronized <T> T readPlaced(Supplier<T> reading) {
        try {
            for (int waits = 0; !isPlaced && waits < MAX_PLACE_WAITS; waits++) {
                isPlaceAwaited = true;
                wait(1);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // With an earlier position, a reader searches for the event.
        return reading.get();
    }

    /** {@return where a reader goes on after its last event} */
    public Checkpoint checkpoint() {
        return readPlaced(() -> feed().checkpoint());
    }

    /** {@return a saved {@link MarketFeed} of its last event} */
    public byte[] savedFeed() {
        return readPlaced(() -> feed().save());
    }

    /** Tells the past events that still hold, such as those of keys and sessions. */
    public synchronized void replayKept(EventHandler handler) {
        model.state.kept().replay(handler);
    }

    /** {@return where its candles, recent trades and ended orders begin} */
    public synchronized HistoryStart start() {
        return model.start;
    }

    /** Becomes another market, which is not used again. Either this one has no event yet, or both have the same last one. */
    public synchronized void adopt(MarketState other) {
        jumpTo(other.read(other::model));
        appliedNs = System.nanoTime();
    }

    void apply(PendingEvents transaction) {
        apply(transaction, null);
    }

    /** The header is null for a recorded day. */
    private void apply(PendingEvents transaction, FrameHeaderDecoder commit) {
        List<CompletableFuture<Void>> due = new ArrayList<>();
        synchronized (this) {
            if (commit != null) {
                transaction.tell(feed().input(), commit);
                isPlaced = false;
            }
            transaction.moveTo(model);
            if (termsSeq != model.money.termsSeq) {
                // A volatile write waits for all earlier ones, so it is skipped where it can be.
                termsSeq = model.money.termsSeq;
            }
            appliedNs = System.nanoTime();
            forSeq.takeDue(model.seq, due);
            forPosition.takeDue(model.logPosition, due);
        }
        due.forEach(waiter -> waiter.complete(null));
    }

    /** Shows another moment of a recorded day. */
    synchronized void jumpTo(MarketModel other) {
        model = other;
        jumps++;
        termsSeq = model.money.termsSeq;
    }

    /** {@return a number that changes when channels must be looked up anew} */
    public synchronized long jumps() {
        return jumps;
    }

    /** Reads several things of one moment. The market waits meanwhile. */
    public synchronized <T> T read(Supplier<T> reading) {
        return reading.get();
    }

    /** The sockets have had their round. Only what a reader has {@linkplain Channel#holdAfter named} in it stays beyond the window. */
    public synchronized void endRound() {
        model.endRound();
    }

    /** Only within {@link #read}. */
    MarketModel model() {
        return model;
    }

    /** {@return what completes, on the thread of the market, once it has an event} */
    public synchronized CompletableFuture<Void> reached(long seq) {
        return forSeq.await(seq, model.seq);
    }

    /** {@return the same for the events of a command, or later ones} */
    public synchronized CompletableFuture<Void> reachedPosition(long logPosition) {
        return forPosition.await(logPosition, model.logPosition);
    }

    public synchronized long seq() {
        return model.seq;
    }

    public synchronized long timeNs() {
        return model.timeNs;
    }

    /** {@return whether events come; a running exchange has one each second} */
    public synchronized boolean isLive() {
        return model.seq > 0 && System.nanoTime() - appliedNs < LIVE_FOR_NS;
    }

    /** {@return the time since its last event came} It does not wait for the market. */
    public long silenceNs() {
        return System.nanoTime() - appliedNs;
    }

    /** {@return whether an event came after this {@link System#nanoTime}} It does not wait for the market. */
    public boolean hasEventAfter(long timeNs) {
        return appliedNs - timeNs > 0;
    }

    /** {@return all assets, by id} */
    public synchronized List<Asset> assets() {
        return model.assets.values().stream().map(market -> market.asset).toList();
    }

    /** {@return the definitions of all assets, by id, with their present terms} */
    public synchronized List<ObjectNode> definitions() {
        return model.assets.values().stream()
                .<ObjectNode>map(market ->
                        market.asset.json().setAll(market.marks.state().terms()))
                .toList();
    }

    /** {@return a number that changes with the terms in the {@link #definitions}} */
    public long termsSeq() {
        return termsSeq;
    }

    /** {@return the row of the genesis; null before it} */
    public synchronized EventRow genesis() {
        return model.genesis;
    }

    /** {@return a capacity limit by its field in the genesis; null if there is none} */
    public synchronized String capacityLimit(String field) {
        return model.changes.capacityLimit(field);
    }

    /** {@return the id of the cluster; 0 before its genesis} */
    public synchronized long clusterId() {
        return model.genesis == null ? 0 : Long.parseUnsignedLong(model.genesis.get(Text.CLUSTER_ID), 16);
    }

    /** {@return an asset; null where there is none. A ticker wins, since some are numbers} */
    public synchronized Asset asset(String tickerOrId) {
        AssetMarket market = model.byTicker.get(tickerOrId);
        return market != null
                ? market.asset
                : model.changes.wasTicker(tickerOrId) ? null : asset(Asset.idIn(tickerOrId));
    }

    public ListingHistory listings() {
        return new ListingHistory(this);
    }

    public synchronized Asset asset(int id) {
        AssetMarket market = model.assets.get(id);
        return market == null ? null : market.asset;
    }

    /** {@return the currency with a symbol; null where there is none} */
    public synchronized Currency currency(String symbol) {
        return model.money.bySymbol.get(symbol);
    }

    public synchronized Currency currency(int id) {
        return model.money.byId.get(id);
    }

    public synchronized boolean hasCurrencies() {
        return !model.money.byId.isEmpty();
    }

    /** {@return the settings of an asset's collar and bands} */
    public synchronized PriceProtection.Settings protection(Asset asset) {
        Protection state = model.listed(asset).protection.state();
        return state == null ? PriceProtection.Settings.NONE : state.settings();
    }

    /** Reads the ledger of one moment. The market waits meanwhile. */
    public synchronized <T> T readLedger(Function<LedgerReplica, T> reading) {
        return reading.apply(model.money.ledger);
    }

    /** {@return the best price of a side of a book; {@link Long#MIN_VALUE} where it is empty} */
    public synchronized long bestPrice(Asset asset, Side side) {
        return model.listed(asset).book.bestPrice(side);
    }

    /** {@return whether an asset collects orders for an auction} */
    public synchronized boolean isInCall(Asset asset) {
        return model.listed(asset).isCall();
    }

    /** {@return the time zone and upcoming steps of an asset's calendar} */
    public synchronized ExpiryDate.Schedule schedule(Asset asset) {
        var protection = model.listed(asset).protection.state();
        KeptCalendars calendars = model.calendars.kept();
        return protection == null || !calendars.names().contains(protection.calendar())
                ? ExpiryDate.Schedule.NONE
                : new ExpiryDate.Schedule(
                        calendars.zone(protection.calendar()),
                        List.copyOf(calendars
                                .steps(protection.calendar())
                                .tailMap(model.timeNs, false)
                                .values()));
    }

    /** {@return where the marks of an asset lie, or only those with funding} */
    public synchronized Span marks(Asset asset, boolean isOfFunding) {
        if (asset.isDelisted()) {
            return Span.between(asset.past().get(0).seq(), asset.delisting().seq());
        }
        MarkChannel channel = model.listed(asset).marks;
        return (isOfFunding ? channel.fundings : channel.marks).copy();
    }

    /** {@return the asset that an event names, or a stand-in without ticker} It may ask the store. */
    public Asset assetOf(EventRow event) {
        return assetOf(event.get(Id.INSTRUMENT_ID));
    }

    public Asset assetOf(int id) {
        Asset known = read(() -> asset(id) == null ? model.changes.delisted.get(id) : asset(id));
        return known == null ? storedAssets.apply(id) : known;
    }

    /** Names who knows the delisted instruments that memory lacks. */
    public void askForDelisted(IntFunction<Asset> store) {
        storedAssets = store;
    }

    /** Adds the best levels of a book; returns the engine time of its last change, {@link Long#MIN_VALUE} for none. */
    public synchronized long putLevels(Asset asset, ObjectNode json, int depth) {
        if (asset.isDelisted()) {
            return asset.delisting().timeNs();
        }
        PublicBook book = model.listed(asset).book;
        book.putLevels(json, depth);
        return book.changedNs();
    }

    /** {@return a participant; null where there is none} */
    public synchronized Party participant(String name) {
        return model.byName.containsKey(name) ? model.byName.get(name).party() : null;
    }

    public synchronized Party participant(int id) {
        return model.portfolios.containsKey(id) ? model.portfolios.get(id).party() : null;
    }

    /** {@return the participant of a caller; an {@code ApiException} once it is closed} */
    public synchronized Party user(int id) {
        return model.user(id).party();
    }

    /** {@return null where there is no such account} */
    public synchronized Party ownerOf(int accountId) {
        Portfolio owner = model.money.ownerOf(accountId);
        return owner == null ? null : owner.party();
    }

    /** {@return the participants whose names one may know: an operator all, any other only its own} */
    public synchronized List<Party> visibleTo(int participantId) {
        Portfolio own = model.user(participantId);
        return own.isOperator() ? participants() : List.of(own.party());
    }

    /** {@return all participants, by id} */
    public synchronized List<Party> participants() {
        return model.portfolios.values().stream().map(Portfolio::party).toList();
    }

    public synchronized boolean isOperator(int participantId) {
        return model.user(participantId).isOperator();
    }

    /** {@return the names of a participant's sessions, by their ids} */
    public synchronized Map<Integer, String> sessions(int participantId) {
        return participant(participantId) == null ? Map.of() : Map.copyOf(model.user(participantId).sessions);
    }

    /** {@return a new object that names the owner of a limit or block} */
    public synchronized ObjectNode named(Owner owner) {
        Portfolio portfolio = model.portfolios.get(owner.participantId());
        return portfolio == null
                ? Sparse.object().put("participant", "participant:" + owner.participantId())
                : portfolio.named(owner);
    }

    /** {@return whether a trade was busted; for an old one it may ask the store} */
    public boolean isBusted(EventRow trade) {
        synchronized (this) {
            if (knowsBustOf(trade)) {
                return model.recentTrades.isBusted(trade);
            }
        }
        return storedBusts.test(RecentTrades.idOf(trade));
    }

    /** {@return whether {@link #isBusted} needs no store for a trade} */
    public synchronized boolean knowsBustOf(EventRow trade) {
        return model.recentTrades.isBusted(trade) || !model.recentTrades.mayBeBusted(trade);
    }

    /** Names who knows the busts that memory lacks, by the ids of their trades. */
    public void askForOldBusts(LongPredicate store) {
        storedBusts = store;
    }

    /** {@return the JSON of a trade or fill, with a mark if the trade was busted} */
    public ObjectNode marked(ObjectNode json, EventRow trade) {
        return isBusted(trade) ? json.put("busted", true) : json;
    }

    /** {@return the version of the rules that the exchange follows} */
    public synchronized int rulesVersion() {
        return model.rulesVersion;
    }

    /** {@return live orders of a participant, by id} */
    public synchronized List<OrderInfo> openOrders(
            int participantId, long afterOrderId, int limit, Predicate<OrderInfo> filter) {
        return model.user(participantId)
                .open
                .first(limit, order -> order.orderId() > afterOrderId && filter.test(order));
    }

    public synchronized List<AlertInfo> alerts(int participantId) {
        return List.copyOf(model.user(participantId).alerts.values());
    }

    /** {@return a live or recently ended order, whoever owns it; else null} */
    public synchronized OrderInfo order(long orderId) {
        KnownOrders.Known known = model.orders.get(orderId);
        return known == null ? null : known.order;
    }

    /** {@return whether the store may have orders that memory lacks} */
    public synchronized boolean hasForgottenOrders() {
        return !model.start.isWhole() || model.orders.hasForgotten();
    }

    /** {@return false only where no order, accepted or rejected, ever had this text id} */
    public synchronized boolean mayHaveUsed(String name) {
        return !model.start.isWhole() || model.orders.mayHaveUsed(name);
    }

    /** {@return the live or else the newest recent order with a text id; account 0 is any} */
    public synchronized OrderInfo orderNamed(int participantId, int accountId, String name) {
        IntStream accounts = accountId == 0
                ? user(participantId).accounts().stream().mapToInt(Party.Holding::id)
                : IntStream.of(accountId);
        return accounts.mapToObj(account -> model.orders.named(account, name))
                .filter(order -> order != null && order.participantId() == participantId)
                .max(Comparator.comparing(OrderInfo::isLive).thenComparingLong(OrderInfo::orderId))
                .orElse(null);
    }

    /** {@return those fills of an order that are in memory, oldest first: its first ones, and its recent ones} */
    public List<OwnFill> fills(OrderInfo order) {
        List<OwnFill> first;
        List<OwnFill> later;
        synchronized (this) {
            KnownOrders.Known known = model.orders.get(order.orderId());
            first = known == null ? List.of() : known.fills;
            Portfolio owner = model.portfolios.get(order.participantId());
            if (first.size() >= order.trades() || owner == null) {
                return first.stream().limit(order.trades()).toList();
            }
            EventRow last = first.isEmpty()
                    ? order.entry()
                    : first.get(first.size() - 1).trade();
            later = new ArrayList<>(owner.fills.items.after(last.seq(), Integer.MAX_VALUE));
        }
        return Stream.concat(
                        first.stream(),
                        later.stream()
                                .takeWhile(fill ->
                                        fill.trade().seq() <= order.last().seq())
                                .filter(fill -> fill.orderId() == order.orderId()))
                .toList();
    }

    /** {@return what the transaction with an event did; null where only the store knows} */
    public OwnTransaction transaction(int participantId, long eventSeq) {
        List<RecentSteps.Step> steps = read(() -> model.steps.transaction(eventSeq));
        if (steps == null) {
            return null;
        }
        Map<Long, OrderInfo> states = new HashMap<>();
        steps.stream()
                .map(RecentSteps.Step::order)
                .filter(Objects::nonNull)
                .forEach(order -> states.put(order.orderId(), order));
        return OwnTransaction.of(
                participantId,
                steps.stream().map(RecentSteps.Step::event).distinct().toList(),
                this,
                ids -> states);
    }
}
