package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.util.ArrayDeque;
import java.util.List;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RejectReason;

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

    /** An expiry visits orders where they stand, so it can miss one that has moved, or meet it again. */
    void moved(ReferenceOrder order) {
        for (ReferenceWork work : works) {
            if (market.instrumentOf(order).equals(work.closed)) {
                work.waiting.removeIf(each -> each.open == 0 || each.equals(order));
                ReferenceOrder next = work.waiting.peek();
                work.waiting.clear();
                work.closed.placed().stream()
                        .dropWhile(each -> work.isStarted && !each.equals(next))
                        .forEach(work.waiting::add);
            }
        }
    }

    boolean isDisconnecting(int sessionId) {
        return works.stream().anyMatch(work -> work.sessionId == sessionId);
    }

    boolean isMassCancelPending(int accountId) {
        return works.stream().anyMatch(work -> work.request != null && work.request.accountId() == accountId);
    }

    /** Work begins at once where no other is pending. */
    void begin(ReferenceWork work) {
        if (market.budget.applies() && work.closed == null) {
            int participantId = work.waiting.isEmpty() ? 0 : work.waiting.peek().participantId();
            market.budget.firstStep(participantId, limit -> takeFirstStep(work, limit));
            return;
        }
        works.add(work);
        if (works.size() == 1) {
            step(market.stepBudget());
        }
    }

    /** It waits for no other work. If that does not end it, it begins again when its turn comes. */
    private long takeFirstStep(ReferenceWork work, long limit) {
        List<ReferenceOrder> visited = work.waiting.stream().limit(limit).toList();
        for (ReferenceOrder order : visited) {
            if (order.open > 0) {
                visit(work, order);
            }
        }
        if (work.hasSkipped || visited.size() < work.waiting.size()) {
            work.beginAgain();
            works.add(work);
        } else {
            market.noteIf(!works.isEmpty(), RareCase.CANCELS_OVERTAKE);
            end(work);
        }
        return visited.size();
    }

    private void end(ReferenceWork work) {
        if (work.closed != null) {
            work.closed.expiring = false;
        } else if (work.request != null) {
            market.events.add(new Event.MassCancelled(work.request, work.affected));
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
                work.orders = orders;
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
        for (int jobs = works.size(); left > 0 && jobs > 0; jobs--) {
            ReferenceWork work = works.peek();
            work.isStarted = true;
            work.waiting.removeIf(order -> order.open == 0);
            while (left > 0 && !work.waiting.isEmpty()) {
                visit(work, work.waiting.remove());
                left--;
                work.waiting.removeIf(order -> order.open == 0);
            }
            if (work.hasSkipped) {
                work.beginAgain();
                works.add(works.remove());
            } else if (work.waiting.isEmpty()) {
                end(works.remove());
            }
        }
    }

    private boolean skips(ReferenceWork work, ReferenceOrder order, RareCase cause) {
        boolean isNeeded = market.noteIf(market.waits.isNeeded(order), cause);
        work.hasSkipped |= isNeeded;
        return isNeeded;
    }

    private void visit(ReferenceWork work, ReferenceOrder order) {
        if (work.closed != null) {
            if (order.endsWithTheDay()) {
                market.expire(order);
            }
        } else if (work.request == null) {
            ReferenceOrder entry = market.links.entryOf(order);
            market.noteIf(order.request.has(Request.New.KEEP_ON_DISCONNECT), RareCase.KEPT_ON_DISCONNECT);
            if (!order.outlivesDisconnect()
                    && !market.noteIf(entry != null && entry.outlivesDisconnect(), RareCase.KEPT_WITH_ENTRY)
                    && !skips(work, order, RareCase.DISCONNECT_SKIPS_ORDER)) {
                market.noteIf(
                        market.links.release(order, partner -> partner.request.has(Request.New.KEEP_ON_DISCONNECT)),
                        RareCase.KEPT_WITHOUT_PARTNER);
                market.cancel(order, CancelReason.DISCONNECT);
            }
        } else if ((work.request.instrumentId() == null || work.request.instrumentId() == order.request.instrumentId())
                && (work.request.side() == null || work.request.side() == order.request.side())
                && !skips(work, order, RareCase.MASS_CANCEL_SKIPS_ORDER)) {
            market.cancel(order, CancelReason.MASS_CANCEL);
            work.affected++;
        }
    }
}
