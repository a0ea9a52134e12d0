package org.tallystick.gateway.fix.message;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MmpReportDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.entry.ReportNumberDecoder;
import org.tallystick.codecs.entry.RequestEchoDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.entry.TradedValueDecoder;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrdStatus;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import quickfix.Message;

/**
 * A copy of a report, from a session or from a drop copy.
 *
 * <p>A report of an event has a <em>position</em>: twice the event's number, plus one for the sell side of a trade.
 * Positions rise in every session and drop copy, and are the same in both.
 */
public final class ExchangeReport implements Outgoing {
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int SESSION_BITS = Long.numberOfTrailingZeros(OrderBuilder.givenId(1, 0));

    /** The memory that a report takes beside its bytes, with what a session keeps for it. */
    private static final int OVERHEAD_BYTES = 320;

    private final UnsafeBuffer bytes;
    private final int templateId;
    private final long number;
    private final long eventSeq;

    /** 0 where there is none. */
    private final int echoOffset;

    /** Of a {@code BusinessMessageReject}: the request, if this connection has sent it. */
    Message rejectedRequest;

    /** Whether {@link RecentOrders} holds it for its live order, after the session has dropped it. */
    boolean isHeld;

    /** Of a {@code MassQuoteReport}: what the gateway has left out of the command; null for nothing. */
    RejectedSides rejectedSides;

    /** Of the report of a quote's side: the quote, if it was known when the report came. */
    QuoteIds.Quote quote;

    /** Of a {@code MassQuoteReport}: the text of its {@link QuoteEntries}. */
    private String entriesText = "";

    private int entriesBytes;
    private ReportLabels labels;
    private FillSum fills;
    private FixRoute requestRoute;
    private FixRoute orderRoute;

    /** Of a bust, and of a cancel reject where busts are subtracted: the last report of its order. The history may supply it. */
    private volatile ExchangeReport earlierState;

    /** What a report with prices and quantities is about. */
    public record Subject(int instrumentId, int accountId) {}

    private ExchangeReport(UnsafeBuffer bytes, long number, long eventSeq, int echoOffset) {
        this.bytes = bytes;
        this.templateId = new MessageHeaderDecoder().wrap(bytes, 0).templateId();
        this.number = number;
        this.eventSeq = eventSeq;
        this.echoOffset = echoOffset;
    }

    /** Copies a report of a session, which fills its buffer. */
    public static ExchangeReport ofSession(DirectBuffer report) {
        UnsafeBuffer bytes = copy(report, 0, report.capacity());
        WireMessage message = messageAt(bytes, 0);
        int at = message == null ? bytes.capacity() : message.length(bytes, 0);
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        ReportNumberDecoder number = null;
        FillSum fills = null;
        int echo = 0;
        while (at < bytes.capacity()) {
            int trailer = header.wrap(bytes, at).templateId();
            if (trailer == ReportNumberDecoder.TEMPLATE_ID) {
                number = new ReportNumberDecoder().wrapAndApplyHeader(bytes, at, header);
            } else if (trailer == RequestEchoDecoder.TEMPLATE_ID) {
                echo = at + HEADER;
            } else if (trailer == TradedValueDecoder.TEMPLATE_ID) {
                fills = FillSum.of(new TradedValueDecoder().wrapAndApplyHeader(bytes, at, header));
            }
            at += HEADER + header.blockLength();
        }
        ExchangeReport copy = number == null
                ? new ExchangeReport(bytes, 0, 0, 0)
                : new ExchangeReport(bytes, number.number(), number.eventSeq(), echo);
        copy.fills = fills;
        return copy;
    }

    /** Copies a report of a drop copy, which has its SBE header before it. */
    public static ExchangeReport ofDropCopy(MessageDecoderFlyweight report, long eventSeq) {
        int offset = report.offset() - HEADER;
        int length = messageAt(report.buffer(), offset).length(report.buffer(), offset);
        return new ExchangeReport(copy(report.buffer(), offset, length), 0, eventSeq, 0);
    }

    private static WireMessage messageAt(DirectBuffer buffer, int offset) {
        return WireSchema.orderEntry()
                .message(new MessageHeaderDecoder().wrap(buffer, offset).templateId());
    }

    private static UnsafeBuffer copy(DirectBuffer from, int offset, int length) {
        byte[] copy = new byte[length];
        from.getBytes(offset, copy);
        return new UnsafeBuffer(copy);
    }

