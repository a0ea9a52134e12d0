package org.tallystick.engine.market;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.BookSide;
import org.tallystick.engine.book.Divisor;
import org.tallystick.engine.book.Levels;
import org.tallystick.engine.book.OrderBook;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.index.IdSet;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.request.InstrumentDefinition;
import org.tallystick.engine.risk.Amounts;

/** An instrument: its definition, its trading state, and its book. */
public final class Instrument {
    /** No price: a market order's limit, the last price before the first trade, an auction that would trade nothing. */
    public static final long NO_PRICE = Orders.NO_PRICE;

    public static final int MAX_DECIMALS = 18;

    private final int id;
    private InstrumentDefinition definition;
    private Divisor tick;
    private Divisor lot;
    private long mostTicks;
    private long leastLots;
    private long mostLots;

    private TradingPhase phase = TradingPhase.CLOSED;
    private long lastPrice = NO_PRICE;
    private long currentPrice = NO_PRICE;
    private boolean isCurrentTraded = true;
    private GivenPrice given = GivenPrice.NONE;
    private final OrderBook book;

    // The prices between which the trades of the present aggressor count, and whether its last trade lay beyond them.
    private long lowestCounted = Long.MIN_VALUE;
    private long highestCounted = Long.MAX_VALUE;
    private boolean isLastClamped;

    // What an uncross would do, as last published, and whether the book has changed since.
    private long indicativePrice = NO_PRICE;
    private long indicativeVolume;
    private long indicativeSurplus;
    private boolean auctionChanged;
    private boolean expiring;

    private final Amounts amounts;

    /** Null unless an operator has set collar, bands or a reference price. */
    private PriceProtection protection;

    /** Null unless its trades move money. */
    private ClearedInstrument cleared;

    /** Null until it has had a calendar, or an auction that ends by itself. */
    private Schedule schedule;

    /** Hears every trade price; null until it has had an alert. */
    private LongConsumer watcher;

    /** Null until it has had an order with terms. */
    private SpecialOrders special;

    /** The sides of its book, then those of its trigger book: the order of snapshots. */
    private final List<BookSide> sides = new ArrayList<>();

    /** Ids of the instruments that this transaction has to settle. */
    private final IdSet unsettled;

    /** An operator's last reference price, and the id of the next trade at that time. Earlier trades no longer count. */
    public record GivenPrice(long price, long nextTradeId) {
        public static final GivenPrice NONE = new GivenPrice(NO_PRICE, 0);
    }

    Instrument(InstrumentDefinition definition, OrderBook book, IdSet unsettled) {
        this.unsettled = unsettled;
        sides.add(book.bids());
        sides.add(book.asks());
        this.book = book;
        id = definition.id();
        amounts = new Amounts(definition.priceDecimals(), definition.qtyDecimals());
        define(definition);
    }

    /** The id and the decimals stay. */
    void define(InstrumentDefinition terms) {
        definition = terms;
        tick = new Divisor(terms.tickSize());
        lot = new Divisor(terms.lotSize());
        mostTicks = Long.MAX_VALUE / definition.tickSize();
        leastLots = definition.minQty() / definition.lotSize();
        mostLots = definition.maxQty() / definition.lotSize();
    }

    public InstrumentDefinition definition() {
        return definition;
    }

    public int id() {
        return id;
    }

    public String symbol() {
        return definition.symbol();
    }

    /** Whether the kind of instrument may have a price of this sign. */
    boolean allowsSignOf(long price) {
        return price > 0 || definition.kind() == InstrumentKind.SPREAD;
    }

    /** Whether a price is a multiple of the tick. */
    boolean isOnTick(long price) {
        return tick.divides(Math.abs(price));
    }

    /** Whether a quantity above 0 is a multiple of the lot. */
    boolean isOnLot(long quantity) {
        return lot.divides(quantity);
    }

    public TradingPhase phase() {
        return phase;
    }

    /** Of the last trade, even a busted one. It decides nothing. */
    public long lastPrice() {
        return lastPrice;
    }

    /** The last trade price, unless a bust or an operator has replaced it since. */
    public long currentPrice() {
        return currentPrice;
    }

    void currentPrice(long price, boolean isTraded) {
        currentPrice = price;
        isCurrentTraded = isTraded;
    }

