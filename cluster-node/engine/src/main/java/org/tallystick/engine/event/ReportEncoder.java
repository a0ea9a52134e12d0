package org.tallystick.engine.event;

import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.entry.AdminReportEncoder;
import org.tallystick.codecs.entry.AuctionIndicativeEncoder;
import org.tallystick.codecs.entry.BusinessMessageRejectEncoder;
import org.tallystick.codecs.entry.HashReportEncoder;
import org.tallystick.codecs.entry.KeyReportEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.OrderCancelRejectEncoder;
import org.tallystick.codecs.entry.OrderMassCancelReportEncoder;
import org.tallystick.codecs.entry.TokenReportEncoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.engine.Transaction;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.request.LimitBreach;
import org.tallystick.engine.request.MassCancel;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.OrderChange;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.session.RegisteredKey;
import org.tallystick.engine.session.ReportRing;
import org.tallystick.engine.session.RingBudget;
import org.tallystick.engine.session.Tokens;

/**
 * Encodes what happens as reports to the sessions that it concerns, as {@code docs/reference/protocol.md} says. Orders and
 * requests without a session (number 0 or less) are reported to nobody. Allocates nothing.
 */
public final class ReportEncoder extends ExecutionReports {
    /** Where the block of a report begins. */
    private static final int BLOCK = HEADER_LENGTH;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    /** Any ring holds a report of this length. */
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[RingBudget.MIN_CAPACITY - Integer.BYTES]);

    private final OrderCancelRejectEncoder cancelReject = new OrderCancelRejectEncoder();
    private final OrderMassCancelReportEncoder massCancelReport = new OrderMassCancelReportEncoder();
    private final BusinessMessageRejectEncoder businessReject = new BusinessMessageRejectEncoder();
    private final AdminReportEncoder adminReport = new AdminReportEncoder();
    private final HashReportEncoder hashReport = new HashReportEncoder();
    private final AuctionIndicativeEncoder auctionIndicative = new AuctionIndicativeEncoder();

    /** The handles of the events stand in {@code orders}. */
    public ReportEncoder(ReportSink sink, Orders orders) {
        super(sink, orders);
    }

    /** Begins a transaction, which may still be filled after this call. */
    public void begin(Transaction transaction) {
        if (this.transaction != transaction) {
            this.transaction = transaction;
        }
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
        boolean hasBreach = LimitBreach.comesWith(reason);
        if (hasBreach || TermsCodec.isExtended(request)) {
            cancelReject
                    .putOrigClOrdText(TermsCodec.echo(request.origText), 0)
                    .putClOrdText(TermsCodec.echo(request.text), 0)
                    .rejectField(TermsCodec.optional(request.rejectField));
            TermsCodec.write(request.breach, cancelReject.refusal());
            int length = hasBreach
                    ? OrderCancelRejectEncoder.BLOCK_LENGTH
                    : OrderCancelRejectEncoder.refusalEncodingOffset();
            cancelReject.limit(state(hasBreach ? TaggedTerms.VERSION : 1, length));
        } else {
            cancelReject.limit(state(0, OrderCancelRejectEncoder.origClOrdTextEncodingOffset()));
        }
        nameOrder(request);
        append(request.sessionId, cancelReject);
    }

    @Override
    public void massCancelCompleted(MassCancel request, long affectedOrders) {
        reportMassCancel(request, affectedOrders, RejectReason.NONE);
    }

    @Override
    public void massCancelRejected(MassCancel request, RejectReason reason) {
        reportMassCancel(request, 0, reason);
    }

    /** Lets the header of the report state the oldest version that has its fields, and answers where those end. */
    public int state(int version, int blockLength) {
        header.wrap(buffer, 0).version(version).blockLength(blockLength);
        return BLOCK + blockLength;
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
        reportAdmin(sessionId, templateId, entityId, RejectReason.NONE, "", NewOrder.ABSENT);
    }

    @Override
    public void commandRejected(int sessionId, int templateId, int entityId, RejectReason reason) {
        reportRejection(sessionId, templateId, entityId, reason, "", NewOrder.ABSENT);
    }

    @Override
    public void commandRejected(int sessionId, int templateId, int entityId, Problem problem) {
        reportRejection(sessionId, templateId, entityId, problem.reason(), problem.field(), problem.bound());
    }

    private void reportRejection(
            int sessionId, int templateId, int entityId, RejectReason reason, String field, long bound) {
        CommandDefinition command = DataDictionary.command(templateId);
        if (command != null && command.kind() == CommandDefinition.Kind.ADMIN) {
            reportAdmin(sessionId, templateId, entityId, reason, field, bound);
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

    @Override
    public void tokenListed(int sessionId, Tokens.Token token) {
        TokenReportEncoder report = new TokenReportEncoder().wrapAndApplyHeader(buffer, 0, header);
        report.created(token.createdNs())
                .participantId(token.owner().id())
                .owner(token.owner().name())
                .sha256(token.sha256())
                .label(token.label());
        KeyRole.encode(
                token.roles(),
                report.revoked((short) (token.isRevoked() ? 1 : 0)).roles());
        append(sessionId, report);
    }

    private void reportAdmin(
            int sessionId, int templateId, int entityId, RejectReason reason, String field, long bound) {
        adminReport
                .wrapAndApplyHeader(buffer, 0, header)
                .refTemplateId(templateId)
                .entityId(entityId)
                .reason(reason)
                .badField(field)
                .badFieldBound(bound);
        adminReport.limit(
                field.isEmpty()
                        ? state(0, AdminReportEncoder.badFieldEncodingOffset())
                        : state(TaggedTerms.VERSION, AdminReportEncoder.BLOCK_LENGTH));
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
        if (!counts.followsFromEvent(buffer)) {
            count(sessionId);
        }
        appendCounted(sessionId, report);
    }

    /** For a report before which the session was counted already, if need be. */
    void appendCounted(int sessionId, MessageEncoderFlyweight report) {
        ReportRing ring = ringOf(sessionId);
        if (ring != null) {
            putReportHeader(buffer.byteArray(), BLOCK, sessionId, ring.nextSeq());
            int length = HEADER_LENGTH + report.encodedLength();
            int at = ring.numbers() == null
                    ? ring.claim(length)
                    : claimNumbered(ring, sessionId, length, false, Orders.NONE);
            buffer.getBytes(0, ring.bytes(), at, length);
            sink.onReport(sessionId);
        }
    }
}