    /** The least position of the reports after an event. */
    public static long positionAfter(long eventSeq) {
        return 2 * (eventSeq + 1);
    }

    public static long eventSeqOf(long position) {
        return position / 2;
    }

    /** Null for a report without prices and quantities. */
    public Subject subject() {
        ExecutionReportDecoder order = execution();
        if (order != null) {
            return new Subject(order.instrumentId(), order.accountId());
        }
        TradeBustReportDecoder bust = bust();
        if (bust != null) {
            return new Subject(bust.instrumentId(), bust.accountId());
        }
        LiquidationReportDecoder closed = liquidation();
        return closed == null ? null : new Subject(closed.instrumentId(), closed.accountId());
    }

    /** The exchange cancels the rest. In FIX, the order is replaced by one for its CumQty(14), and so is filled. */
    static boolean isFilledByReplace(ExecutionReportDecoder order) {
        return order.cancelReason() == CancelReason.REPLACED_BELOW_FILLED && order.cumQty() > 0;
    }

    static OrdStatus statusOf(ExecutionReportDecoder order) {
        return isFilledByReplace(order) ? OrdStatus.FILLED : order.ordStatus();
    }

    boolean isRejection() {
        return execution() != null && execution().execType() == ExecType.REJECTED;
    }

    /** Whether it rejects an order whose ids may never have existed. Those are not worth a search. */
    public boolean isOfUnknownSubject() {
        return isRejection() && (number == 0 || execution().rejectReason() == RejectReason.UNKNOWN_INSTRUMENT);
    }

    /** Null until they are found. */
    public ReportLabels labels() {
        return labels;
    }

    public void label(ReportLabels found) {
        labels = found;
    }

    /** Of an execution report, once {@link FillSums} has seen it. */
    public FillSum fills() {
        return fills;
    }

    void fills(FillSum sum) {
        fills = sum;
    }

    /** The execution report with the state of its order: itself, or the one before it. Null if there is none, or it is not known. */
    public ExchangeReport orderState() {
        return templateId == ExecutionReportDecoder.TEMPLATE_ID ? this : earlierState;
    }

    /** States the last report of its order. */
    public void orderState(ExchangeReport last) {
        earlierState = last;
    }

    /** The report that names its order: itself, or the known state of a cancel reject. */
    public ExchangeReport ofOrder() {
        return earlierState == null || bust() != null ? this : earlierState;
    }

    /** Whether its AvgPx(6) needs the history of its order. */
    public boolean lacksFills() {
        ExchangeReport state = orderState();
        return state == null ? bust() != null : !state.fills.isKnown();
    }

    /** The order of an execution report or a bust; else not positive. */
    public long orderId() {
        if (bust() != null) {
            return bust().orderId();
        }
        return execution() == null ? 0 : execution().orderId();
    }

    /** Whether a session has entered the order of an execution report or a bust. The library gave it an id that says so. */
    public boolean isOrderOf(int sessionId) {
        long clOrdId = bust() == null ? execution().clOrdId() : bust().clOrdId();
        return clOrdId >>> SESSION_BITS == OrderBuilder.givenId(sessionId, 0) >>> SESSION_BITS;
    }

    /** Whether it reports the first fill of its order. */
    public boolean isFirstFill() {
        ExecutionReportDecoder order = execution();
        return order != null && order.execType() == ExecType.TRADE && order.cumQty() == order.lastQty();
    }

    /** Whether it responds to a request of its session, and does not just follow from one. */
    public boolean isAnswer() {
        if (header().clientSeq() == ReportHeaderDecoder.clientSeqNullValue()) {
            return false;
        }
        return execution() == null
                ? subject() == null
                : switch (execution().execType()) {
                    case NEW, REJECTED, REPLACED, ORDER_STATUS -> true;
                    default -> isRequestedEnd();
                };
    }

    /** Whether a cancel or a replace has ended the order of an execution report. */
    boolean isRequestedEnd() {
        CancelReason reason = execution().cancelReason();
        return reason == CancelReason.REQUESTED || reason == CancelReason.REPLACED_BELOW_FILLED;
    }

    /** The route of the request that it responds to, or else that of its order; null for none. */
    public FixRoute route() {
        return requestRoute == null ? orderRoute : requestRoute;
    }

    public FixRoute orderRoute() {
        return orderRoute;
    }