    /** The current price if it is that of a trade, otherwise {@link #NO_PRICE}. */
    public long triggerPrice() {
        return isCurrentTraded ? currentPrice : NO_PRICE;
    }

    public GivenPrice given() {
        return given;
    }

    void given(GivenPrice price) {
        given = price;
    }

    /** The current price may be from before a new tick size. */
    long currentPriceOnTick() {
        return definition.nearestPrice(currentPrice);
    }

    OrderBook book() {
        return book;
    }

    /** Enters a phase; nothing is published yet of a call that begins. */
    void phase(TradingPhase phase) {
        boolean inCall = isCall();
        this.phase = phase;
        if (cleared != null) {
            cleared.onPhase(phase == TradingPhase.CONTINUOUS);
        }
        if (isCall() && !inCall) {
            indicative(NO_PRICE, 0, 0);
        }
    }

    /** Leaves continuous trading within the execution of an aggressor. */
    void interrupt(TradingPhase next) {
        phase(next);
        touched();
        if (special != null) {
            special.isInterrupted = true;
        }
    }

    /** Whether orders rest without matching in the present phase. */
    boolean isCall() {
        return CallPhases.include(phase);
    }

    public void watch(LongConsumer tradePrices) {
        watcher = tradePrices;
    }

    /** Why it cannot trade at this price, or {@code NONE}. */
    public RejectReason checkPrice(long price) {
        return OrderRules.checkLimit(price, this);
    }

    /** Null unless its trades move money. */
    public ClearedInstrument cleared() {
        return cleared;
    }

    void cleared(ClearedInstrument clearing) {
        cleared = clearing;
        clearing.quotedBy(book, (isBuy, visitor) -> PegPrices.forEachParked(this, isBuy, visitor), this::isCall);
    }

    public boolean isDerivative() {
        return cleared != null && cleared.isDerivative();
    }

    /** The orders that one transaction may have to work through: those in its book, and of a derivative all. */
    int boundedOrders() {
        return book.orderCount() + (special != null && isDerivative() ? special.waiting.orderCount() : 0);
    }

    Amounts amounts() {
        return amounts;
    }

    /** Null where it has none. For reading only. */
    public PriceProtection protection() {
        return protection;
    }

    /** Its protection, which begins around the current price if it has none. */
    public PriceProtection openProtection() {
        if (protection == null) {
            protection = new PriceProtection(definition.tickSize());
            protection.references(currentPriceOnTick(), currentPriceOnTick());
        }
        return protection;
    }

    void unprotect() {
        protection = null;
    }

    public PriceProtection.Settings settings() {
        return protection == null ? PriceProtection.Settings.NONE : protection.settings();
    }

    boolean hasVolatilityAuctions() {
        return settings().auctionSeconds() != PriceProtection.ABSENT_INT;
    }

    /** Null where it never had one. For reading only. */
    public Schedule schedule() {
        return schedule;
    }

    void schedule(Schedule restored) {
        schedule = restored;
    }

    Schedule openSchedule() {
        if (schedule == null) {
            schedule = new Schedule();
        }
        return schedule;
    }

    /** Null where it follows none. */
    public TradingCalendar calendar() {
        return schedule == null ? null : schedule.calendar;
    }

    void traded(long price, boolean isAuction) {
        lastPrice = price;
        currentPrice(price, true);
        if (protection != null || watcher != null || special != null) {
            tell(price, isAuction);
        }
    }

    /** Lets the trades of an aggressor count as if they were no better for it than the edge of a band. */
    void clampTrades(boolean isBuy, long edge) {
        lowestCounted = isBuy ? edge : Long.MIN_VALUE;
        highestCounted = isBuy ? Long.MAX_VALUE : edge;
    }

    /** Ends {@link #clampTrades}, and returns whether the last trade has counted at the edge. */
    boolean unclampTrades() {
        boolean wasClamped = isLastClamped;
        lowestCounted = Long.MIN_VALUE;
        highestCounted = Long.MAX_VALUE;
        isLastClamped = false;
        return wasClamped;
    }

    private void tell(long tradePrice, boolean isAuction) {
        long price = Math.max(lowestCounted, Math.min(tradePrice, highestCounted));
        currentPrice = price;
        isLastClamped = price != tradePrice;
        if (protection != null && isAuction) {
            protection.auctioned(price);
        } else if (protection != null) {
            protection.traded(price);
        }
        if (watcher != null) {
            watcher.accept(tradePrice);
        }
        if (special != null) {
            special.high = Math.max(special.high, price);
            special.low = Math.min(special.low, price);
        }
    }

