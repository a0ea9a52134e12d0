package org.tallystick.gateway.fix.message;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.RequestEchoDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.RejectReason;
import quickfix.FieldMap;
import quickfix.Message;
import quickfix.field.MsgType;

/**
 * The last report of each order, and the requests of mass cancels, among the reports that a session still keeps. It
 * holds the last report of the session's own live orders for longer, so that a cancel or replace needs no lookup.
 */
public final class RecentOrders {
    private static final int MOST_HELD = 65_536;
    private static final int HELD_REPORT_BYTES = 800;

    public final BustedFills busts = new BustedFills();
    public final QuoteIds quotes = new QuoteIds();

    private final Map<String, ExchangeReport> byClOrdId = new HashMap<>();
    private final Long2ObjectHashMap<ExchangeReport> byOrderId = new Long2ObjectHashMap<>();

    /** By the MsgSeqNum(34) of the request. A long mass cancel ends without an echo of its ClOrdID(11). */
    private final NavigableMap<Long, String> massCancels = new TreeMap<>();

    /** Orders, cancels and replaces in flight, which the session's window limits. */
    private final Deque<Sent> unanswered = new ArrayDeque<>();

    private int sessionId;
    private int held;
    private long mostHeld;
    private long lastEventSeq;

    /** The order of a report up to this event may have ended in a report that was lost. */
    private long lossEventSeq;

    private record Sent(long clientSeq, String clOrdId, Message request) {}

    /** An order without a text id goes by its number. */
    static String clOrdIdOf(ExecutionReportDecoder order) {
        String text = NamedOrder.textOf(order);
        return text.isEmpty() ? Long.toString(order.clOrdId()) : text;
    }

    /** The ClOrdID(11) of the request that has ended the order of this report; null for other reports. */
    static String cancelIdOf(ExchangeReport report) {
        return report.isRequestedEnd() && report.echo() != null ? report.echo().requestText() : null;
    }

    public void add(ExchangeReport report) {
        ExecutionReportDecoder order = report.execution();
        lastEventSeq = Math.max(lastEventSeq, report.eventSeq());
        if (order != null && order.execType() == ExecType.REJECTED) {
            // A duplicate must not hide the order that has the id.
            byClOrdId.putIfAbsent(clOrdIdOf(order), report);
        } else if (order != null && (order.execType() != ExecType.ORDER_STATUS || find(order.orderId()) != null)) {
            // A status alone may be of another session's order, whose end this session would never learn of.
            ExchangeReport namesake = byClOrdId.put(clOrdIdOf(order), report);
            ExchangeReport previous = byOrderId.put(order.orderId(), report);
            if (previous != null && previous.isHeld) {
                previous.isHeld = false;
                held--;
                if (!previous.equals(namesake)) {
                    byClOrdId.remove(clOrdIdOf(previous.execution()), previous);
                }
            }
            if (cancelIdOf(report) != null) {
                // FIX names an order by the last ClOrdID(11) that was accepted for it. It must not hide another order.
                byClOrdId.putIfAbsent(cancelIdOf(report), report);
            }
        }
        if (report.bust() != null && report.orderState() == null) {
            report.orderState(find(report.orderId()));
        }
        if (busts.isEnabled() && report.templateId() == OrderCancelRejectDecoder.TEMPLATE_ID && report.echo() != null) {
            ExchangeReport ended = ended(report.as(new OrderCancelRejectDecoder()));
            report.orderState(ended == null ? find(report.echo().orderId()) : ended);
        }
        onResponse(report);
        RequestEchoDecoder echo = report.echo();
        if (echo != null && echo.requestKind() == MsgType.ORDER_MASS_CANCEL_REQUEST.charAt(0)) {
            addMassCancel(echo.requestNumber(), echo.requestText());
        }
    }

    /** Keeps a request until its response. Returns the result of sending it. */
    public long onSent(Message request, long clientSeq) {
        if (clientSeq > 0) {
            unanswered.add(new Sent(clientSeq, FixFields.get(request, FixFields.CL_ORD_ID), request));
        }
        return clientSeq;
    }

    /** The last request with this ClOrdID(11) that has no response yet, or null. */
    public Message unanswered(String clOrdId) {
        for (Iterator<Sent> all = unanswered.descendingIterator(); all.hasNext(); ) {
            Sent sent = all.next();
            if (clOrdId.equals(sent.clOrdId)) {
                return sent.request;
            }
        }
        return null;
    }

