package org.tallystick.client.trading;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.order.Listing;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.MassCancelRequestDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.OrderCancelRequestEncoder;
import org.tallystick.codecs.types.AlertStatus;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RefusalDecoder;
import org.tallystick.codecs.types.RejectReason;

/**
 * Requests in the order of their calls: held until the session takes them, then kept until they are answered. While the
 * session's window is full, cancels overtake the held requests, but never their own order.
 */
final class RequestQueue {
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    /** Mass cancels that are taken beyond {@code maxHeld}. */
    private static final int MASS_CANCEL_RESERVE = 16;

    private final ExchangeConnection connection;
    private final ExchangeSession session;
    private final Dialogs dialogs;
    private final WaitingAlerts alerts;
    private final Trader trader;
    private final int maxHeld;
    private final long maxAgeNs;
    private final Listing filler;
    private final ArrayDeque<PendingRequest> held = new ArrayDeque<>();
    private final Long2ObjectHashMap<PendingRequest> sent = new Long2ObjectHashMap<>();
    private final ArrayDeque<PendingRequest> pool = new ArrayDeque<>();

    /** An OrderChangeRequest names its order in the same place. */
    private final OrderCancelRequestEncoder naming = new OrderCancelRequestEncoder();

    /** Cancels, and copies of mass cancels, that leave before the held requests. */
    private final ArrayDeque<PendingRequest> urgent = new ArrayDeque<>();

    /** By the id of a held order: its cancel, which becomes urgent when the order leaves. */
    private final Long2ObjectHashMap<PendingRequest> cancelsOfHeld = new Long2ObjectHashMap<>();

    /** What the session answered to the last request that was offered in its turn. */
    private long lastResult;

    private long barrierSeq;
    private long barrierEventSeq;

    RequestQueue(
            Trader trader,
            ExchangeConnection connection,
            ExchangeSession session,
            Dialogs dialogs,
            WaitingAlerts alerts,
            int maxHeld) {
        this.trader = trader;
        this.connection = connection;
        this.session = session;
        this.dialogs = dialogs;
        this.alerts = alerts;
        this.maxHeld = maxHeld;
        maxAgeNs = session.config().maxAge().toNanos();
        filler = session.listing().begin(ListKind.NOTHING);
    }

    PendingRequest spare() {
        return pool.isEmpty() ? new PendingRequest() : pool.pop();
    }

    boolean isFull(boolean isForMassCancel) {
        return held.size() - (isForMassCancel ? MASS_CANCEL_RESERVE : 0) >= maxHeld;
    }

    boolean isHolding() {
        return !held.isEmpty() || !urgent.isEmpty();
    }

    /** Whether requests are held because too many are unanswered. */
    boolean isWindowFull() {
        return !urgent.isEmpty() || !held.isEmpty() && lastResult == ExchangeSession.WINDOW_FULL;
    }

    int size() {
        return held.size() + urgent.size() + cancelsOfHeld.size() + sent.size();
    }

    /** Asks for the number of the newest event; returns whether the session took the question. */
    boolean sendBarrier() {
        barrierEventSeq = -1;
        barrierSeq = filler.requestPage();
        return barrierSeq > 0;
    }

    /** Negative until the answer has come. */
    long barrierEventSeq() {
        return barrierEventSeq;
    }

    /** A later page stands in for an answer that is lost. */
    void onListEnd(ListEndDecoder end) {
        if (end.header().clientSeq() >= barrierSeq) {
            barrierEventSeq = end.eventSeq();
        }
    }

    /** Calls no listener. */
    void add(PendingRequest request, boolean maySend) {
        request.clientSeq = 0;
        if (maySend && isWindowFull() && overtake(request)) {
            return;
        }
        if (!maySend || isHolding() || !offerInTurn(request)) {
            request.heldSinceNs = System.nanoTime();
            held.addLast(request);
        }
    }

    /** Returns whether the request needs no place among the held ones. */
    private boolean overtake(PendingRequest request) {
        if (request.templateId == MassCancelRequestDecoder.TEMPLATE_ID) {
            // A copy ends the live orders now. The request keeps its place, to end the orders that are held before it.
            PendingRequest copy = spare().copyMassCancel(request, dialogs.newId());
            request.earlyCounts = new CompletableFuture<>();
            trader.cancelFutures.put(copy.id, request.earlyCounts);
            if (offer(copy) <= 0) {
                urgent.addLast(copy);
            }
        }
        if (request.change != ChangeKind.CANCEL || !nameOrder(request)) {
            return false;
        }
        OrderDialog order = dialogs.get(request.id);
        if (!order.isSent && !order.isPlaced()) {
            cancelsOfHeld.put(request.id, request);
        } else if (!urgent.isEmpty() || offer(request) <= 0) {
            urgent.addLast(request);
        }
        return true;
    }

