package org.tallystick.gateway.fix.message;

import org.tallystick.client.ExchangeSession;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.RejectReason;
import quickfix.FieldMap;
import quickfix.Message;
import quickfix.field.Account;
import quickfix.field.OrderID;

/** How a cancel, replace or status request names its order. */
public final class NamedOrder {
    public final Message request;
    public final Tradable security;
    public final int accountId;

    /** The client's id of the order, or {@link FixFields#NONE}. */
    public final String text;

    /** The OrderID(37) of the request; not positive without one. */
    public final long orderId;

    /** The session's last report of an order with this id, account and instrument; null if it keeps none. */
    public final ExchangeReport known;

    /** Throws a {@link RefusedRequestException} for a bad symbol, account or id. */
    NamedOrder(Message request, int clOrdIdTag, ListedReference reference, RecentOrders recent, int participantId) {
        this.request = request;
        ExchangeReport last = recent.find(request, clOrdIdTag);
        ExecutionReportDecoder order = last == null ? null : last.execution();
        security = securityOf(request, last, reference);
        accountId = order == null || request.isSetField(Account.FIELD)
                ? reference.accountId(participantId, FixFields.get(request, Account.FIELD))
                : order.accountId();
        text = FixValues.id(request, clOrdIdTag);
        orderId = FixFields.number(request, OrderID.FIELD);
        boolean isSame = order != null
                && order.orderId() != FixValues.ABSENT
                && order.accountId() == accountId
                && order.instrumentId() == security.id();
        known = isSame ? last : null;
    }

    /** After a rename, a client still knows its live order by the symbol of the last report. */
    private static Tradable securityOf(FieldMap request, ExchangeReport last, ListedReference reference) {
        Tradable reported =
                last == null || last.labels() == null ? null : last.labels().security();
        boolean isMeant = reported != null
                && last.execution().leavesQty() > 0
                && reported.tickSize() > 0
                && reported.symbol().equals(FixFields.get(request, FixFields.SYMBOL));
        if (!isMeant) {
            return reference.security(request);
        }
        // The order may have outlived the tick of its last report.
        Tradable listed = reference.security(reported.id());
        return listed.id() == 0 ? reported : listed;
    }

    /** The text id of an order; empty if it has only a number. */
    public static String textOf(ExecutionReportDecoder order) {
        return order.terms() == null ? "" : order.terms().clOrdText();
    }

    /** Whether the request names an order by OrderID(37), which needs NONE or the order's number in place of a text id. */
    public boolean namesByOrderId(ExecutionReportDecoder order) {
        return order.orderId() == orderId
                && (FixFields.NONE.equals(text) || RecentOrders.clOrdIdOf(order).equals(text));
    }

    /** Whether an earlier order or replace of the session has the Side(54) of the request. */
    public boolean hasSideOf(FieldMap earlier) {
        return FixFields.get(request, FixFields.SIDE, "").equals(FixFields.get(earlier, FixFields.SIDE));
    }

    /** Whether Side(54) and OrderID(37), as far as the request states them, are those of an order. */
    public boolean describes(ExecutionReportDecoder order) {
        return contradictedTag(order) == 0;
    }

    /** Throws a {@link RefusedRequestException} unless the request {@linkplain #describes describes} the order. */
    void requireDescribes(ExecutionReportDecoder order) {
        int tag = contradictedTag(order);
        if (tag != 0) {
            throw new RefusedRequestException(
                    RejectReason.FIELD_NOT_ALLOWED, "the named order has another value in tag " + tag);
        }
    }

    private int contradictedTag(ExecutionReportDecoder order) {
        if (orderId > 0 && orderId != order.orderId()) {
            return OrderID.FIELD;
        }
        boolean isUndisclosed = FixFields.get(request, FixFields.SIDE, " ").charAt(0) == FixRejects.UNDISCLOSED;
        return isUndisclosed || FixValues.side(request) == order.side() ? 0 : FixFields.SIDE;
    }

    /**
     * Begins the command about an order, which is null if it is not known. With {@code isExclusive}, the command cannot
     * reach a newer order that has taken the text id.
     */
    ChangeBuilder begin(ExchangeSession session, ExecutionReportDecoder order, boolean isExclusive) {
        ChangeBuilder change = session.change(security.id()).account(accountId);
        if (orderId > 0 && FixFields.NONE.equals(text)) {
            return change.orderId(orderId);
        }
        // The side of a quote has no text id, and its reports show its number instead.
        boolean needsNumber = order != null && (isExclusive || hasOnlyNumber(order));
        return change.id(needsNumber ? order.clOrdId() : FixValues.ABSENT).text(text);
    }

    private static boolean hasOnlyNumber(ExecutionReportDecoder order) {
        return order.terms() == null || order.terms().clOrdText(0) == 0;
    }
}
