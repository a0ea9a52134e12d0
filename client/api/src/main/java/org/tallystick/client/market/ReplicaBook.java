package org.tallystick.client.market;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.client.protection.NextPhase;
import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.EntryIds;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.InstrumentDefinedDecoder;
import org.tallystick.codecs.events.ProtectionSetDecoder;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;

/** An instrument and its book as the events tell them; what is handed out is valid until the replica takes an event. */
public final class ReplicaBook {
    /** Result of {@link #quantityAhead}: the feed has not reached the entry yet, the entry has left the book, or its id is absent. */
    public static final long NOT_IN_BOOK = Long.MIN_VALUE;

    final int instrumentId;
    String symbol;
    String shownSymbol;
    final int priceDecimals;
    final int qtyDecimals;
    private String description;
    private final InstrumentKind kind;
    private long tickSize;
    private long lotSize;
    private long minQty;
    private long maxQty;
    private final ReplicaSide bids;
    private final ReplicaSide asks;

    /** Null where nobody asks what a transaction changed. */
    private final BookChanges journal;

    final Long2ObjectHashMap<ReplicaOrder> waiting = new Long2ObjectHashMap<>();
    final WideNumber tradedQty = new WideNumber();
    final WideNumber tradedNotional = new WideNumber();
    PriceProtection protection;
    final LastTrades recent = new LastTrades();

    TradingPhase phase = TradingPhase.CLOSED;
    NextPhase nextPhase;
    long lastPrice = Long.MIN_VALUE;
    long indicativePrice = Long.MIN_VALUE;
    long indicativeVolume;
    long indicativeSurplus;
    long trades;
    long changes;
    boolean isInJournal;
    boolean isDelisted;
    private boolean hasSettings;
    /** Null until it is needed, so that a state can load the last trades first. */
    private DayTrades day;

    /** @param ordered whether levels are kept in order all the time, as depth needs */
    ReplicaBook(InstrumentDefinedDecoder event, boolean ordered, BookChanges journal) {
        this.instrumentId = event.instrumentId();
        this.symbol = event.symbol();
        this.shownSymbol = symbol;
        this.priceDecimals = event.priceDecimals();
        this.qtyDecimals = event.qtyDecimals();
        this.description = event.description();
        this.kind = event.kind();
        this.tickSize = event.tickSize();
        this.lotSize = event.lotSize();
        this.minQty = event.minQty();
        this.maxQty = event.maxQty();

        this.bids = new ReplicaSide(this, Side.BUY, ordered);
        this.asks = new ReplicaSide(this, Side.SELL, ordered);
        this.journal = journal;
        this.protection = new PriceProtection(Math.max(1, tickSize));
    }

    /** Levels are found by price, so a new tick leaves them as they are. */
    void amend(InstrumentAmendedDecoder event) {
        shownSymbol = event.symbol() + shownSymbol.substring(symbol.length());
        symbol = event.symbol();
        description = event.description();
        tickSize = event.tickSize();
        lotSize = event.lotSize();
        minQty = event.minQty();
        maxQty = event.maxQty();
        PriceProtection old = protection;
        protection = new PriceProtection(tickSize);
        protection.set(old.settings());
        protection.references(old.reference(), old.staticReference());
        protection.anchored(old.isAnchored());
    }

    void rest(ReplicaOrder order) {
        ReplicaLevel level = side(order).open(order.price);
        note(BookChange.ADDED, order, level);
        level.append(order);
    }

    void remove(ReplicaOrder order) {
        ReplicaLevel level = order.level;
        note(BookChange.REMOVED, order, level);
        level.remove(order);
        if (level.count == 0) {
            side(order).close(level);
            if (journal == null) {
                side(order).release(level);
            }
        }
    }

    private void note(BookChange change, ReplicaOrder order, ReplicaLevel level) {
        changes++;
        if (journal != null) {
            journal.before(change, order, side(order), level);
        }
    }

    /** A fill of a resting order takes from what is displayed; everything else from the hidden part first. */
    void lower(ReplicaOrder order, long quantity, boolean isFillAtRest) {
        order.leavesQty -= quantity;
        long gone = isFillAtRest
                ? Math.min(quantity, order.displayedQty)
                : Math.max(0, order.displayedQty - order.leavesQty);
        if (order.level != null) {
            note(BookChange.REDUCED, order, order.level);
            order.level.subtract(gone);
        }
        order.displayedQty -= gone;
    }

    void traded(long price, long quantity, boolean isAuction) {
        trades++;
        lastPrice = price;
        tradedNotional.addProduct(price, quantity);
        tradedQty.add(quantity);
        if (isProtected() && isAuction) {
            protection.auctioned(price);
        } else if (isProtected()) {
            protection.traded(price);
        }
    }