    private void releaseCancelOf(long orderId) {
        PendingRequest cancel = cancelsOfHeld.isEmpty() ? null : cancelsOfHeld.remove(orderId);
        if (cancel != null) {
            urgent.addLast(cancel);
        }
    }

    /** Sends what is held, and drops what has lost its point. What listeners add meanwhile waits for the next call. */
    int flush(boolean maySend) {
        int count = size() - sent.size();
        if (count < 2) {
            return flush(count, maySend);
        }
        connection.beginBundle();
        try {
            return flush(count, maySend);
        } finally {
            connection.endBundle();
        }
    }

    private int flush(int count, boolean maySend) {
        for (int i = 0; i < count; i++) {
            ArrayDeque<PendingRequest> queue = urgent.isEmpty() ? held : urgent;
            PendingRequest request = queue.getFirst();
            if (request.isWithdrawn || request.orders > 0 && System.nanoTime() - request.heldSinceNs > maxAgeNs) {
                giveUp(queue.removeFirst());
            } else if (isForEndedOrder(request)) {
                answerChange(queue.removeFirst(), RejectReason.UNKNOWN_ORDER, null);
            } else if (maySend && offerInTurn(request)) {
                queue.removeFirst();
            } else {
                return i;
            }
        }
        return count;
    }

    /** Sends the held cancels ahead of all other requests, which must wait. Calls no listener. */
    void sendCancels() {
        held.removeIf(request -> request.earlyCounts == null && !isForEndedOrder(request) && overtake(request));
        while (!urgent.isEmpty() && !isForEndedOrder(urgent.getFirst()) && offer(urgent.getFirst()) > 0) {
            urgent.removeFirst();
        }
    }

    private boolean isForEndedOrder(PendingRequest request) {
        return request.change != null && isOver(dialogs.get(request.id));
    }

    /** Keeps every pending request but the cancels from being sent or resent. Calls no listener. */
    void withdraw() {
        held.forEach(request -> request.isWithdrawn = !request.isCancel());
        for (PendingRequest request : sent.values()) {
            if (!request.isCancel()) {
                session.giveUpAfter(request.clientSeq, Duration.ZERO);
            }
        }
    }

    private boolean offerInTurn(PendingRequest request) {
        lastResult = offer(request);
        return lastResult > 0;
    }

    /** Returns the session's result, or 0 for a change that must wait for its order's acknowledgement. */
    private long offer(PendingRequest request) {
        if (request.change != null && !nameOrder(request)) {
            return 0;
        }
        // After dropped orders the names are ahead of the session, and a restarted program would give them again.
        while (request.orders > 0 && session.nextClientSeq() < request.namingSeq) {
            long result = filler.requestPage();
            if (result < 0) {
                return result;
            }
        }
        long clientSeq = session.sendAgain(request.bytes, 0, request.length);
        if (clientSeq < 0) {
            return clientSeq;
        }
        request.clientSeq = clientSeq;
        sent.put(clientSeq, request);
        for (int i = 0; i < request.orders; i++) {
            dialogs.get(request.id + i).isSent = true;
            releaseCancelOf(request.id + i);
        }
        return clientSeq;
    }

    /** An id of the user's may belong to another order, so that change waits for the acknowledgement. */
    private boolean nameOrder(PendingRequest request) {
        OrderDialog order = dialogs.get(request.id);
        naming.wrap(request.bytes, BODY)
                .orderId(order.orderId)
                .origClOrdId(order.isPlaced() ? Dialog.ABSENT : order.clOrdId);
        return order.isPlaced() || order.hasUniqueName;
    }

