package org.tallystick.gateway.fix.message;

import java.util.regex.Pattern;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrdStatus;
import org.tallystick.codecs.types.RejectReason;
import quickfix.FieldMap;
import quickfix.Message;
import quickfix.field.Account;
import quickfix.field.AvgPx;
import quickfix.field.BusinessRejectReason;
import quickfix.field.BusinessRejectRefID;
import quickfix.field.CumQty;
import quickfix.field.CxlRejReason;
import quickfix.field.CxlRejResponseTo;
import quickfix.field.ExecID;
import quickfix.field.LeavesQty;
import quickfix.field.ListID;
import quickfix.field.MDReqID;
import quickfix.field.MDReqRejReason;
import quickfix.field.MassCancelRejectReason;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MassCancelResponse;
import quickfix.field.MassStatusReqID;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.OrdRejReason;
import quickfix.field.OrderID;
import quickfix.field.OrigClOrdID;
import quickfix.field.PosReqID;
import quickfix.field.QuoteID;
import quickfix.field.QuoteRejectReason;
import quickfix.field.QuoteStatus;
import quickfix.field.RefMsgType;
import quickfix.field.RefSeqNum;
import quickfix.field.SecurityReqID;
import quickfix.field.SecurityStatusReqID;
import quickfix.field.Text;
import quickfix.field.TransactTime;

/** The responses to rejected requests, and the codes that FIX 4.4 has for the exchange's reasons. */
public final class FixRejects {
    /** Side(54) where it is not known. */
    static final char UNDISCLOSED = '7';

    private static final int OTHER = 99;
    private static final int MAX_TEXT_LENGTH = 300;

    /** Released gateways send these names without a sentence, so clients may compare or parse the whole text. */
    private static final Pattern BARE_NAMES = Pattern.compile(
            "UNKNOWN_(CONNECTION|SESSION|PARTICIPANT|ACCOUNT|INSTRUMENT)|.*_(NOT_POSITIVE|MINIMUM|MAXIMUM)");

    private FixRejects() {}

    /** OrdRejReason(103). */
    public static int ofOrder(RejectReason reason) {
        return switch (reason) {
            case BLOCKED, FROZEN, MONEY_HELD, NOT_AUTHORIZED, MISSING_ROLE, STALE_PRICE, MMP_FROZEN -> 0;
            case UNKNOWN_INSTRUMENT -> 1;
            case NOT_ALLOWED_IN_PHASE, EXPIRED, SITE_CLOSED, SITE_RETIRED -> 2;
            case LIMIT_EXCEEDED, INSUFFICIENT_FUNDS, PRICE_COLLAR, BOUND_REACHED -> 3;
            case EXPIRY_IN_PAST -> 4;
            case UNKNOWN_ORDER -> 5;
            case DUPLICATE_CL_ORD_ID -> 6;
            case UNSUPPORTED, UNSUPPORTED_RULES, FIELD_NOT_ALLOWED, CANNOT_REST, ICEBERG_CANNOT_REST -> 11;
            case QUANTITY_NOT_POSITIVE, QUANTITY_OFF_LOT, QUANTITY_BELOW_MINIMUM, QUANTITY_ABOVE_MAXIMUM -> 13;
            case UNKNOWN_ACCOUNT, NOT_OWNER -> 15;
            default -> OTHER;
        };
    }

    /** CxlRejReason(102). */
    public static int ofChange(RejectReason reason) {
        return switch (reason) {
            case UNKNOWN_ORDER -> 1;
            case BLOCKED,
                    FROZEN,
                    MONEY_HELD,
                    NOT_AUTHORIZED,
                    MISSING_ROLE,
                    NOT_ALLOWED_IN_PHASE,
                    LIMIT_EXCEEDED,
                    INSUFFICIENT_FUNDS,
                    PRICE_COLLAR,
                    SITE_CLOSED,
                    SITE_RETIRED,
                    STALE_PRICE,
                    MMP_FROZEN -> 2;
            case DUPLICATE_CL_ORD_ID -> 6;
            default -> OTHER;
        };
    }

