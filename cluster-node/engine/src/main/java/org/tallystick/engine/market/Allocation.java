package org.tallystick.engine.market;

import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.Levels;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Sum128;

/**
 * Carries out an uncross at one price: funds its market orders, makes its trades, and then applies the changes that have waited.
 * {@link TrialAllocation} must foresee every order that drops out here.
 */
final class Allocation {
    private final LiveOrders live;
    private final Orders orders;
    private final OrderTerms terms;
    private final Executions executions;
    private final Cancellations cancellations;
    private final LinkedOrders links;
    private final OrderChanges changes;
    private final SelfTrades selfTrades;
    private final PreTradeChecks checks;
    private final PostTradeEffects effects;
    private final WorkBudget budget;
    private final MarketEvents events;
    private final Sum128 volume = new Sum128();

    // Of the present part.
    private long trades;
    private long slicesLeft;

    Allocation(
            LiveOrders live,
            Executions executions,
            Cancellations cancellations,
            OrderChanges changes,
            SelfTrades selfTrades,
            PreTradeChecks checks,
            PostTradeEffects effects,
            WorkBudget budget,
            MarketEvents events) {
        this.live = live;
        this.executions = executions;
        this.cancellations = cancellations;
        this.changes = changes;
        this.selfTrades = selfTrades;
        this.checks = checks;
        this.effects = effects;
        this.budget = budget;
        this.events = events;
        orders = live.orders();
        terms = orders.terms();
        links = cancellations.links();
    }

    /** Lets a market order count at the auction price from now on, or takes the order out of the auction. */
    void fund(Instrument instrument, MarketOrders.Entry entry, boolean canPay, long price) {
        if (entry.quantity == 0) {
            cancellations.withdraw(entry.order, CancelReason.NOT_REDUCING);
        } else if (!canPay) {
            executions.refuse(instrument, entry.order, entry.reason());
        } else if (!entry.isFunded) {
            requeue(instrument, entry.order, price, entry.quantity);
        }
    }

    /** Fixes the ranks of the market orders for an uncross at a price. There are none without a price, or under older rules. */
    void rank(Instrument instrument, MarketOrders marketOrders, long price) {
        if (instrument.special() == null) {
            return;
        }
        AuctionRanks ranks = instrument.special().ranks;
        ranks.clear();
        for (int side = 0; side < 2 && live.uncrosses().haveOnePrice(); side++) {
            for (MarketOrders.Entry entry : marketOrders.ranked(side == 0)) {
                if (entry.canPay(price)) {
                    ranks.add(side == 0, orders.orderId(entry.order), entry.worstPrice());
                }
            }
        }
    }

    /** Takes the auction price back from the market orders of an abandoned uncross. */
    void unfund(Instrument instrument, boolean isBuy) {
        Levels levels = instrument.book().levels();
        int level = instrument.marketOrders(isBuy);
        for (int left = level == Levels.NONE ? 0 : levels.count(level); left > 0; left--) {
            int order = levels.head(instrument.marketOrders(isBuy));
            if (orders.price(order) == Instrument.NO_PRICE) {
                return;
            }
            requeue(instrument, order, Instrument.NO_PRICE, orders.leavesQty(order));
        }
    }

    /** All market orders of a side go to the back in turn, so each keeps its rank. */
    private void requeue(Instrument instrument, int order, long price, long quantity) {
        long open = orders.leavesQty(order);
        live.leave(instrument, order);
        orders.reprice(order, price, quantity);
        executions.restate(instrument, order, Standing.IN_AUCTION, open, RestateReason.ACTIVATED);
        live.rest(instrument, order);
    }