    /** Each may be null. */
    public void routes(FixRoute ofRequest, FixRoute ofOrder) {
        requestRoute = ofRequest;
        orderRoute = ofOrder;
    }

    /** Of a {@code MassQuoteReport}: the entries of its request; none if the ring has dropped their notes. */
    QuoteEntries quoteEntries() {
        return QuoteEntries.parse(entriesText);
    }

    /** An earlier report counts the memory of a shared text. */
    void quoteEntries(String text, boolean isShared) {
        entriesText = text;
        entriesBytes = isShared ? 0 : text.length();
    }

    public int templateId() {
        return templateId;
    }

    /** Its MsgSeqNum(34); 0 where it takes none. */
    public long number() {
        return number;
    }

    /** Its event, or the last one before it. */
    public long eventSeq() {
        return eventSeq;
    }

    @Override
    public int memoryBytes() {
        return bytes.capacity() + entriesBytes + OVERHEAD_BYTES;
    }

    /** Whether it reports an event, as a drop copy would. */
    public boolean hasPosition() {
        return switch (templateId) {
            case ExecutionReportDecoder.TEMPLATE_ID -> execution().execType() != ExecType.ORDER_STATUS;
            case OrderCancelRejectDecoder.TEMPLATE_ID,
                    MassCancelReportDecoder.TEMPLATE_ID,
                    LiquidationReportDecoder.TEMPLATE_ID,
                    MmpReportDecoder.TEMPLATE_ID,
                    TradeBustReportDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    /** Its position; without one, the least that later reports can have. */
    public long position() {
        if (!hasPosition()) {
            return positionAfter(eventSeq);
        }
        ExecutionReportDecoder order = execution();
        boolean isSellSide = order == null
                ? bust() != null && bust().side() == Side.SELL
                : order.execType() == ExecType.TRADE && order.side() == Side.SELL;
        return 2 * eventSeq + (isSellSide ? 1 : 0);
    }

    public ReportHeaderDecoder header() {
        return new ReportHeaderDecoder().wrap(bytes, HEADER);
    }

    public long timeMs() {
        return TimeUnit.NANOSECONDS.toMillis(header().transactTime());
    }

    /** Null for a report of another kind. */
    public ExecutionReportDecoder execution() {
        return templateId == ExecutionReportDecoder.TEMPLATE_ID ? as(new ExecutionReportDecoder()) : null;
    }

    /** Null for a report of another kind. */
    public LiquidationReportDecoder liquidation() {
        return templateId == LiquidationReportDecoder.TEMPLATE_ID ? as(new LiquidationReportDecoder()) : null;
    }

    /** Null for a report of another kind. */
    public TradeBustReportDecoder bust() {
        return templateId == TradeBustReportDecoder.TEMPLATE_ID ? as(new TradeBustReportDecoder()) : null;
    }

    /** The text of a note's or a memo's report, without its padding. */
    public String text() {
        int begin = HEADER + WireMessage.blockLength(bytes, 0) + WireMessage.GROUP_HEADER_LENGTH;
        int end = messageAt(bytes, 0).length(bytes, 0);
        while (end > begin && bytes.getByte(end - 1) == 0) {
            end--;
        }
        return new String(bytes.byteArray(), begin, end - begin, StandardCharsets.ISO_8859_1);
    }

    public <D extends MessageDecoderFlyweight> D as(D decoder) {
        MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(bytes, 0);
        decoder.wrap(bytes, HEADER, header.blockLength(), header.version());
        return decoder;
    }

    /** The MsgType(35) of the request that caused it; empty where it does not say. */
    String cause() {
        return echoOffset == 0 ? "" : RequestKinds.typeOf(echo().requestKind());
    }

    /** Whether it responds to the gateway's search for the order of that request. */
    boolean isOfSearch() {
        return echoOffset != 0 && RequestKinds.isSearch(echo().requestKind());
    }

    /** The QuoteResponseLevel(301) of that request. */
    ResponseLevel responseLevel() {
        return echoOffset == 0 ? ResponseLevel.UNSTATED : RequestKinds.levelOf(echo().requestKind());
    }

    /** The request that caused it; null where it does not say. */
    RequestEchoDecoder echo() {
        return echoOffset == 0
                ? null
                : new RequestEchoDecoder().wrap(bytes, echoOffset, RequestEchoDecoder.BLOCK_LENGTH, 0);
    }
}