    /** QuoteRejectReason(300). */
    public static int ofQuote(RejectReason reason) {
        return switch (reason) {
            case UNKNOWN_INSTRUMENT -> 1;
            case NOT_ALLOWED_IN_PHASE, EXPIRED, SITE_CLOSED, SITE_RETIRED -> 2;
            case LIMIT_EXCEEDED, INSUFFICIENT_FUNDS, BOUND_REACHED -> 3;
            case QUOTE_CROSSED -> 7;
            case PRICE_MISSING, PRICE_NOT_POSITIVE, PRICE_OFF_TICK, PRICE_COLLAR -> 8;
            case BLOCKED, FROZEN, MONEY_HELD, NOT_AUTHORIZED, MISSING_ROLE, MMP_FROZEN -> 9;
            default -> OTHER;
        };
    }

    /** QuoteEntryRejectReason(368). The stock dictionary of QuickFIX/J lacks 99, so 3, "exceeds limit", stands for it. */
    static int ofQuoteEntry(RejectReason reason) {
        if (reason == RejectReason.DUPLICATE_ID || reason == RejectReason.DUPLICATE_CL_ORD_ID) {
            return 6;
        }
        return ofQuote(reason) == OTHER ? 3 : ofQuote(reason);
    }

    /** BusinessRejectReason(380). */
    public static int ofMessage(RejectReason reason) {
        return switch (reason) {
            case UNKNOWN_ORDER, UNKNOWN_ACCOUNT, UNKNOWN_MMP -> 1;
            case UNKNOWN_INSTRUMENT -> 2;
            case UNKNOWN_TEMPLATE -> 3;
            case HISTORY_LOST, WORK_PENDING, SITE_CLOSED, SITE_RETIRED -> 4;
            case MISSING_FIELD -> 5;
            case NOT_AUTHORIZED, MISSING_ROLE -> 6;
            default -> 0;
        };
    }

    /** A reason's name, and what the schema says of it. */
    static String text(Enum<?> reason) {
        String meaning =
                WireSchema.orderEntry().meaningOf(reason.getDeclaringClass().getSimpleName(), reason.name());
        return meaning.isEmpty() || BARE_NAMES.matcher(reason.name()).matches()
                ? reason.name()
                : reason.name() + ": " + meaning;
    }

    /**
     * The gateway's own response.
     *
     * @param execId for a rejected order; no other report has it
     */
    public static FixBody of(
            Message request, RefusedRequestException refusal, RecentOrders recent, String execId, long nowMs) {

        String text = refusal.getMessage()
                .substring(0, Math.min(MAX_TEXT_LENGTH, refusal.getMessage().length()));
        FixBody body = ResponseLevel.of(request)
                .echo(of(request, refusal.reason(), text, refusal.order, recent, execId, nowMs));
        return refusal.quoteGroups == null ? body : body.add(refusal.quoteGroups);
    }

