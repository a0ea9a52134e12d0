package org.tallystick.engine.market;

import org.agrona.collections.IntArrayList;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.index.OwnedOrders;
import org.tallystick.engine.risk.MakerProtection;
import org.tallystick.engine.risk.MakerProtections;

/** Cancels the orders of the market maker protections that an incoming order or an uncross has triggered. */
final class MakerCancels {
    private final LiveOrders live;
    private final Orders orders;
    private final MakerProtections makers;
    private final Cancellations cancellations;
    private final WorkBudget budget;
    private final MarketEvents events;

    /** A copy, because the end of one order may end another. */
    private final IntArrayList covered = new IntArrayList();

    MakerCancels(LiveOrders live, Cancellations cancellations, WorkBudget budget, MarketEvents events) {
        this.live = live;
        this.cancellations = cancellations;
        this.budget = budget;
        this.events = events;
        orders = live.orders();
        makers = live.makers();
    }

    /** No order may be matching. Whoever holds the handle of one must then check that it is live. */
    void run() {
        if (!makers.isEmpty()) {
            for (MakerProtection next = makers.nextTriggered(); next != null; next = makers.nextTriggered()) {
                cancel(next);
            }
        }
    }

    private void cancel(MakerProtection protection) {
        int accountId = protection.scope.accountId();
        long before = events.eventSeq();
        events.mmpTriggered(
                protection.scope,
                protection.reached,
                protection.bought,
                protection.sold,
                protection.freezeEnd(),
                protection.sessionId);
        protection.closeWindow();
        int visits = findCovered(protection);
        for (int i = covered.size() - 1; i >= 0; i--) {
            int order = covered.getInt(i);
            if (orders.isLive(order) && cancellations.postpone(order, CancelReason.MMP_TRIGGERED)) {
                // The order stays live, so the next trigger must find it, as it would after a restart.
                protection.searchedOrderId = 0;
            } else if (orders.isLive(order)) {
                cancel(order);
            }
        }
        budget.report(
                live.participantOfAccount(accountId),
                Math.max(visits, WorkBudget.units(events.eventSeq() - before, 0)));
    }

    /** Youngest first. It returns the number of orders that it has visited. */
    private int findCovered(MakerProtection protection) {
        int accountId = protection.scope.accountId();
        long searchedId = protection.searchedOrderId;
        int visits = 0;
        covered.clear();
        OwnedOrders.Owners lists = live.byId().protectedOrders();
        for (int order = lists.last(accountId);
                order != Orders.NONE && orders.orderId(order) > searchedId;
                order = lists.previous(order)) {
            protection.searchedOrderId = Math.max(protection.searchedOrderId, orders.orderId(order));
            visits++;
            if (makers.of(accountId).covers(protection, orders.instrumentId(order))) {
                covered.addInt(order);
            }
        }
        return visits;
    }

    /** A stop-loss stays. An entry must not go on trading without its legs. */
    void cancel(int order) {
        int entry = cancellations.links().entryOf(order);
        cancellations.links().withdrawKeepingStop(order, CancelReason.MMP_TRIGGERED);
        if (entry != Orders.NONE) {
            cancellations.withdraw(entry, CancelReason.OCO);
        }
    }
}
