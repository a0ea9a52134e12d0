package org.tallystick.engine.event;

import static org.tallystick.engine.event.OwnBytes.putByte;
import static org.tallystick.engine.event.OwnBytes.putInt;
import static org.tallystick.engine.event.OwnBytes.putLong;

import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.entry.AdminReportEncoder;
import org.tallystick.codecs.entry.AuctionIndicativeEncoder;
import org.tallystick.codecs.entry.BusinessMessageRejectEncoder;
import org.tallystick.codecs.entry.ExecutionReportEncoder;
import org.tallystick.codecs.entry.HashReportEncoder;
import org.tallystick.codecs.entry.KeyListRequestDecoder;
import org.tallystick.codecs.entry.KeyReportEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.OrderCancelRejectEncoder;
import org.tallystick.codecs.entry.OrderMassCancelReportEncoder;
import org.tallystick.codecs.entry.ParticipantDefinitionDecoder;
import org.tallystick.codecs.entry.ReportHeaderEncoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrdStatus;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.engine.Transaction;
import org.tallystick.engine.book.OrderText;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.request.MassCancel;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.OrderChange;
import org.tallystick.engine.session.RegisteredKey;
import org.tallystick.engine.session.RingBudget;

/**
 * Encodes what happens as reports to the sessions that it concerns, as {@code docs/protocol.md} says. Orders and
 * requests without a session (number 0 or less) are reported to nobody. Allocates nothing.
 */
public final class ReportEncoder implements EventSink {
    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;
    /** Where the block of a report begins, and in it the report header, the first field of all reports. */
    private static final int BLOCK = HEADER_LENGTH;

    private static final int REPORT_HEADER = BLOCK + ExecutionReportEncoder.headerEncodingOffset();
    /** The null value of every 64-bit field of the wire. */
    private static final long NO_LONG = Long.MIN_VALUE;

    private static final int FIRST_ADMIN_TEMPLATE = ParticipantDefinitionDecoder.TEMPLATE_ID;
    private static final int LAST_ADMIN_TEMPLATE = KeyListRequestDecoder.TEMPLATE_ID;

    /** Block of an execution report in schema version 0, which orders without terms get under all rules. */
    private static final int PLAIN_LENGTH = ExecutionReportEncoder.termsEncodingOffset();

    private final ReportSink sink;
    private final Orders orders;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ReportHeaderEncoder reportHeader = new ReportHeaderEncoder();

    /** Nearly all reports are of this kind: it has a buffer of its own. */
    private final byte[] executionBytes = new byte[HEADER_LENGTH + ExecutionReportEncoder.BLOCK_LENGTH];

    private final UnsafeBuffer executionBuffer = new UnsafeBuffer(executionBytes);

    private final ExecutionReportEncoder executionReport =
            new ExecutionReportEncoder().wrapAndApplyHeader(executionBuffer, 0, header);

