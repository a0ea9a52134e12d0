package org.tallystick.engine.reference;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.tallystick.codecs.types.CancelReason;

/** The orders that an uncross in parts needs, and the changes that wait for its last trade: section 23 of the matching rules. */
final class ReferenceWaits {
    private static final class Change {
        /** Null without a cancel. */
        CancelReason reason;

        long reduced;
        boolean follows;
    }

    private final ReferenceMarket market;

    /** In the sequence in which the orders first had to wait. */
    private final Map<ReferenceOrder, Change> changes = new LinkedHashMap<>();

    ReferenceWaits(ReferenceMarket market) {
        this.market = market;
    }

    boolean isNeeded(ReferenceOrder order) {
        ReferenceInstrument book = market.instrumentOf(order);
        Long price = book.uncross == null ? null : book.uncross.price();
        if (!market.isFirm() || price == null || !book.tradesAt(price)) {
            return false;
        }
        return canTrade(order)
                || market.noteIf(
                        Stream.of(market.links.partnerOf(order), market.links.entryOf(order))
                                .anyMatch(other -> other != null && canTrade(other)),
                        RareCase.NEEDED_FOR_LINK);
    }

    private boolean canTrade(ReferenceOrder order) {
        ReferenceInstrument book = market.instrumentOf(order);
        return book.inAuction(order.isBuy()).contains(order) && order.accepts(book.uncross.price());
    }

    private Change changeOf(ReferenceOrder order) {
        return changes.computeIfAbsent(order, any -> new Change());
    }

    /** Returns whether the cancel has to wait. */
    boolean defersCancel(ReferenceOrder order, CancelReason reason, RareCase cause) {
        boolean waits = market.noteIf(isNeeded(order), cause);
        if (waits && changeOf(order).reason == null) {
            changeOf(order).reason = reason;
        }
        return waits;
    }

    /** Returns whether the reduce has to wait. */
    boolean defersReduce(ReferenceOrder order, long quantity) {
        boolean waits = market.noteIf(isNeeded(order), RareCase.REDUCE_WAITS);
        if (waits) {
            changeOf(order).reduced += Math.min(quantity, Long.MAX_VALUE - changeOf(order).reduced);
        }
        return waits;
    }

    /** Returns whether a reduce-only order has to wait before it follows its position. */
    boolean defersFollowing(ReferenceOrder order) {
        boolean waits = market.noteIf(isNeeded(order), RareCase.FOLLOWING_WAITS);
        if (waits) {
            changeOf(order).follows = true;
        }
        return waits;
    }

    /** The live orders of an instrument for which a change waits. */
    List<ReferenceOrder> in(ReferenceInstrument book) {
        changes.keySet().removeIf(order -> order.open == 0);
        return ReferenceInstrument.those(changes.keySet(), order -> order.request.instrumentId() == book.id);
    }

    void apply(ReferenceOrder order) {
        Change change = changes.remove(order);
        if (change.follows) {
            market.reduceOnly.noteAccountOf(order);
        }
        if (change.reason == CancelReason.MMP_TRIGGERED) {
            market.makers.cancel(order);
        } else if (change.reason != null) {
            market.cancel(order, change.reason);
        } else if (change.reduced >= order.open) {
            market.cancel(order, CancelReason.REDUCED_TO_ZERO);
        } else if (change.reduced > 0) {
            market.reduce(order, change.reduced);
        }
    }
}