    /** With {@code mayRecover}, a report of an unknown order gets a dialog. */
    void onReport(ExecutionReportDecoder report, boolean mayRecover) {
        PendingRequest request = sent.get(report.header().clientSeq());
        ExecType type = report.execType();
        OrderDialog order = dialogs.placedAs(report.orderId());
        if (request != null && request.orders > 0 && (type == ExecType.NEW || type == ExecType.REJECTED)) {
            order = acknowledge(request, report.clOrdId());
            request = null;
        }
        if (order == null && mayRecover && type != ExecType.REJECTED) {
            order = dialogs.recover(report);
        }
        if (order != null) {
            boolean isAnswer = request != null
                    && request.change != null
                    && request.id == order.id
                    && RequestOutcome.isAnswer(report);
            dialogs.apply(order, report);
            if (isAnswer && type == ExecType.ORDER_STATUS && request.change == ChangeKind.CANCEL) {
                awaitUncross(request, order);
            } else if (isAnswer) {
                answerChange(request, null, null);
            }
        }
    }

    /** A cancel that waits for an uncross in parts stays pending until its order is filled or cancelled. */
    private void awaitUncross(PendingRequest cancel, OrderDialog order) {
        CompletableFuture<Dialog> whenAnswered = cancel.whenAnswered;
        detach(cancel, null);
        release(cancel);
        order.isCancelPending = !order.isOver;
        if (whenAnswered != null) {
            order.ended(trader).whenComplete((ended, failure) -> {
                if (failure == null) {
                    whenAnswered.complete(ended);
                } else {
                    whenAnswered.completeExceptionally(failure);
                }
            });
        }
    }

    private OrderDialog acknowledge(PendingRequest request, long clOrdId) {
        OrderDialog found = null;
        boolean isComplete = true;
        for (int i = 0; i < request.orders; i++) {
            OrderDialog order = dialogs.get(request.id + i);
            if (isOver(order) || order.isPlaced()) {
                continue;
            }
            if (found == null && order.clOrdId == clOrdId) {
                found = order;
            } else {
                isComplete = false;
            }
        }
        if (isComplete) {
            release(request);
        }
        return found;
    }

    void onAlertReport(AlertReportDecoder report) {
        boolean isAnswer = report.status() == AlertStatus.SET || report.status() == AlertStatus.CANCELLED;
        PendingRequest request = isAnswer ? sent.get(report.header().clientSeq()) : null;
        alerts.onReport(report, request == null ? 0 : request.id);
        if (request != null) {
            release(request);
        }
    }

    PendingRequest sentAs(long clientSeq) {
        return sent.get(clientSeq);
    }

    /** What was asked of a side of a quote goes to the order that was kept in its place, unless that is being cancelled. */
    void redirectChanges(OrderDialog side, OrderDialog kept) {
        if (side.lastChange == null || kept.isCancelPending) {
            return;
        }
        for (PendingRequest request : held) {
            if (request.change != null && request.id == side.id) {
                request.id = kept.id;
                request.awaitedOrder = request.awaitedOrder == null ? null : kept.keep();
            }
        }
        kept.lastChange = side.lastChange;
        kept.isCancelPending = side.isCancelPending;
        side.lastChange = null;
    }

    /** The timer may complete a mass cancel, so its report is known by its id. */
    void onMassCancelReport(MassCancelReportDecoder report) {
        for (PendingRequest request : sent.values()) {
            if (request.id == report.massCancelId() && request.templateId == MassCancelRequestDecoder.TEMPLATE_ID) {
                CompletableFuture<CancelCounts> future = trader.cancelFutures.remove(request.id);
                CompletableFuture<CancelCounts> counts =
                        request.withEarlyCounts(new CancelCounts(report.cancelled(), report.tooLate()));
                release(request);
                if (future != null) {
                    counts.thenAccept(future::complete);
                }
                return;
            }
        }
    }

    void onAdminReport(AdminReportDecoder report) {
        PendingRequest request = sent.get(report.header().clientSeq());
        if (request == null || !trader.mmpFutures.containsKey(request.id)) {
            return;
        }
        if (report.reason() == RejectReason.NONE) {
            trader.mmpFutures.remove(request.id).complete(null);
        } else {
            String field = report.badField().isEmpty() ? "" : " for its " + report.badField();
            fail(request, request.name() + " was rejected" + field, report.reason());
        }
        release(request);
    }

    /** Ends a request without an order: for an alert, a protection, a mass cancel, or a quote without any side. */
    private void fail(PendingRequest request, String what, RejectReason reason) {
        long id = request.id;
        TradingException cause = new TradingException(what, reason);
        if (trader.cancelFutures.containsKey(id)) {
            trader.cancelFutures.remove(id).completeExceptionally(cause);
        } else if (trader.mmpFutures.containsKey(id)) {
            trader.mmpFutures.remove(id).completeExceptionally(cause);
        } else if (request.isForAlert()) {
            alerts.fail(id, cause);
        } else {
            trader.callbacks.tell(listener -> listener.onRequestFailed(id, cause));
        }
    }

