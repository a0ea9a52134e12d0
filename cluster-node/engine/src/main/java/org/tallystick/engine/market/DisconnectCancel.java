package org.tallystick.engine.market;

import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.engine.request.MassCancel;

/** The cancel of a session whose client stayed away: its orders but the dark ones, oldest first. */
final class DisconnectCancel extends LongWork {
    private final int sessionId;
    private final Int2ObjectHashMap<DisconnectCancel> pending;

    /** It is among the {@code pending}, by session, until it has finished. */
    DisconnectCancel(
            LiveOrders live, Cancellations cancellations, int sessionId, Int2ObjectHashMap<DisconnectCancel> pending) {
        super(live, cancellations, WorkState.Kind.DISCONNECT, MassCancel.absent());
        scope.sessionId = sessionId;
        this.sessionId = sessionId;
        this.pending = pending;
        pending.put(sessionId, this);
    }

    @Override
    int first() {
        return withinReach(live.sessions().first(sessionId));
    }

    @Override
    int after(int order) {
        return withinReach(live.sessions().next(order));
    }

    @Override
    boolean reaches(int order) {
        return !DarkOrders.outlivesDisconnect(live, order);
    }

    @Override
    void end(int order) {
        cancellations.withdraw(order, CancelReason.DISCONNECT);
    }

    @Override
    void finish() {
        pending.remove(sessionId);
    }
}