    DayTrades day() {
        if (day == null) {
            day = new DayTrades(recent);
        }
        return day;
    }

    /** Adds a trade that has just happened to the last trades, and to its day. */
    void keep(long tradeId, long timeNs, long price, long quantity, AggressorSide aggressor) {
        day().add(tradeId, timeNs, price, quantity);
        recent.add(tradeId, timeNs, price, quantity, aggressor);
    }

    /** Adds one of the last trades of a state or a snapshot. A listener may have asked for the day before it. */
    void load(long tradeId, long timeNs, long price, long quantity, AggressorSide aggressor) {
        day = null;
        recent.add(tradeId, timeNs, price, quantity, aggressor);
    }

    /** The last price stays. If the reference prices change, a {@code ProtectionSet} follows. */
    void busted(long tradeId, long price, long quantity) {
        day().bust(tradeId, price, quantity);
        recent.bust(tradeId);
        trades--;
        tradedNotional.addProduct(price, -quantity);
        tradedQty.add(-quantity);
    }

    void protect(ProtectionSetDecoder event) {
        protect(PriceProtection.Settings.of(event));
        protection.references(event.referencePrice(), event.staticReferencePrice());
    }

    void protect(PriceProtection.Settings settings) {
        protection.set(settings);
        protection.anchored(false);
        hasSettings = !settings.equals(PriceProtection.Settings.NONE);
    }

    /** Visits the bids and then the asks, by priority. */
    void forEachResting(Consumer<ReplicaOrder> visitor) {
        for (Iterable<ReplicaLevel> side : List.of(bidsFromBest(), asksFromBest())) {
            for (ReplicaLevel level : side) {
                for (ReplicaOrder order = level.first; order != null; order = order.next) {
                    visitor.accept(order);
                }
            }
        }
    }

    List<ReplicaOrder> resting() {
        List<ReplicaOrder> resting = new ArrayList<>();
        forEachResting(resting::add);
        return resting;
    }

    /** Forgets all that a state or a snapshot is about to tell anew. */
    void clear() {
        resting().forEach(this::remove);
        waiting.clear();
        recent.clear();
        day = null;
        protect(PriceProtection.Settings.NONE);
        protection.references(PriceProtection.ABSENT, PriceProtection.ABSENT);
        nextPhase = null;
    }

    /** Whether it has a collar, bands or reference prices. */
    boolean isProtected() {
        return hasSettings || protection.reference() != PriceProtection.ABSENT;
    }

    /** An indicative result holds only during a call. */
    void enter(TradingPhase next) {
        phase = next;
        if (!CallPhases.include(next)) {
            indicate(Long.MIN_VALUE, 0, 0);
        }
    }

    void indicate(long price, long volume, long surplus) {
        indicativePrice = price;
        indicativeVolume = volume;
        indicativeSurplus = surplus;
    }

    /** {@return the number of the instrument, from 1} */
    public int instrumentId() {
        return instrumentId;
    }

    /** {@return the symbol of the instrument, printable ASCII} */
    public String symbol() {
        return shownSymbol;
    }

    /** {@return whether it was delisted} Then it stays closed and empty, and a later instrument with its symbol has another book. */
    public boolean isDelisted() {
        return isDelisted;
    }

    /** {@return the decimals of its prices, 0 to 18} */
    public int priceDecimals() {
        return priceDecimals;
    }

    /** {@return the decimals of its quantities, 0 to 18} */
    public int qtyDecimals() {
        return qtyDecimals;
    }

    /** {@return the description of the instrument, which may be empty} */
    public String description() {
        return description;
    }

    /** {@return the kind of the instrument} */
    public InstrumentKind kind() {
        return kind;
    }

    /** {@return the step of its prices, in units of the price's decimals} */
    public long tickSize() {
        return tickSize;
    }

    /** {@return the step of its quantities, in units of the quantity's decimals} */
    public long lotSize() {
        return lotSize;
    }

    /** {@return the least quantity of an order} */
    public long minQty() {
        return minQty;
    }

    /** {@return the greatest quantity of an order} */
    public long maxQty() {
        return maxQty;
    }

    /** {@return the indicative auction price; {@link Long#MIN_VALUE} outside a call, or if nothing would trade} */
    public long indicativePrice() {
        return indicativePrice;
    }

    /** {@return the quantity that would trade at the indicative price} */
    public long indicativeVolume() {
        return indicativeVolume;
    }

    /** {@return buys minus sells at the indicative price or better} */
    public long indicativeSurplus() {
        return indicativeSurplus;
    }

    /** {@return the highest level of the bids, null where there is none; see {@link ReplicaLevel#next}} */
    public ReplicaLevel bestBid() {
        return bids.best();
    }

