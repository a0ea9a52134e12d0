package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.util.ArrayDeque;
import java.util.List;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TimeInForce;

/** Long work of the reference, oldest first, so many orders in a step. */
final class ReferenceWorks {
    private final ReferenceMarket market;
    private final ArrayDeque<ReferenceWork> works = new ArrayDeque<>();

    ReferenceWorks(ReferenceMarket market) {
        this.market = market;
    }

    void massCancel(Request.MassCancel request, RejectReason denied) {
        try {
            refuseIf(denied != RejectReason.NONE, denied);
            if (request.instrumentId() != null) {
                ReferenceChecks.instrument(market, request.instrumentId());
            }
            refuseIf(isMassCancelPending(request.accountId()), RejectReason.WORK_PENDING);
            begin(ReferenceWork.massCancel(
                    request, those(market.live.values(), order -> order.request.accountId() == request.accountId())));
        } catch (ReferenceChecks.FailedCheck failed) {
            market.events.add(new Event.MassCancelRejected(request, failed.reason));
        }
    }

    void forget(ReferenceInstrument delisted) {
        works.removeIf(work -> delisted.equals(work.closed));
    }

    boolean isDisconnecting(int sessionId) {
        return works.stream().anyMatch(work -> work.sessionId == sessionId);
    }

    boolean isMassCancelPending(int accountId) {
        return works.stream().anyMatch(work -> work.request != null && work.request.accountId() == accountId);
    }

    /** Work begins at once where no other is pending. */
    void begin(ReferenceWork work) {
        works.add(work);
        if (works.size() == 1) {
            step(market.stepBudget());
        }
    }

    /** A session's client stayed away: work that is pending for it takes over the orders that are new. */
    void disconnect(int sessionId) {
        List<ReferenceOrder> orders = those(market.live.values(), order -> order.request.sessionId() == sessionId);
        for (ReferenceWork work : works) {
            if (work.sessionId == sessionId) {
                work.waiting.removeIf(order -> order.open == 0);
                long from = work.waiting.isEmpty() ? 0 : work.waiting.peek().id;
                work.waiting.clear();
                work.waiting.addAll(those(orders, order -> order.id >= from));
                return;
            }
        }
        begin(ReferenceWork.disconnect(sessionId, orders));
    }

    /** A timer event: mass cancels by conditions come first. */
    void onTimer() {
        step(market.stepBudget() - market.massCancels.step(!works.isEmpty()));
    }

    /** Visits so many orders, those of the oldest work first. */
    private void step(long budget) {
        long left = budget;
        while (left > 0 && !works.isEmpty()) {
            ReferenceWork work = works.peek();
            work.waiting.removeIf(order -> order.open == 0);
            while (left > 0 && !work.waiting.isEmpty()) {
                visit(work, work.waiting.remove());
                left--;
                work.waiting.removeIf(order -> order.open == 0);
            }
            if (work.waiting.isEmpty()) {
                works.remove();
                if (work.closed != null) {
                    work.closed.expiring = false;
                } else if (work.request != null) {
                    market.events.add(new Event.MassCancelled(work.request, work.affected));
                }
            }
        }
    }

    private void visit(ReferenceWork work, ReferenceOrder order) {
        if (work.closed != null) {
            if (order.request.timeInForce() == TimeInForce.DAY || order.request.isIocOrFok()) {
                market.expire(order);
            }
        } else if (work.request == null) {
            Long entry = order.terms.get(StatedTerm.BRACKET_ORDER_ID);
            if (!order.request.isDark()
                    && (entry == null || !market.live.get(entry).request.isDark())) {
                market.cancel(order, CancelReason.DISCONNECT);
            }
        } else if ((work.request.instrumentId() == null || work.request.instrumentId() == order.request.instrumentId())
                && (work.request.side() == null || work.request.side() == order.request.side())) {
            market.cancel(order, CancelReason.MASS_CANCEL);
            work.affected++;
        }
    }
}