    void onGivenUp(long clientSeq) {
        if (sent.containsKey(clientSeq)) {
            giveUp(sent.get(clientSeq));
        }
    }

    private void giveUp(PendingRequest request) {
        if (request.orders > 0) {
            endOrders(request, null);
        } else if (request.change != null) {
            answerChange(request, RejectReason.NONE, null);
        } else {
            fail(request, request.name() + TradingException.GIVEN_UP, null);
            release(request);
        }
    }

    /** The details are null unless it is a change that a limit, a block or a collar may have refused. */
    void onRefused(long clientSeq, RejectReason reason, RefusalDecoder details) {
        PendingRequest request = sent.get(clientSeq);
        if (request == null) {
            return;
        }
        if (request.orders > 0) {
            endOrders(request, reason);
        } else if (request.change != null) {
            answerChange(request, reason, details);
        } else {
            fail(request, request.name() + " was rejected", reason);
            release(request);
        }
    }

    /** Without a reason they are given up. */
    private void endOrders(PendingRequest request, RejectReason reason) {
        for (int i = 0; i < request.orders; i++) {
            // No listener of one leg shall cancel the next, which will never be placed either.
            dialogs.get(request.id + i).isOver = true;
            releaseCancelOf(request.id + i);
        }
        for (int i = 0; i < request.orders; i++) {
            if (reason == null) {
                dialogs.end(dialogs.get(request.id + i), Ending.GIVEN_UP);
            } else {
                dialogs.reject(dialogs.get(request.id + i), reason);
            }
        }
        release(request);
    }

    private void answerChange(PendingRequest request, RejectReason refusal, RefusalDecoder details) {
        boolean isDone =
                refusal == null || request.change == ChangeKind.CANCEL && refusal == RejectReason.UNKNOWN_ORDER;
        OrderDialog order = detach(request, isDone ? null : refusal);
        if (order != null && order.rejectReason == null) {
            order.takeRefusal(details);
        }
        if (order != null && refusal != null) {
            dialogs.refuseChange(order, request.change, refusal);
        }
        if (request.whenAnswered != null && isDone) {
            request.whenAnswered.complete(request.awaitedOrder);
        } else if (request.whenAnswered != null) {
            request.whenAnswered.completeExceptionally(
                    request.awaitedOrder.changeFailure(request.change.name(), refusal));
        }
        release(request);
    }

    private OrderDialog detach(PendingRequest change, RejectReason refusal) {
        OrderDialog order = dialogs.get(change.id);
        if (order != null && order.lastChange == change) {
            order.lastChange = null;
            order.lastRefusal = refusal;
            order.isCancelPending = false;
        }
        return order;
    }

    /** No answer will come to what was sent, unless it is a mass cancel that runs on. The dialogs have been put right before. */
    void abandonSent(String why, boolean withMassCancels) {
        for (PendingRequest request : new ArrayList<>(sent.values())) {
            if (withMassCancels || request.templateId != MassCancelRequestDecoder.TEMPLATE_ID) {
                abandon(request, why);
            }
        }
    }

    void abandonAll(String why) {
        abandonSent(why, true);
        urgent.addAll(cancelsOfHeld.values());
        cancelsOfHeld.clear();
        while (isHolding()) {
            abandon((urgent.isEmpty() ? held : urgent).removeFirst(), why);
        }
    }

    private void abandon(PendingRequest request, String why) {
        if (request.change != null) {
            detach(request, null);
        } else if (request.orders == 0) {
            fail(request, "no answer to " + request.name() + ": " + why, null);
        }
        OrderDialog order = request.awaitedOrder;
        if (order != null
                && request.change == ChangeKind.CANCEL
                && order.isEnded()
                && order.ending() != Ending.SESSION_ENDED) {
            request.whenAnswered.complete(order);
        } else if (order != null) {
            request.whenAnswered.completeExceptionally(
                    new TradingException("no answer to " + request.change + " of " + order + ": " + why));
        }
        release(request);
    }

    void release(PendingRequest request) {
        sent.remove(request.clientSeq);
        request.whenAnswered = null;
        request.awaitedOrder = null;
        request.earlyCounts = null;
        request.isWithdrawn = false;
        pool.push(request);
    }

    private static boolean isOver(OrderDialog order) {
        return order == null || order.isOver;
    }
}