    private static FixBody of(
            Message request,
            RejectReason reason,
            String text,
            ExchangeReport order,
            RecentOrders recent,
            String execId,
            long nowMs) {
        String type = FixFields.typeOf(request);
        String id = echo(request, idTagOf(type));
        return switch (type) {
            case MsgType.ORDER_SINGLE ->
                order(ExecType.REJECTED, execId, id, reason, nowMs)
                        .add(Account.FIELD, echo(request, Account.FIELD))
                        .add(FixFields.SYMBOL, echo(request, FixFields.SYMBOL))
                        .add(FixFields.SIDE, echo(request, FixFields.SIDE))
                        .add(FixFields.ORDER_QTY, echo(request, FixFields.ORDER_QTY))
                        .add(Text.FIELD, text);
            case MsgType.ORDER_CANCEL_REQUEST, MsgType.ORDER_CANCEL_REPLACE_REQUEST -> {
                String named = FixFields.get(request, OrigClOrdID.FIELD);
                ExchangeReport known = order == null ? recent.find(request, OrigClOrdID.FIELD) : order;
                yield change(
                                type,
                                id,
                                FixFields.echo(named),
                                known == null
                                        ? FixValues.ABSENT
                                        : known.execution().orderId(),
                                known == null
                                        ? OrdStatus.REJECTED
                                        : recent.busts
                                                .progress(known, BustedFills.NOW)
                                                .status())
                        .add(CxlRejReason.FIELD, ofChange(reason))
                        .add(Text.FIELD, text);
            }
            case MsgType.ORDER_MASS_CANCEL_REQUEST ->
                massCancel(id, FixFields.get(request, MassCancelRequestType.FIELD), reason, text);
            case MsgType.MARKET_DATA_REQUEST ->
                marketData(id, reason == RejectReason.UNKNOWN_INSTRUMENT ? "0" : null, text);
            default -> of(type, FixFields.number(request.getHeader(), MsgSeqNum.FIELD), id, reason, text);
        };
    }

    /**
     * The response of a closed or retired site, whose report has only the request's type and id.
     * The rest is unknown if another connection has sent it.
     */
    static FixBody ofSite(ExchangeReport report, RejectReason reason, RecentOrders recent, String execId) {
        String type = report.cause();
        String id = report.echo().requestText();
        if (report.rejectedRequest != null) {
            return of(report.rejectedRequest, reason, text(reason), null, recent, execId, report.timeMs());
        }
        return switch (type) {
            case MsgType.ORDER_SINGLE ->
                order(ExecType.REJECTED, execId, id, reason, report.timeMs())
                        .add(FixFields.SYMBOL, FixFields.NO_SYMBOL)
                        .add(FixFields.SIDE, UNDISCLOSED)
                        .add(Text.FIELD, text(reason));
            case MsgType.ORDER_CANCEL_REQUEST, MsgType.ORDER_CANCEL_REPLACE_REQUEST ->
                change(type, id, FixFields.NONE, FixValues.ABSENT, OrdStatus.REJECTED)
                        .add(CxlRejReason.FIELD, ofChange(reason))
                        .add(Text.FIELD, text(reason));
            default -> of(type, report.echo().requestNumber(), id, reason, text(reason));
        };
    }

    private static String echo(FieldMap request, int tag) {
        return FixFields.echo(FixFields.get(request, tag));
    }

    private static int idTagOf(String type) {
        return switch (type) {
            case MsgType.ORDER_LIST -> ListID.FIELD;
            case MsgType.MASS_QUOTE, MsgType.QUOTE_CANCEL -> QuoteID.FIELD;
            case MsgType.ORDER_MASS_STATUS_REQUEST -> MassStatusReqID.FIELD;
            case MsgType.MARKET_DATA_REQUEST -> MDReqID.FIELD;
            case MsgType.SECURITY_LIST_REQUEST -> SecurityReqID.FIELD;
            case MsgType.SECURITY_STATUS_REQUEST -> SecurityStatusReqID.FIELD;
            case MsgType.REQUEST_FOR_POSITIONS -> PosReqID.FIELD;
            case MmpMessages.LIMITS, MmpMessages.GROUPING, MmpMessages.RESET -> MmpMessages.REQUEST_ID;
            default -> FixFields.CL_ORD_ID;
        };
    }

    /** The response where only a request's type, number and id are known. */
    static FixBody of(String type, long number, String id, RejectReason reason, String text) {
        return switch (type) {
            case MsgType.ORDER_MASS_CANCEL_REQUEST -> massCancel(id, "7", reason, text);
            case MsgType.MASS_QUOTE, MsgType.QUOTE_CANCEL, OrderCommands.CANCEL_OF_ALL_QUOTES ->
                new FixBody(MsgType.MASS_QUOTE_ACKNOWLEDGEMENT)
                        .add(QuoteID.FIELD, id)
                        .add(QuoteStatus.FIELD, QuoteStatus.REJECTED)
                        .add(QuoteRejectReason.FIELD, ofQuote(reason))
                        .add(Text.FIELD, text);
            default ->
                new FixBody(MsgType.BUSINESS_MESSAGE_REJECT)
                        .add(RefSeqNum.FIELD, number > 0 ? Long.toString(number) : null)
                        .add(RefMsgType.FIELD, type)
                        .add(BusinessRejectRefID.FIELD, id)
                        .add(BusinessRejectReason.FIELD, ofMessage(reason))
                        .add(Text.FIELD, text);
        };
    }