    void restoreLastPrice(long price) {
        lastPrice = price;
        currentPrice(price, true);
    }

    /** Notes that its orders or its phase have changed, for the next indicative and for pegs and stops. */
    void touched() {
        auctionChanged = true;
        if (special != null) {
            unsettled.add(id());
        }
    }

    public boolean auctionChanged() {
        return auctionChanged;
    }

    /** Keeps an indicative result and answers whether it is another than before. */
    boolean indicative(long price, long volume, long surplus) {
        auctionChanged = false;
        boolean changed = price != indicativePrice || volume != indicativeVolume || surplus != indicativeSurplus;
        indicativePrice = price;
        indicativeVolume = volume;
        indicativeSurplus = surplus;
        return changed;
    }

    void restoreIndicative(long price, long volume, long surplus, boolean changedSince) {
        indicative(price, volume, surplus);
        auctionChanged = changedSince;
    }

    public long indicativePrice() {
        return indicativePrice;
    }

    public long indicativeVolume() {
        return indicativeVolume;
    }

    public long indicativeSurplus() {
        return indicativeSurplus;
    }

    boolean isExpiring() {
        return expiring;
    }

    void expiring(boolean expiring) {
        this.expiring = expiring;
    }

    SpecialOrders special() {
        return special;
    }

    void special(SpecialOrders special) {
        this.special = special;
        sides.addAll(special.waiting.sides());
    }

    List<BookSide> sides() {
        return sides;
    }

    /** Whether orders that are due wait for the timer to expire them; nothing trades meanwhile. */
    public boolean hasDueOrders() {
        return special != null && special.hasDueOrders;
    }

    /** Whether elected orders wait for the timer to run them. */
    public boolean hasCascade() {
        return special != null && special.hasCascade;
    }

    /** The uncross that timer events continue, or null. */
    public Uncrosses.Unfinished unfinishedUncross() {
        return special == null ? null : special.uncross;
    }

    /** Level of the market orders of one side that wait for the uncross, or {@link Levels#NONE}. */
    int marketOrders(boolean buy) {
        return special == null ? Levels.NONE : special.waiting.queue(Standing.IN_AUCTION, buy);
    }

    long ticks(long price) {
        return price / definition.tickSize();
    }

    /** The price of so many ticks and an offset, or {@link #NO_PRICE} where the instrument has no such price. */
    long priceAt(long ticks, long offset) {
        long sum = ticks + offset;
        long price = sum * definition.tickSize();
        boolean fits = ((ticks ^ sum) & (offset ^ sum)) >= 0
                && Math.multiplyHigh(sum, definition.tickSize()) == price >> Long.SIZE - 1;
        return fits && allowsSignOf(price) ? price : NO_PRICE;
    }

    /** The highest price that it can have, or the lowest. */
    long furthestPrice(boolean highest) {
        long most = mostTicks * definition.tickSize();
        if (highest) {
            return most;
        }
        return allowsSignOf(-most) ? -most : definition.tickSize();
    }

    /** Whether orders match now, and this is a positive price on the tick. */
    boolean tradesAt(long price) {
        long ticks = tick.exactQuotient(price);
        return phase == TradingPhase.CONTINUOUS && ticks > 0 && ticks <= mostTicks && !hasDueOrders();
    }

    /** Reads what an ordinary request needs of it. */
    long prefetch() {
        return tick.exactQuotient(mostTicks) + lot.exactQuotient(mostLots) + (special == null ? 0 : 1);
    }

    boolean isOrderQuantity(long quantity) {
        long lots = lot.exactQuotient(quantity);
        return lots >= leastLots && lots <= mostLots;
    }

    public int peggedOrders() {
        return special == null ? 0 : special.pegs.size();
    }

    public int trailingStops() {
        return special == null ? 0 : special.trailingStops.size();
    }

    /** The greater of the two counts that {@code maxAuctionOrders} bounds. */
    public long auctionOrders() {
        return Math.max(
                isCall() || isDerivative() ? boundedOrders() : 0, special == null ? 0 : special.auctionOrders.size());
    }
}
