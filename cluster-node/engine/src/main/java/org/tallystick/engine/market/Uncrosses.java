package org.tallystick.engine.market;

import java.util.BitSet;
import java.util.Queue;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.Orders;

/**
 * The uncrosses that exceeded the budget of their transaction, and the changes to orders that wait for them. An instrument takes
 * no orders while it has either.
 */
public final class Uncrosses {
    private final LiveOrders live;
    private final Orders orders;
    private final BitSet instrumentIds = new BitSet();

    /** By order id; looked up, and never walked through. */
    private final Long2ObjectHashMap<WaitingChange> waiting = new Long2ObjectHashMap<>();

    private boolean areFirm;
    private boolean haveOnePrice;
    private boolean hasAny;

    /**
     * What is left to do: the trades at the auction's price, then a change of phase.
     *
     * @param slices how many more icebergs may be refreshed
     * @param next   {@code NULL_VAL} where the phase stays
     * @param reason {@code NULL_VAL} where an operator has asked for it
     */
    public record Unfinished(long price, long slices, TradingPhase next, PhaseReason reason) {}

    /** All that waits to change one order; {@code WaitingChangeRecord} says what each value means. */
    public static final class WaitingChange {
        public final long orderId;
        public long reducedQty;
        public CancelReason cancelReason = CancelReason.NULL_VAL;
        public boolean followsPosition;

        private WaitingChange(long orderId) {
            this.orderId = orderId;
        }

        void cancel(CancelReason reason) {
            cancelReason = cancelReason == CancelReason.NULL_VAL ? reason : cancelReason;
        }

        void reduce(long quantity) {
            reducedQty = quantity > Long.MAX_VALUE - reducedQty ? Long.MAX_VALUE : reducedQty + quantity;
        }
    }

    Uncrosses(LiveOrders live) {
        this.live = live;
        orders = live.orders();
    }

    void follow(Rules rules) {
        areFirm = rules.has(Rules.Feature.FIRM_AUCTIONS);
        haveOnePrice = rules.has(Rules.Feature.SINGLE_PRICE_AUCTIONS);
    }

    /** Whether the rules have {@link Rules.Feature#SINGLE_PRICE_AUCTIONS}. */
    boolean haveOnePrice() {
        return haveOnePrice;
    }

    /** Whether the rules have {@link Rules.Feature#FIRM_AUCTIONS}. */
    public boolean areFirm() {
        return areFirm;
    }

    /** Whether any instrument has an unfinished uncross or waiting changes. */
    boolean hasAny() {
        return hasAny;
    }

    /** Leaves an uncross to the timer, also as a snapshot says. Null leaves only the waiting changes to the timer. */
    public void suspend(Instrument instrument, Unfinished uncross) {
        live.instruments().special(instrument).uncross = uncross;
        update(instrument);
        if (!instrument.hasDueOrders()) {
            live.expiries().postpone(instrument);
        }
    }

    /** Returns the instrument's unfinished uncross, which it no longer has, or null. Its waiting changes stay. */
    Unfinished remove(Instrument instrument) {
        Unfinished uncross = instrument.unfinishedUncross();
        if (uncross != null) {
            instrument.special().uncross = null;
        }
        update(instrument);
        return uncross;
    }

    private void update(Instrument instrument) {
        instrumentIds.set(instrument.id(), instrument.unfinishedUncross() != null || hasWaiting(instrument));
        hasAny = !instrumentIds.isEmpty();
    }

    /** The first instrument above an id that has an unfinished uncross or waiting changes, or null. */
    Instrument above(int instrumentId) {
        int id = instrumentIds.nextSetBit(instrumentId + 1);
        return id < 0 ? null : live.instruments().get(id);
    }

    /** Whether an order takes part in an auction at a price. False for {@link Orders#NONE} and {@link Instrument#NO_PRICE}. */
    boolean canTrade(int order, long price) {
        if (order == Orders.NONE || price == Instrument.NO_PRICE) {
            return false;
        }
        Standing standing = orders.terms().standing(order);
        return standing == Standing.IN_AUCTION
                || standing == Standing.ACTIVE
                        && (orders.isBuy(order) ? orders.price(order) >= price : orders.price(order) <= price);
    }

    /** The price at which an instrument's unfinished uncross has trades left to make, or {@link Instrument#NO_PRICE}. */
    long firmPrice(Instrument instrument) {
        Unfinished uncross = instrument.unfinishedUncross();
        return areFirm
                        && uncross != null
                        && canTrade(AuctionRanks.first(live, instrument, true), uncross.price())
                        && canTrade(AuctionRanks.first(live, instrument, false), uncross.price())
                ? uncross.price()
                : Instrument.NO_PRICE;
    }

    /** The change that waits for an order. The first call for an order adds an empty one to its instrument's queue. */
    WaitingChange waitingOf(int order) {
        WaitingChange change = waiting.get(orders.orderId(order));
        if (change == null) {
            Instrument instrument = live.instruments().of(order);
            change = new WaitingChange(orders.orderId(order));
            waiting.put(change.orderId, change);
            instrument.special().waitingChanges.add(change);
            update(instrument);
        }
        return change;
    }

    /** Whether a change waits for any live order of an instrument. Drops the oldest changes whose orders have ended. */
    boolean hasWaiting(Instrument instrument) {
        if (instrument.special() == null) {
            return false;
        }
        Queue<WaitingChange> queue = instrument.special().waitingChanges;
        while (!queue.isEmpty() && live.find(queue.peek().orderId) == Orders.NONE) {
            waiting.remove(queue.remove().orderId);
        }
        return !queue.isEmpty();
    }

    /** Removes the oldest change of an instrument that has any. */
    WaitingChange takeWaiting(Instrument instrument) {
        WaitingChange change = instrument.special().waitingChanges.remove();
        waiting.remove(change.orderId);
        update(instrument);
        return change;
    }
}