    /** For all others; any ring holds a report of this length. */
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[RingBudget.MIN_CAPACITY - Integer.BYTES]);

    private final OrderCancelRejectEncoder cancelReject = new OrderCancelRejectEncoder();
    private final OrderMassCancelReportEncoder massCancelReport = new OrderMassCancelReportEncoder();
    private final BusinessMessageRejectEncoder businessReject = new BusinessMessageRejectEncoder();
    private final AdminReportEncoder adminReport = new AdminReportEncoder();
    private final HashReportEncoder hashReport = new HashReportEncoder();
    private final AuctionIndicativeEncoder auctionIndicative = new AuctionIndicativeEncoder();

    private final TermsCodec terms;
    private Transaction transaction;
    private int rulesVersion;
    private int executionLength;

    /** The handles of the events stand in {@code orders}. */
    public ReportEncoder(ReportSink sink, Orders orders) {
        this.sink = sink;
        this.orders = orders;
        terms = new TermsCodec(orders);
    }

    void rulesVersion(int rulesVersion) {
        this.rulesVersion = rulesVersion;
    }

    /** Begins a transaction, which may still be filled after this call. */
    public void begin(Transaction transaction) {
        if (this.transaction != transaction) {
            this.transaction = transaction;
        }
    }

    @Override
    public void orderAccepted(int order) {
        begin(order, ExecType.NEW, statusOf(order));
        reportTo(orders.sessionId(order));
    }

    @Override
    public void orderRejected(NewOrder request, RejectReason reason) {
        putNoTrade(executionBytes);
        executionReport
                .execType(ExecType.REJECTED)
                .ordStatus(OrdStatus.REJECTED)
                .orderId(ExecutionReportEncoder.orderIdNullValue())
                .accountId(request.accountId)
                .clOrdId(request.clOrdId)
                .price(request.price)
                .orderQty(request.quantity)
                .leavesQty(0)
                .cumQty(0)
                .instrumentId(request.instrumentId)
                .side(request.side)
                .ordType(request.ordType)
                .timeInForce(request.timeInForce)
                .rejectReason(reason);
        putFlags(request.flags);
        putLength(0, PLAIN_LENGTH);
        if (TermsCodec.isExtended(request, rulesVersion)) {
            TermsCodec.write(
                    request.terms,
                    extend().rejectField(TermsCodec.optional(request.rejectField))
                            .terms());
        }
        reportTo(request.sessionId);
    }

    @Override
    public void orderReplaced(
            int order,
            long previousClOrdId,
            long previousPrice,
            long previousLeavesQty,
            boolean priorityKept,
            OrderText previousText) {
        ExecutionReportEncoder report = begin(order, ExecType.REPLACED, statusOf(order));
        if (previousClOrdId != orders.clOrdId(order)) {
            report.origClOrdId(previousClOrdId);
        }
        if (!previousText.isEmpty()) {
            report.putOrigClOrdText(previousText.bytes(), 0);
        }
        reportToOwnerAndRequester(order);
    }

    @Override
    public void orderRestated(int order, long previousLeavesQty, RestateReason reason) {
        begin(order, reason == RestateReason.TRIGGERED ? ExecType.TRIGGERED : ExecType.RESTATED, statusOf(order))
                .restateReason(reason);
        reportTo(orders.sessionId(order));
    }

    @Override
    public void orderReduced(int order, long reducedQty) {
        begin(order, ExecType.RESTATED, statusOf(order)).lastQty(reducedQty);
        reportToOwnerAndRequester(order);
    }

    @Override
    public void orderCancelled(int order, long cancelledQty, CancelReason reason) {
        begin(order, ExecType.CANCELED, OrdStatus.CANCELED)
                .orderQty(orders.cumQty(order) + cancelledQty)
                .cancelReason(reason);
        if (isAskedFor(reason)) {
            reportToOwnerAndRequester(order);
        } else {
            reportTo(orders.sessionId(order));
        }
    }

    /** Whether the command that ended the order named it and asked for just that. A mass cancel is answered as a whole. */
    private static boolean isAskedFor(CancelReason reason) {
        return reason == CancelReason.REQUESTED
                || reason == CancelReason.REDUCED_TO_ZERO
                || reason == CancelReason.REPLACED_BELOW_FILLED;
    }

    @Override
    public void orderExpired(int order, long expiredQty) {
        begin(order, ExecType.EXPIRED, OrdStatus.EXPIRED).orderQty(orders.cumQty(order) + expiredQty);
        reportTo(orders.sessionId(order));
    }

    @Override
    public void orderChangeRejected(OrderChange request, ChangeKind kind, RejectReason reason) {
        cancelReject
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(request.accountId)
                .orderId(request.orderId)
                .clOrdId(request.clOrdId)
                .origClOrdId(request.origClOrdId)
                .instrumentId(request.instrumentId)
                .responseTo(kind)
                .reason(reason);
        if (TermsCodec.isExtended(request)) {
            cancelReject
                    .putOrigClOrdText(TermsCodec.echo(request.origText), 0)
                    .putClOrdText(TermsCodec.echo(request.text), 0)
                    .rejectField(TermsCodec.optional(request.rejectField));
        } else {
            int plainLength = OrderCancelRejectEncoder.origClOrdTextEncodingOffset();
            header.version(0).blockLength(plainLength);
            cancelReject.limit(BLOCK + plainLength);
        }
        append(request.sessionId, cancelReject);
    }

    /** Answers the session that asked, which need not be the one that entered the order. */
    @Override
    public void orderStatus(int order) {
        begin(order, ExecType.ORDER_STATUS, statusOf(order));
        reportTo(transaction.sessionId);
    }

    @Override
    public void massCancelCompleted(MassCancel request, long affectedOrders) {
        reportMassCancel(request, affectedOrders, RejectReason.NONE);
    }

    @Override
    public void massCancelRejected(MassCancel request, RejectReason reason) {
        reportMassCancel(request, 0, reason);
    }

    private void reportMassCancel(MassCancel request, long affectedOrders, RejectReason reason) {
        massCancelReport
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(request.accountId)
                .massCancelId(request.massCancelId)
                .totalAffectedOrders(affectedOrders)
                .instrumentId(request.instrumentId)
                .side(request.side == null ? Side.NULL_VAL : request.side)
                .reason(reason);
        append(request.sessionId, massCancelReport);
    }

    @Override
    public void trade(
            long tradeId, long price, long quantity, int buy, int sell, AggressorSide aggressor, boolean isSelfTrade) {
        reportTrade(buy, tradeId, price, quantity, aggressor, isSelfTrade);
        reportTrade(sell, tradeId, price, quantity, aggressor, isSelfTrade);
    }

    private void reportTrade(
            int order, long tradeId, long price, long quantity, AggressorSide aggressor, boolean isSelfTrade) {
        begin(order, ExecType.TRADE, statusOf(order))
                .tradeId(tradeId)
                .lastPx(price)
                .lastQty(quantity)
                .aggressor(aggressor);
        if (isSelfTrade) {
            terms.write(order, extend().selfTrade((short) 1).terms());
        }
        reportTo(orders.sessionId(order));
    }

    @Override
    public void auctionIndicative(Instrument instrument, long price, long volume, long surplus) {
        auctionIndicative
                .wrapAndApplyHeader(buffer, 0, header)
                .instrumentId(instrument.id())
                .price(price)
                .volume(volume)
                .surplus(surplus);
        append(transaction.sessionId, auctionIndicative);
    }

    @Override
    public void adminApplied(int sessionId, int templateId, int entityId) {
        reportAdmin(sessionId, templateId, entityId, RejectReason.NONE);
    }

    @Override
    public void commandRejected(int sessionId, int templateId, int entityId, RejectReason reason) {
        if (templateId >= FIRST_ADMIN_TEMPLATE && templateId <= LAST_ADMIN_TEMPLATE) {
            reportAdmin(sessionId, templateId, entityId, reason);
        } else {
            businessReject
                    .wrapAndApplyHeader(buffer, 0, header)
                    .refTemplateId(templateId)
                    .reason(reason);
            append(sessionId, businessReject);
        }
    }

    @Override
    public void keyListed(int sessionId, RegisteredKey key) {
        KeyReportEncoder report = new KeyReportEncoder().wrapAndApplyHeader(buffer, 0, header);
        report.keyId(key.id())
                .participantId(key.ownerId())
                .owner(key.ownerName())
                .client(key.client());
        report.publicKey(key.publicKey()).revoked((short) (key.isRevoked() ? 1 : 0));
        KeyRole.encode(key.roles(), report.roles());
        append(sessionId, report);
    }

    private void reportAdmin(int sessionId, int templateId, int entityId, RejectReason reason) {
        adminReport
                .wrapAndApplyHeader(buffer, 0, header)
                .refTemplateId(templateId)
                .entityId(entityId)
                .reason(reason);
        append(sessionId, adminReport);
    }

    @Override
    public void hashReported(int sessionId, long marketHash, long stateHash, long eventSeq) {
        hashReport
                .wrapAndApplyHeader(buffer, 0, header)
                .marketHash(marketHash)
                .stateHash(stateHash)
                .eventSeq(eventSeq);
        append(sessionId, hashReport);
    }

    /** A report of the order as it stands, with everything absent that only some reports have, and no header yet. */
    private ExecutionReportEncoder begin(int order, ExecType execType, OrdStatus ordStatus) {
        byte[] bytes = executionBytes;
        long orderId = orders.orderId(order);
        long clOrdId = orders.clOrdId(order);
        long price = orders.price(order);
        long leavesQty = orders.leavesQty(order);
        long cumQty = orders.cumQty(order);
        int accountId = orders.accountId(order);
        int instrumentId = orders.instrumentId(order);
        int kind = orders.kindBytes(order);
        putNoTrade(bytes);
        putLong(bytes, BLOCK + ExecutionReportEncoder.orderIdEncodingOffset(), orderId);
        putLong(bytes, BLOCK + ExecutionReportEncoder.clOrdIdEncodingOffset(), clOrdId);
        putLong(bytes, BLOCK + ExecutionReportEncoder.priceEncodingOffset(), price);
        putLong(bytes, BLOCK + ExecutionReportEncoder.leavesQtyEncodingOffset(), leavesQty);
        putLong(bytes, BLOCK + ExecutionReportEncoder.cumQtyEncodingOffset(), cumQty);
        putInt(bytes, BLOCK + ExecutionReportEncoder.accountIdEncodingOffset(), accountId);
        putInt(bytes, BLOCK + ExecutionReportEncoder.instrumentIdEncodingOffset(), instrumentId);
        putLong(bytes, BLOCK + ExecutionReportEncoder.orderQtyEncodingOffset(), leavesQty + cumQty);
        putByte(bytes, BLOCK + ExecutionReportEncoder.execTypeEncodingOffset(), execType.value());
        putByte(bytes, BLOCK + ExecutionReportEncoder.ordStatusEncodingOffset(), ordStatus.value());
        putInt(bytes, BLOCK + ExecutionReportEncoder.sideEncodingOffset(), kind);
        putByte(bytes, BLOCK + ExecutionReportEncoder.rejectReasonEncodingOffset(), RejectReason.NONE.value());
        putLength(0, PLAIN_LENGTH);
        if (orders.hasTerms(order)) {
            terms.write(order, extend().terms());
        }
        return executionReport;
    }

    /** Gives the execution report the fields of schema version 1, absent; its terms are the caller's to write. */
    private ExecutionReportEncoder extend() {
        putLength(1, ExecutionReportEncoder.BLOCK_LENGTH);
        return executionReport
                .putOrigClOrdText(TermsCodec.NO_TEXT, 0)
                .restateReason(RestateReason.NULL_VAL)
                .rejectField(OrderField.NULL_VAL)
                .selfTrade((short) 0);
    }

    private void putLength(int version, int blockLength) {
        putLong(
                executionBytes,
                0,
                OwnBytes.header(
                        blockLength, ExecutionReportEncoder.TEMPLATE_ID, ExecutionReportEncoder.SCHEMA_ID, version));
        executionLength = HEADER_LENGTH + blockLength;
    }

    private void reportToOwnerAndRequester(int order) {
        int owner = orders.sessionId(order);
        int requester = transaction.sessionId;
        reportTo(owner);
        if (requester != owner) {
            reportTo(requester);
        }
    }

    private void reportTo(int sessionId) {
        if (sessionId > 0) {
            putExecutionHeader(sessionId);
            sink.append(sessionId, executionBuffer, 0, executionLength);
        }
    }

    /** What only some reports have, absent. */
    private static void putNoTrade(byte[] bytes) {
        putLong(bytes, BLOCK + ExecutionReportEncoder.origClOrdIdEncodingOffset(), NO_LONG);
        putLong(bytes, BLOCK + ExecutionReportEncoder.tradeIdEncodingOffset(), NO_LONG);
        putLong(bytes, BLOCK + ExecutionReportEncoder.lastPxEncodingOffset(), NO_LONG);
        putLong(bytes, BLOCK + ExecutionReportEncoder.lastQtyEncodingOffset(), NO_LONG);
        putByte(bytes, BLOCK + ExecutionReportEncoder.aggressorEncodingOffset(), AggressorSide.NONE.value());
        putByte(bytes, BLOCK + ExecutionReportEncoder.cancelReasonEncodingOffset(), CancelReason.NULL_VAL.value());
    }

    private void putFlags(int bits) {
        executionBuffer.putByte(executionReport.flags().offset(), (byte) bits);
    }

    private OrdStatus statusOf(int order) {
        if (orders.leavesQty(order) == 0) {
            return OrdStatus.FILLED;
        }
        return orders.cumQty(order) == 0 ? OrdStatus.NEW : OrdStatus.PARTIALLY_FILLED;
    }

    private void putExecutionHeader(int sessionId) {
        byte[] bytes = executionBytes;
        long clientSeq = sessionId == transaction.sessionId ? transaction.clientSeq : NO_LONG;
        putLong(bytes, REPORT_HEADER + ReportHeaderEncoder.reportSeqEncodingOffset(), sink.nextReportSeq(sessionId));
        putLong(bytes, REPORT_HEADER + ReportHeaderEncoder.clientSeqEncodingOffset(), clientSeq);
        putLong(bytes, REPORT_HEADER + ReportHeaderEncoder.logPositionEncodingOffset(), transaction.logPosition);
        putLong(bytes, REPORT_HEADER + ReportHeaderEncoder.transactTimeEncodingOffset(), transaction.engineTimeNs);
        putInt(bytes, REPORT_HEADER + ReportHeaderEncoder.sessionIdEncodingOffset(), sessionId);
    }

    int requester() {
        return transaction.sessionId;
    }

    /** Begins a report whose fields the caller writes before {@link #append}. */
    public <E extends MessageEncoderFlyweight> E wrap(E report) {
        OwnBytes.putLong(
                buffer.byteArray(),
                0,
                OwnBytes.header(report.sbeBlockLength(), report.sbeTemplateId(), report.sbeSchemaId(), 0));
        report.wrap(buffer, BLOCK);
        return report;
    }

    public void append(int sessionId, MessageEncoderFlyweight report) {
        if (sessionId > 0) {
            boolean isCause = sessionId == transaction.sessionId;
            reportHeader
                    .wrap(buffer, REPORT_HEADER)
                    .reportSeq(sink.nextReportSeq(sessionId))
                    .clientSeq(isCause ? transaction.clientSeq : ReportHeaderEncoder.clientSeqNullValue())
                    .logPosition(transaction.logPosition)
                    .transactTime(transaction.engineTimeNs)
                    .sessionId(sessionId);
            sink.append(sessionId, buffer, 0, HEADER_LENGTH + report.encodedLength());
        }
    }
}
