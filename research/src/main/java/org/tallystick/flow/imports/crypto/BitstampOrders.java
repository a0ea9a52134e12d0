package org.tallystick.flow.imports.crypto;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.imports.ImportedMarket;
import org.tallystick.flow.imports.Outcome;
import org.tallystick.flow.imports.crypto.VenueRecord.Kind;

/**
 * Finds the executions in Bitstamp's changes of orders, which name no trades. An order that loses volume at its price was
 * filled. Two fills on opposite sides, close in time and of the same volume, are one trade, and the newer order is its
 * aggressor. Bitstamp publishes an aggressor before its fills, so each change waits a while before it is mapped.
 */
final class BitstampOrders implements CryptoImporter.Mapper {
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int MAX_WAITING = 20_000;
    private static final long PAIR_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_UNPAIRED = 64;
    /** The volume of a fill of an order whose entry was not recorded. */
    private static final long UNKNOWN = -1;

    private final ImportedMarket market;
    private final Long2ObjectHashMap<Order> orders = new Long2ObjectHashMap<>();
    private final Deque<Change> waiting = new ArrayDeque<>();
    private final Deque<Change> unpaired = new ArrayDeque<>();

    /** An order as its newest change left it. */
    private static final class Order {
        final long id;
        final int instrument;
        final Side side;
        long qty = UNKNOWN;
        boolean isDeleted;
        /** Its changes that wait, and how many of these are fills as an aggressor. */
        int changes;

        int takes;
        /** Whether it was published, but is still trading as an aggressor. */
        boolean isHeld;

        Order(long id, int instrument, Side side) {
            this.id = id;
            this.instrument = instrument;
            this.side = side;
        }
    }

    private static final class Change {
        Order order;
        Kind kind;
        long timeNs;
        long price;
        long qty;
        /** 0 if it is no fill. */
        long filled;
        /** Of an aggressor's fill: that of the resting order. */
        Change resting;
        /** Null until it is mapped. */
        Outcome outcome;
    }

    BitstampOrders(ImportedMarket market) {
        this.market = market;
    }

    @Override
    public void take(VenueRecord record, int instrument, long price, long qty) {
        while (!waiting.isEmpty()
                && (waiting.size() >= MAX_WAITING || record.timeNs - waiting.peek().timeNs > WAIT_NS)) {
            map(waiting.remove());
        }
        Order order = orders.get(record.id);
        if (order != null && (order.isDeleted || record.kind == Kind.NEW || order.instrument != instrument)) {
            // Changes that are published within a moment can overtake each other.
            market.counts.message(record.kind.letter(), Outcome.OLD);
            return;
        }
        if (order == null) {
            order = new Order(record.id, instrument, record.side);
            orders.put(record.id, order);
        }
        Change change = new Change();
        change.order = order;
        change.kind = record.kind;
        change.timeNs = record.timeNs;
        change.price = price;
        change.qty = qty;
        change.filled = filled(order, change);
        order.qty = qty;
        order.isDeleted = record.kind == Kind.DELETED;
        order.changes++;
        waiting.add(change);
        if (change.filled != 0) {
            pair(change);
        }
    }

    /** A deleted order that has volume left was cancelled. One with a new price and the same volume was only moved. */
    private static long filled(Order order, Change change) {
        if (change.kind == Kind.NEW || change.kind == Kind.DELETED && change.qty > 0) {
            return 0;
        }
        return order.qty == UNKNOWN ? UNKNOWN : Math.max(0, order.qty - change.qty);
    }

    /** The oldest fill of the same volume, else the newest one where a volume is unknown. */
    private void pair(Change fill) {
        while (!unpaired.isEmpty()
                && (unpaired.size() >= MAX_UNPAIRED || fill.timeNs - unpaired.peek().timeNs > PAIR_NS)) {
            unpaired.remove();
        }
        Change partner = null;
        for (Change other : unpaired) {
            boolean isOpposite = other.outcome == null
                    && other.order.instrument == fill.order.instrument
                    && other.order.side != fill.order.side;
            if (isOpposite && other.filled == fill.filled) {
                partner = other;
                break;
            }
            if (isOpposite && (other.filled == UNKNOWN || fill.filled == UNKNOWN)) {
                partner = other;
            }
        }
        if (partner == null) {
            unpaired.add(fill);
            return;
        }
        unpaired.remove(partner);
        Change aggressor = partner.order.id > fill.order.id ? partner : fill;
        aggressor.resting = partner.order.id > fill.order.id ? fill : partner;
        aggressor.resting.filled = Math.max(fill.filled, partner.filled);
        aggressor.order.takes++;
    }

    private void map(Change change) {
        Order order = change.order;
        market.at(change.timeNs);
        order.changes--;
        if (change.resting != null) {
            order.takes--;
            if (change.resting.outcome == null && !change.resting.order.isHeld) {
                change.resting.outcome = execute(change.resting);
            }
            change.outcome = Outcome.AGGRESSOR;
        } else if (change.outcome == null && change.filled != 0) {
            change.outcome = order.isHeld ? Outcome.AGGRESSOR : execute(change);
        }
        Outcome outcome = settle(change);
        change.outcome = change.outcome == null ? outcome : change.outcome;
        market.counts.message(change.kind.letter(), change.outcome);
        if (order.isDeleted && order.changes == 0) {
            orders.remove(order.id);
        }
    }

    /** An order from before the recording enters the book with its first fill, if the aggressor states the volume. */
    private Outcome execute(Change fill) {
        Order order = fill.order;
        long open = market.book(order.instrument).qty(order.id);
        if (fill.filled == UNKNOWN) {
            return market.executeUnknown();
        }
        if (open == 0 && fill.qty + fill.filled > 0) {
            rest(fill, fill.qty + fill.filled);
        } else if (fill.price != market.book(order.instrument).price(order.id)) {
            // Less volume at another price is the trader's own change.
            return Outcome.MAPPED;
        }
        return market.execute(order.instrument, order.id, fill.price, fill.filled);
    }

    /** Gives the order the price and volume that the change states. */
    private Outcome settle(Change change) {
        Order order = change.order;
        boolean isInBook = market.book(order.instrument).qty(order.id) > 0;
        if (change.kind == Kind.DELETED || change.qty == 0) {
            return isInBook
                    ? market.cancel(order.instrument, order.id)
                    : order.isHeld ? Outcome.NO_EFFECT : Outcome.UNKNOWN_ORDER;
        }
        order.isHeld = order.takes > 0 && !isInBook
                || order.changes > 0 && market.book(order.instrument).crosses(order.side, change.price);
        if (order.isHeld) {
            market.cancel(order.instrument, order.id);
            return Outcome.AGGRESSOR;
        }
        return rest(change, change.qty);
    }

    private Outcome rest(Change change, long qty) {
        Order order = change.order;
        if (change.price == 0) {
            return Outcome.NO_PRICE;
        }
        market.cancelCrossed(order.instrument, order.side, change.price);
        return market.modify(order.instrument, order.id, order.side, change.price, qty);
    }

    @Override
    public void finish() {
        while (!waiting.isEmpty()) {
            map(waiting.remove());
        }
        market.counts.remarks.add("the file names no trades: executions are inferred from the volume that orders lose");
    }
}