    /**
     * Makes one part of an uncross, and reports the result. Returns false if the budget has stopped the part.
     *
     * @param price  {@link Instrument#NO_PRICE} only removes the orders that drop out
     * @param slices how many icebergs may be refreshed before they trade whole; under older rules, how many trades
     */
    boolean uncross(Instrument instrument, long price, long slices) {
        volume.clear();
        trades = 0;
        slicesLeft = slices;
        boolean isComplete = allocate(instrument, price) && applyWaiting(instrument);
        instrument.touched();
        if (isComplete || trades > 0) {
            events.auctionUncrossed(instrument, price, volume.saturated(), trades);
        }
        return isComplete;
    }

    /** What the next part gets of the {@code slices} of the last one. */
    long slicesLeft() {
        return live.uncrosses().areFirm() ? Math.max(0, slicesLeft) : 0;
    }

    private boolean allocate(Instrument instrument, long price) {
        int buy;
        int sell;
        while ((buy = AuctionRanks.first(live, instrument, true)) != Orders.NONE
                && (sell = AuctionRanks.first(live, instrument, false)) != Orders.NONE) {
            boolean canTrade =
                    live.uncrosses().canTrade(buy, price) && live.uncrosses().canTrade(sell, price);
            if (!canTrade && !(live.uncrosses().areFirm() && cross(buy, sell))) {
                break;
            }
            if (!budget.mayUncross()) {
                return false;
            }
            boolean dropsOut = links.keepApart(sell, buy) || !links.followPosition(buy) || !links.followPosition(sell);
            if (!dropsOut && !canTrade) {
                break;
            }
            budget.onUncrossed();
            if (!dropsOut) {
                trade(instrument, buy, sell, price);
            }
        }
        return true;
    }

    private boolean cross(int buy, int sell) {
        return terms.standing(buy) == Standing.IN_AUCTION || live.uncrosses().canTrade(sell, orders.price(buy));
    }

    private void trade(Instrument instrument, int buy, int sell, long price) {
        // Small slices of two large icebergs would make trades without a bound.
        long quantity = slicesLeft > 0
                ? Math.min(terms.displayedQty(buy), terms.displayedQty(sell))
                : Math.min(orders.leavesQty(buy), orders.leavesQty(sell));
        if (!canPay(instrument, buy, price, quantity) || !canPay(instrument, sell, price, quantity)) {
            return;
        }
        executions.fillResting(instrument, buy, quantity);
        executions.fillResting(instrument, sell, quantity);
        effects.trade(instrument, price, quantity, buy, sell, AggressorSide.NONE, selfTrades.haveOneOwner(buy, sell));
        int refreshed = executions.afterFill(instrument.book(), buy) + executions.afterFill(instrument.book(), sell);
        slicesLeft -= live.uncrosses().areFirm() ? refreshed : 1;
        volume.add(0, quantity);
        trades++;
    }

    /** Older rules check a market order before each fill. An order that cannot pay leaves the auction. */
    private boolean canPay(Instrument instrument, int order, long price, long quantity) {
        CancelReason refused = checks.auctionFill(order, instrument, price, quantity);
        if (refused != null) {
            executions.refuse(instrument, order, refused);
        }
        return refused == null;
    }

    /** Applies the cancels and reduces that have waited for an uncross. Returns false if the budget has stopped that. */
    boolean applyWaiting(Instrument instrument) {
        while (live.uncrosses().hasWaiting(instrument)) {
            if (!budget.mayUncross()) {
                return false;
            }
            Uncrosses.WaitingChange change = live.uncrosses().takeWaiting(instrument);
            apply(instrument, live.find(change.orderId), change);
        }
        return true;
    }

    private void apply(Instrument instrument, int order, Uncrosses.WaitingChange change) {
        if (change.followsPosition) {
            links.positionChanged(instrument.cleared(), orders.accountId(order));
            instrument.touched();
        }
        if (change.cancelReason == CancelReason.MMP_TRIGGERED) {
            executions.makerCancels().cancel(order);
        } else if (change.cancelReason != CancelReason.NULL_VAL) {
            cancellations.withdraw(order, change.cancelReason);
        } else if (change.reducedQty > 0) {
            changes.reduceOrEnd(order, change.reducedQty);
        }
    }
}
