package org.tallystick.engine.market;

import org.tallystick.codecs.types.CancelReason;
import org.tallystick.engine.request.MassCancel;

/** A mass cancel: the orders of an account, oldest first. */
final class MassCancelWork extends LongWork {
    private final MassCancel request;
    private final MarketEvents events;

    MassCancelWork(LiveOrders live, Cancellations cancellations, MarketEvents events, MassCancel request) {
        super(live, cancellations, WorkState.Kind.MASS_CANCEL, request);
        this.request = request;
        this.events = events;
    }

    @Override
    int first() {
        return withinReach(live.accounts().first(request.accountId));
    }

    @Override
    int after(int order) {
        return withinReach(live.accounts().next(order));
    }

    @Override
    boolean reaches(int order) {
        return (request.instrumentId == MassCancel.ALL_INSTRUMENTS
                        || request.instrumentId == orders.instrumentId(order))
                && (request.side == null || request.side == orders.side(order));
    }

    @Override
    void end(int order) {
        cancellations.withdraw(order, CancelReason.MASS_CANCEL);
    }

    @Override
    void finish() {
        events.massCancelCompleted(request, affected);
    }
}