    int unansweredCount() {
        return unanswered.size();
    }

    /** Drops the requests up to the one that caused this report. The report of an accepted order has no echo. */
    private void onResponse(ExchangeReport report) {
        long clientSeq = report.header().clientSeq();
        while (!unanswered.isEmpty() && unanswered.peek().clientSeq <= clientSeq) {
            Sent sent = unanswered.remove();
            boolean isRejected = report.templateId() == BusinessMessageRejectDecoder.TEMPLATE_ID;
            if (sent.clientSeq == clientSeq && isRejected && report.echo() != null) {
                report.rejectedRequest = sent.request;
            }
        }
    }

    void addMassCancel(long requestNumber, String clOrdId) {
        massCancels.put(requestNumber, clOrdId);
        if (massCancels.size() > 2 * MessageLimits.MAX_PENDING_MASS_CANCELS) {
            massCancels.pollFirstEntry();
        }
    }

    /** The session no longer keeps this report. */
    public void remove(ExchangeReport report) {
        ExecutionReportDecoder order = report.execution();
        if (order == null) {
            return;
        }
        boolean isLast = report.equals(byOrderId.get(order.orderId()));
        if (isLast && order.leavesQty() > 0 && mayHold(report)) {
            held += report.isHeld ? 0 : 1;
            report.isHeld = true;
            return;
        }
        byClOrdId.remove(clOrdIdOf(order), report);
        byClOrdId.remove(cancelIdOf(report), report);
        if (isLast) {
            byOrderId.remove(order.orderId());
        }
    }

    /** The side of a quote ends without a report. */
    private boolean mayHold(ExchangeReport report) {
        return held < mostHeld
                && report.eventSeq() > lossEventSeq
                && report.isOrderOf(sessionId)
                && !report.execution().flags().quote();
    }

    /** Holds the last reports of a session's live orders, in so much memory at most. */
    public void holdLiveOrders(int ownSessionId, long mostBytes) {
        sessionId = ownSessionId;
        mostHeld = Math.min(MOST_HELD, mostBytes / HELD_REPORT_BYTES);
        if (held > 2 * mostHeld) {
            releaseAll();
        }
    }

    public void onReportsLost() {
        lossEventSeq = lastEventSeq;
        releaseAll();
        busts.onReportsLost();
    }

    private void releaseAll() {
        byClOrdId.values().removeIf(report -> report.isHeld);
        for (ExchangeReport report : List.copyOf(byOrderId.values())) {
            if (report.isHeld) {
                report.isHeld = false;
                byOrderId.remove(report.orderId());
            }
        }
        held = 0;
    }

    /** The last report that has this ClOrdID(11); null where none is kept. */
    public ExchangeReport find(String clOrdId) {
        return byClOrdId.get(clOrdId);
    }

    /** The same by the exchange's id. */
    public ExchangeReport find(long orderId) {
        return byOrderId.get(orderId);
    }

    /** The same for the order that a request names in this tag, or by its OrderID(37). */
    public ExchangeReport find(FieldMap request, int clOrdIdTag) {
        long orderId = OrderCommands.orderId(request, clOrdIdTag);
        ExchangeReport named = orderId > 0 ? find(orderId) : find(FixFields.get(request, clOrdIdTag));
        // A replace may have given the order another id since.
        ExchangeReport last = named == null ? null : find(named.execution().orderId());
        return last == null ? named : last;
    }

    /** The last report of the order that a rejected request has named, if that order has ended. */
    ExchangeReport ended(OrderCancelRejectDecoder reject) {
        if (reject.reason() != RejectReason.UNKNOWN_ORDER) {
            return null;
        }
        ExchangeReport last = reject.origClOrdText().isEmpty() ? find(reject.orderId()) : find(reject.origClOrdText());
        if (last != null && last.execution().leavesQty() > 0) {
            // A replace has given it another id since.
            last = find(last.execution().orderId());
        }
        return last != null
                        && last.execution().leavesQty() == 0
                        && last.execution().accountId() == reject.accountId()
                ? last
                : null;
    }

    /** The newer of a listed order's report and the last one that the session got. */
    public ExchangeReport newest(ExchangeReport listed) {
        ExchangeReport known = find(listed.execution().orderId());
        return known != null && known.header().logPosition() > listed.header().logPosition() ? known : listed;
    }

    String massCancel(long requestNumber) {
        return massCancels.get(requestNumber);
    }
}