    /** {@return the lowest level of the asks, null where there is none; see {@link ReplicaLevel#next}} */
    public ReplicaLevel bestAsk() {
        return asks.best();
    }

    /**
     * The level of a price.
     *
     * @param side  of the book
     * @param price in units of the price's decimals
     * @return the level, null where no order rests there
     */
    public ReplicaLevel level(Side side, long price) {
        return (side == Side.BUY ? bids : asks).at(price);
    }

    /**
     * {@return the displayed quantity ahead of an entry at its price, capped at 63 bits; or {@link #NOT_IN_BOOK}} It works in the public
     * feed too, allocates nothing, and takes time in proportion to the orders ahead.
     *
     * @param side    of the order
     * @param price   of the order
     * @param entryId from the order's newest report
     */
    public long quantityAhead(Side side, long price, long entryId) {
        ReplicaLevel level = level(side, price);
        return level == null ? NOT_IN_BOOK : level.quantityAhead(entryId, true);
    }

    /**
     * {@return the same for the order of a report}
     *
     * @param report the order's newest
     */
    public long quantityAhead(ExecutionReportDecoder report) {
        return quantityAhead(report.side(), report.price(), EntryIds.of(report));
    }

    /** {@return its trading phase, {@link TradingPhase#CLOSED} before the first change} */
    public TradingPhase phase() {
        return phase;
    }

    /** {@return the price of its last trade, {@link Long#MIN_VALUE} before the first} */
    public long lastPrice() {
        return lastPrice;
    }

    /** {@return what the exchange will do next by itself, and when; null where it will do nothing} */
    public NextPhase nextPhase() {
        return nextPhase;
    }

    /** {@return the widths of its collar and bands, {@link PriceProtection.Settings#NONE} where nothing is set} */
    public PriceProtection.Settings protection() {
        return protection.settings();
    }

    /** {@return the price around which collar and dynamic band lie, or {@link Long#MIN_VALUE}} */
    public long referencePrice() {
        return protection.reference();
    }

    /** {@return the price around which the static band lies, or {@link Long#MIN_VALUE}} */
    public long staticReferencePrice() {
        return protection.staticReference();
    }

    /** {@return the lowest price that may trade now; {@link Long#MIN_VALUE} without a band or a reference price} */
    public long lowerBand() {
        return protection.band(false);
    }

    /** {@return the highest price that may trade now; {@link Long#MIN_VALUE} without a band or a reference price} */
    public long upperBand() {
        return protection.band(true);
    }

    /** {@return the lowest limit of a sell; {@link Long#MIN_VALUE} without a collar or a reference price} */
    public long lowerCollar() {
        return protection.collar(false);
    }

    /** {@return the highest limit of a buy; {@link Long#MIN_VALUE} without a collar or a reference price} */
    public long upperCollar() {
        return protection.collar(true);
    }

    /** {@return the number of its trades} Here and in the two sums, a busted trade does not count. */
    public long trades() {
        return trades;
    }

    /** {@return the sum of the quantities traded, in units of the quantity's decimals} */
    public BigInteger tradedQty() {
        return tradedQty.toBigInteger();
    }

    /** {@return the sum of price by quantity over its trades, in units of the decimals of both together} */
    public BigInteger tradedNotional() {
        return tradedNotional.toBigInteger();
    }

    /** {@return a new list of its last 256 trades, the oldest first; only a {@link MarketFeed} keeps them} */
    public List<LastTrade> lastTrades() {
        return recent.all();
    }

    /**
     * The statistics of the present day. Only a {@link MarketFeed} keeps them. One that began with a saved feed or a view knows
     * that day only if the last 256 trades covered it; the public feed has no such limit.
     *
     * @param timeNs as {@link MarketFeed#timeNs} has it
     * @return those of the UTC day of that time
     */
    public DayStatistics dayStatistics(long timeNs) {
        return day().statistics(timeNs, phase == TradingPhase.CLOSED);
    }

    /** {@return a number that rises whenever a level changes} */
    public long changes() {
        return changes;
    }

    /** {@return the levels of the bids, from the highest price down} */
    public Iterable<ReplicaLevel> bidsFromBest() {
        return bids.fromBest();
    }

    /** {@return the levels of the asks, from the lowest price up} */
    public Iterable<ReplicaLevel> asksFromBest() {
        return asks.fromBest();
    }

    /** {@return the live orders outside the book, such as sleeping stops and parked pegs, by order id} */
    public List<ReplicaOrder> waitingOrders() {
        List<ReplicaOrder> orders = new ArrayList<>(waiting.values());
        orders.sort(Comparator.comparingLong(ReplicaOrder::orderId));
        return orders;
    }

    private ReplicaSide side(ReplicaOrder order) {
        return order.isBuy() ? bids : asks;
    }
}