    /** An execution report about an order that does not exist, without instrument and side. */
    static FixBody order(ExecType execType, String execId, String clOrdId, RejectReason reason, long timeMs) {
        return new FixBody(MsgType.EXECUTION_REPORT)
                .add(OrderID.FIELD, FixFields.NONE)
                .add(FixFields.CL_ORD_ID, clOrdId)
                .add(ExecID.FIELD, execId)
                .add(FixFields.EXEC_TYPE, (char) execType.value())
                .add(FixFields.ORD_STATUS, (char) OrdStatus.REJECTED.value())
                .add(OrdRejReason.FIELD, ofOrder(reason))
                .add(LeavesQty.FIELD, 0)
                .add(CumQty.FIELD, 0)
                .add(AvgPx.FIELD, 0)
                .time(TransactTime.FIELD, timeMs);
    }

    /** An OrderCancelReject without its reason. */
    static FixBody change(String type, String clOrdId, String origClOrdId, long orderId, OrdStatus status) {
        return new FixBody(MsgType.ORDER_CANCEL_REJECT)
                .add(OrderID.FIELD, orderId == FixValues.ABSENT ? FixFields.NONE : Long.toString(orderId))
                .add(FixFields.CL_ORD_ID, clOrdId)
                .add(OrigClOrdID.FIELD, origClOrdId)
                .add(FixFields.ORD_STATUS, (char) status.value())
                .add(CxlRejResponseTo.FIELD, MsgType.ORDER_CANCEL_REQUEST.equals(type) ? '1' : '2');
    }

    private static FixBody massCancel(String id, String requestType, RejectReason reason, String text) {
        return new FixBody(MsgType.ORDER_MASS_CANCEL_REPORT)
                .add(FixFields.CL_ORD_ID, id)
                .add(OrderID.FIELD, FixFields.NONE)
                .add(MassCancelRequestType.FIELD, requestType)
                .add(MassCancelResponse.FIELD, 0)
                // The stock dictionary gives the tag one character, so its value 99 would be rejected.
                .add(
                        MassCancelRejectReason.FIELD,
                        reason == RejectReason.UNKNOWN_INSTRUMENT
                                ? "1"
                                : reason == RejectReason.UNSUPPORTED ? "0" : null)
                .add(Text.FIELD, text);
    }

    /** What a resend has in place of the response to a request for a list. */
    public static FixBody notResent(Message request) {
        String type = FixFields.typeOf(request);
        return of(
                type,
                0,
                echo(request, idTagOf(type)),
                RejectReason.HISTORY_LOST,
                "HISTORY_LOST: a list is not resent; ask again");
    }

    /** The response to a cancel of all quotes that finds none. */
    public static FixBody noQuotes(Message request) {
        return ResponseLevel.of(request)
                .echo(new FixBody(MsgType.MASS_QUOTE_ACKNOWLEDGEMENT)
                        .add(QuoteID.FIELD, echo(request, QuoteID.FIELD))
                        .add(QuoteStatus.FIELD, QuoteStatus.CANCELED_ALL));
    }

    /** A MarketDataRequestReject; its MDReqRejReason(281) may be null. */
    public static FixBody marketData(String id, String code, String text) {
        return new FixBody(MsgType.MARKET_DATA_REQUEST_REJECT)
                .add(MDReqID.FIELD, id)
                .add(MDReqRejReason.FIELD, code)
                .add(Text.FIELD, text);
    }
}
