package org.tallystick.client.market;

import static org.tallystick.codecs.internal.LittleEndian.putInt;
import static org.tallystick.codecs.internal.LittleEndian.putLong;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.clearing.Liquidation;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.AlertReportEncoder;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.entry.LiquidationReportEncoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.MassCancelReportEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.MmpReportDecoder;
import org.tallystick.codecs.entry.MmpReportEncoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectEncoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportEncoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.entry.ReportHeaderEncoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.entry.TradeBustReportEncoder;
import org.tallystick.codecs.events.AlertCancelledDecoder;
import org.tallystick.codecs.events.AlertSetDecoder;
import org.tallystick.codecs.events.AlertTriggeredDecoder;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.DeleveragedDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.GenesisAppliedDecoder;
import org.tallystick.codecs.events.MassCancelCompletedDecoder;
import org.tallystick.codecs.events.MassCancelEndedDecoder;
import org.tallystick.codecs.events.MassCancelRejectedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.MmpTriggeredDecoder;
import org.tallystick.codecs.events.OrderChangeRejectedDecoder;
import org.tallystick.codecs.events.OrderRejectedDecoder;
import org.tallystick.codecs.events.PositionExpiredDecoder;
import org.tallystick.codecs.events.RulesUpgradedDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.types.AlertStateDecoder;
import org.tallystick.codecs.types.AlertStatus;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RefusalDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;

/**
 * The drop copies of a {@link MarketFeed}: each participant's reports from all its sessions, made from the event stream.
 * It numbers the reports of every participant, whether or not anybody listens.
 */
public final class DropCopy {
    private record Subscriber(DropCopyListener listener, String participant, int id, long fromReportSeq) {
        Subscriber(DropCopyListener listener, String participant, long fromReportSeq) {
            this(listener, participant, 0, fromReportSeq);
        }

        @SuppressWarnings("PMD.CompareObjectsWithEquals") // Listeners are told apart by identity.
        boolean takesAllAs(DropCopyListener receiver) {
            return listener == receiver && participant == null && id == 0;
        }
    }

    private static final int BLOCK = MessageHeaderEncoder.ENCODED_LENGTH;

    /** The drop copy number of the last report, by participant. */
    final Long2LongHashMap lastReportSeqs = new Long2LongHashMap(0);

    final ExecutionCopy execution = new ExecutionCopy();

    private final Names names;
    private final FrameHeaderDecoder transaction;
    private final OrderView view = new OrderView();
    private final MessageHeaderDecoder eventHeader = new MessageHeaderDecoder();
    private final OrderRejectedDecoder rejected = new OrderRejectedDecoder();
    private final OrderChangeRejectedDecoder changeRejected = new OrderChangeRejectedDecoder();
    private final MassCancelCompletedDecoder massCompleted = new MassCancelCompletedDecoder();
    private final MassCancelRejectedDecoder massRejected = new MassCancelRejectedDecoder();

    private final UnsafeBuffer buffer = new UnsafeBuffer(
            new byte[BLOCK + Math.max(OrderCancelRejectEncoder.BLOCK_LENGTH, AlertReportEncoder.BLOCK_LENGTH)]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OrderCancelRejectEncoder cancelReject = new OrderCancelRejectEncoder();
    private final OrderCancelRejectDecoder cancelRejectCopy = new OrderCancelRejectDecoder();
    private final OrderMassCancelReportEncoder massCancel = new OrderMassCancelReportEncoder();
    private final OrderMassCancelReportDecoder massCancelCopy = new OrderMassCancelReportDecoder();
    private final AlertStateDecoder alertState = new AlertStateDecoder();
    private final AlertReportEncoder alert = new AlertReportEncoder();
    private final AlertReportDecoder alertCopy = new AlertReportDecoder();

    private final MassCancelEndedDecoder ended = new MassCancelEndedDecoder();
    private final MassCancelReportEncoder cancelReport = new MassCancelReportEncoder();
    private final MassCancelReportDecoder cancelReportCopy = new MassCancelReportDecoder();
    private final TradeBustReportEncoder bust = new TradeBustReportEncoder();
    private final TradeBustReportDecoder bustCopy = new TradeBustReportDecoder();

    private final List<Subscriber> subscribers = new ArrayList<>();

    // The report at hand.
    private final List<DropCopyListener> receivers = new ArrayList<>();
    private int participantId;
    private int sessionId;

    DropCopy(Names names, FrameHeaderDecoder transaction) {
        this.names = names;
        this.transaction = transaction;
    }

    /**
     * Subscribes to the reports of all participants, from where the feed stands.
     *
     * @param listener takes the reports
     */
    public void subscribeAll(DropCopyListener listener) {
        subscribers.add(new Subscriber(listener, null, 1));
    }

    /**
     * Subscribes to the reports of one participant by its id, from where the feed stands. Use this to read the past, in which a closed
     * participant may have had the same name.
     *
     * @param participantId number of the participant, from 1
     * @param listener      takes the reports
     */
    public void subscribe(int participantId, DropCopyListener listener) {
        if (participantId < 1) {
            throw new IllegalArgumentException("no participant has the number " + participantId);
        }
        subscribers.add(new Subscriber(listener, null, participantId, 1));
    }

    /**
     * Subscribes to the reports of one participant, from where the feed stands until that participant is closed.
     *
     * @param participant its name; it may be defined later
     * @param listener    takes the reports
     */
    public void subscribe(String participant, DropCopyListener listener) {
        subscribers.add(new Subscriber(listener, Objects.requireNonNull(participant, "participant"), 1));
    }

    /**
     * Resumes the reports of one participant.
     *
     * @param participant   its name; it may be defined later
     * @param fromReportSeq {@linkplain DropCopyListener drop copy number} of the first report wanted, from 1
     * @param listener      takes the reports
     * @throws IllegalArgumentException where the feed has passed that report
     */
    public void subscribe(String participant, long fromReportSeq, DropCopyListener listener) {
        Objects.requireNonNull(participant, "participant");
        lastReportSeqs.forEachLong((id, last) -> {
            if (last >= fromReportSeq && participant.equals(names.participantName((int) id))) {
                throw new IllegalArgumentException("report " + fromReportSeq + " of " + participant
                        + " is past: the feed is at report " + last + "; use a new feed or an older snapshot");
            }
        });
        subscribers.add(new Subscriber(listener, participant, fromReportSeq));
    }

    /**
     * Ends the subscriptions of a listener.
     *
     * @param listener gets no later report
     */
    public void unsubscribe(DropCopyListener listener) {
        subscribers.removeIf(each -> each.listener == listener);
    }

    /**
     * Where a participant's drop copy stands.
     *
     * @param participantId number of the participant
     * @return the drop copy number of its last report, 0 before the first
     */
    public long lastReportSeq(int participantId) {
        return lastReportSeqs.get(participantId);
    }

    /**
     * {@return whether a report takes a drop copy number} The others repeat the number before, because older feeds do not count them.
     *
     * @param templateId of a report that a drop copy has
     */
    public static boolean isNumbered(int templateId) {
        return templateId != LiquidationReportDecoder.TEMPLATE_ID && templateId != MmpReportDecoder.TEMPLATE_ID;
    }

    /** The least report that a subscriber wants; {@link Long#MAX_VALUE} without any subscriber. */
    long firstWantedReportSeq() {
        long first = Long.MAX_VALUE;
        for (int i = 0; i < subscribers.size(); i++) {
            first = Math.min(first, Math.max(1, subscribers.get(i).fromReportSeq));
        }
        return first;
    }

    /** Sets the number of a participant's last report. */
    void count(int participant, long lastReportSeq) {
        if (lastReportSeq == 0) {
            lastReportSeqs.remove(participant);
        } else {
            lastReportSeqs.put(participant, lastReportSeq);
        }
    }

    /** Ends the subscriptions to a participant's name, because its next holder is somebody else. */
    void onClosed(int participant) {
        address(0, participant, Long.MAX_VALUE);
        subscribers.removeIf(each ->
                each.id == participant || names.participantName(participant).equals(each.participant));
        receivers.forEach(listener -> listener.onParticipantClosed(participant));
        count(participant, 0);
    }

    /** Tells a report that a feed process has kept. */
    void tellPast(int participant, DirectBuffer report, int offset) {
        long reportSeq = new ReportHeaderDecoder().wrap(report, offset + BLOCK).reportSeq();
        boolean isNumbered = isNumbered(eventHeader.wrap(report, offset).templateId());
        count(participant, reportSeq);
        address(0, participant, isNumbered ? reportSeq : reportSeq + 1);
        receivers.forEach(listener -> KeptReports.tell(listener, participant, report, offset));
    }

    void onEvent(long seq, int templateId, DirectBuffer event, int offset) {
        switch (templateId) {
            case OrderRejectedDecoder.TEMPLATE_ID -> {
                if (begin(
                        rejected.wrapAndApplyHeader(event, offset, eventHeader).sessionId())) {
                    execution.ofReject(rejected);
                    tellExecution();
                }
            }
            case OrderChangeRejectedDecoder.TEMPLATE_ID -> {
                if (begin(changeRejected
                        .wrapAndApplyHeader(event, offset, eventHeader)
                        .sessionId())) {
                    tellCancelReject(changeRejected);
                }
            }
            case MassCancelCompletedDecoder.TEMPLATE_ID -> {
                MassCancelCompletedDecoder done = massCompleted.wrapAndApplyHeader(event, offset, eventHeader);
                if (begin(done.sessionId())) {
                    massCancel(done.accountId(), done.massCancelId(), done.instrumentId(), done.side());
                    tellMassCancel(done.affectedOrders(), RejectReason.NONE);
                }
            }
            case MassCancelRejectedDecoder.TEMPLATE_ID -> {
                MassCancelRejectedDecoder refused = massRejected.wrapAndApplyHeader(event, offset, eventHeader);
                if (begin(refused.sessionId())) {
                    massCancel(refused.accountId(), refused.massCancelId(), refused.instrumentId(), refused.side());
                    tellMassCancel(0, refused.reason());
                }
            }
            case MassCancelEndedDecoder.TEMPLATE_ID -> {
                // A kill has no such report.
                if (ended.wrapAndApplyHeader(event, offset, eventHeader).reason() == CancelReason.MASS_CANCEL
                        && begin(ended.sessionId())) {
                    tellMassCancelEnded();
                }
            }
            case ClosedOutDecoder.TEMPLATE_ID -> {
                ClosedOutDecoder closed = new ClosedOutDecoder().wrapAndApplyHeader(event, offset, eventHeader);
                if (closed.actingVersion() >= ClosedOutDecoder.sessionIdSinceVersion()) {
                    onLiquidation(seq, closed.sessionId(), Liquidation.of(closed, ""));
                }
            }
            case DeleveragedDecoder.TEMPLATE_ID -> {
                DeleveragedDecoder closed = new DeleveragedDecoder().wrapAndApplyHeader(event, offset, eventHeader);
                onLiquidation(seq, closed.sessionId(), Liquidation.of(closed, ""));
            }
            case PositionExpiredDecoder.TEMPLATE_ID -> {
                PositionExpiredDecoder closed =
                        new PositionExpiredDecoder().wrapAndApplyHeader(event, offset, eventHeader);
                onLiquidation(seq, closed.sessionId(), Liquidation.of(closed, ""));
            }
            case MmpTriggeredDecoder.TEMPLATE_ID ->
                onMmp(new MmpTriggeredDecoder().wrapAndApplyHeader(event, offset, eventHeader));
            case GenesisAppliedDecoder.TEMPLATE_ID -> onRules(1, templateId, event, offset);
            case RulesUpgradedDecoder.TEMPLATE_ID -> onRules(seq, templateId, event, offset);
            case AlertSetDecoder.TEMPLATE_ID -> onAlert(AlertStatus.SET, event, offset);
            case AlertCancelledDecoder.TEMPLATE_ID -> onAlert(AlertStatus.CANCELLED, event, offset);
            case AlertTriggeredDecoder.TEMPLATE_ID -> onAlert(AlertStatus.TRIGGERED, event, offset);
            default -> {
                // No report, or that of onOrder or onFill.
            }
        }
    }

    private void onRules(long seq, int templateId, DirectBuffer event, int offset) {
        Rules rules = new Rules(EventKey.idOf("rulesVersion", templateId, event, offset));
        if (execution.firstEntryId == 0 && rules.has(Rules.Feature.ENTRY_IDS)) {
            execution.firstEntryId = seq;
        }
    }

    private void onMmp(MmpTriggeredDecoder event) {
        int owner = names.account(event.accountId()).participantId();
        if (!address(event.sessionId(), owner, lastReportSeq(owner) + 1)) {
            return;
        }
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[BLOCK + MmpReportEncoder.BLOCK_LENGTH]);
        MmpReportEncoder report = new MmpReportEncoder().wrapAndApplyHeader(bytes, 0, header);
        stamp(report.header());
        report.accountId(event.accountId()).instrumentId(event.instrumentId()).mmpGroup(event.mmpGroup());
        report.boughtQty(event.boughtQty()).soldQty(event.soldQty());
        report.frozenUntil(event.frozenUntil()).mmpLimit(event.mmpLimit());
        receivers.forEach(listener -> KeptReports.tell(listener, owner, bytes, 0));
    }

    /** Takes an event that has the state of an order. */
    void onOrder(int templateId, DirectBuffer event, int offset, long entryId) {
        if (begin(view.of(templateId, event, offset).sessionId())) {
            execution.ofOrder(templateId, event, offset, entryId);
            tellExecution();
        }
    }

    private void onAlert(AlertStatus status, DirectBuffer event, int offset) {
        if (begin(alertState.wrap(event, offset + BLOCK).sessionId())) {
            stamp(alert.wrapAndApplyHeader(buffer, 0, header).status(status).header());
            buffer.putBytes(alert.alert().offset(), event, offset + BLOCK, AlertStateDecoder.ENCODED_LENGTH);
            alertCopy.wrap(buffer, BLOCK, alert.sbeBlockLength(), alert.sbeSchemaVersion());
            for (int i = 0; i < receivers.size(); i++) {
                receivers.get(i).onAlertReport(participantId, alertCopy);
            }
        }
    }

    /** The event does not name the sessions of the orders, which may have ended long ago. */
    void onBust(TradeBustedDecoder event, Side side) {
        boolean isBuy = side == Side.BUY;
        int accountId = isBuy ? event.buyAccountId() : event.sellAccountId();
        if (begin(0, names.account(accountId).participantId())) {
            stamp(bust.wrapAndApplyHeader(buffer, 0, header).header());
            bust.tradeId(event.tradeId()).price(event.price()).quantity(event.quantity());
            bust.orderId(isBuy ? event.buyOrderId() : event.sellOrderId());
            bust.clOrdId(isBuy ? event.buyClOrdId() : event.sellClOrdId());
            bust.accountId(accountId).instrumentId(event.instrumentId()).side(side);
            long fee = isBuy ? event.buyFee() : event.sellFee();
            bust.fee(fee);
            boolean hasFee = fee != TradeBustReportEncoder.feeNullValue();
            int version = hasFee ? TradeBustReportEncoder.feeSinceVersion() : 0;
            int length = hasFee ? TradeBustReportEncoder.BLOCK_LENGTH : TradeBustReportEncoder.feeEncodingOffset();
            header.version(version).blockLength(length);
            bustCopy.wrap(buffer, BLOCK, length, version);
            for (int i = 0; i < receivers.size(); i++) {
                receivers.get(i).onTradeBustReport(participantId, bustCopy);
            }
        }
    }

    /** The account decides whose it is, because the participant may have no session left. */
    private void onLiquidation(long seq, int session, Liquidation liquidation) {
        int owner = names.account(liquidation.accountId()).participantId();
        if (!address(Math.max(0, session), owner, lastReportSeq(owner) + 1)) {
            return;
        }
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[BLOCK + LiquidationReportEncoder.BLOCK_LENGTH]);
        LiquidationReportEncoder report = new LiquidationReportEncoder().wrapAndApplyHeader(bytes, 0, header);
        stamp(report.header());
        report.instrumentId(liquidation.instrumentId())
                .accountId(liquidation.accountId())
                .eventSeq(seq)
                .price(liquidation.price())
                .charge(liquidation.charge())
                .positionCause(liquidation.cause());
        new ExactNumber()
                .set(liquidation.change())
                .write(bytes, BLOCK + LiquidationReportEncoder.changeEncodingOffset());
        new ExactNumber()
                .set(liquidation.position())
                .write(bytes, BLOCK + LiquidationReportEncoder.positionEncodingOffset());
        receivers.forEach(listener -> KeptReports.tell(listener, owner, bytes, 0));
    }

    private void tellMassCancelEnded() {
        stamp(cancelReport.wrapAndApplyHeader(buffer, 0, header).header());
        cancelReport.massCancelId(ended.massCancelId());
        cancelReport.found(ended.found()).cancelled(ended.cancelled()).tooLate(ended.tooLate());
        cancelReport.participantId(ended.participantId()).accountId(ended.accountId());
        cancelReport
                .targetSessionId(ended.targetSessionId())
                .instrumentId(ended.instrumentId())
                .side(ended.side());
        cancelReportCopy.wrap(buffer, BLOCK, cancelReport.sbeBlockLength(), cancelReport.sbeSchemaVersion());
        for (int i = 0; i < receivers.size(); i++) {
            receivers.get(i).onMassCancelReport(participantId, cancelReportCopy);
        }
    }

    void onFill(TradeDecoder trade, ReplicaOrder order) {
        if (begin(order.sessionId)) {
            execution.ofFill(trade, order);
            tellExecution();
        }
    }

    /**
     * Numbers a report, and returns whether anybody wants it. The session decides whose it is, because a refused request
     * may name the account of another participant. The house has no session, and gets no reports.
     */
    private boolean begin(int session) {
        return session != 0 && begin(session, names.session(session).participantId());
    }

    private boolean begin(int session, int participant) {
        long reportSeq = lastReportSeq(participant) + 1;
        lastReportSeqs.put(participant, reportSeq);
        return address(session, participant, reportSeq);
    }

    /** Finds those who want a participant's reports from this number on, and returns whether there are any. */
    private boolean address(int session, int participant, long reportSeq) {
        sessionId = session;
        participantId = participant;
        if (subscribers.size() == 1
                && receivers.size() == 1
                && subscribers.get(0).takesAllAs(receivers.get(0))) {
            return true;
        }
        receivers.clear();
        for (int i = 0; i < subscribers.size(); i++) {
            Subscriber each = subscribers.get(i);
            if (reportSeq >= each.fromReportSeq
                    && (each.id == 0 || each.id == participant)
                    && (each.participant == null || each.participant.equals(names.participantName(participantId)))) {
                receivers.add(each.listener);
            }
        }
        return !receivers.isEmpty();
    }

    private void stamp(ReportHeaderEncoder report) {
        boolean isCause = sessionId != 0 && sessionId == transaction.causeSessionId();
        long reportSeq = lastReportSeq(participantId);
        long clientSeq = isCause ? transaction.causeClientSeq() : ReportHeaderEncoder.clientSeqNullValue();
        long logPosition = transaction.logPosition();
        long transactTime = transaction.engineTime();
        // Each report begins its array, and this header begins the report's block.
        byte[] bytes = report.buffer().byteArray();
        putLong(bytes, BLOCK + ReportHeaderEncoder.reportSeqEncodingOffset(), reportSeq);
        putLong(bytes, BLOCK + ReportHeaderEncoder.clientSeqEncodingOffset(), clientSeq);
        putLong(bytes, BLOCK + ReportHeaderEncoder.logPositionEncodingOffset(), logPosition);
        putLong(bytes, BLOCK + ReportHeaderEncoder.transactTimeEncodingOffset(), transactTime);
        putInt(bytes, BLOCK + ReportHeaderEncoder.sessionIdEncodingOffset(), sessionId);
    }

    private void tellExecution() {
        stamp(execution.header());
        for (int i = 0; i < receivers.size(); i++) {
            receivers.get(i).onExecutionReport(participantId, execution.decoder());
        }
    }

    private void tellCancelReject(OrderChangeRejectedDecoder event) {
        stamp(cancelReject.wrapAndApplyHeader(buffer, 0, header).header());
        cancelReject.accountId(event.accountId()).instrumentId(event.instrumentId());
        cancelReject.orderId(event.orderId()).clOrdId(event.clOrdId()).origClOrdId(event.origClOrdId());
        cancelReject.responseTo(event.kind()).reason(event.reason()).rejectField(event.rejectField());
        int texts = OrderCancelRejectEncoder.origClOrdTextEncodingOffset();
        event.getOrigClOrdText(buffer.byteArray(), BLOCK + texts);
        event.getClOrdText(buffer.byteArray(), BLOCK + OrderCancelRejectEncoder.clOrdTextEncodingOffset());
        int version = eventHeader.version();
        int length = version == 0 ? texts : OrderCancelRejectEncoder.refusalEncodingOffset();
        RefusalDecoder refusal = event.refusal();
        if (refusal != null) {
            buffer.putBytes(BLOCK + length, refusal.buffer(), refusal.offset(), RefusalDecoder.ENCODED_LENGTH);
            length = OrderCancelRejectEncoder.BLOCK_LENGTH;
        }
        header.version(version).blockLength(length);
        for (int i = 0; i < receivers.size(); i++) {
            receivers.get(i).onOrderCancelReject(participantId, cancelRejectCopy.wrap(buffer, BLOCK, length, version));
        }
    }

    private void massCancel(int accountId, long id, int instrumentId, Side side) {
        stamp(massCancel.wrapAndApplyHeader(buffer, 0, header).header());
        massCancel
                .accountId(accountId)
                .massCancelId(id)
                .instrumentId(instrumentId)
                .side(side);
    }

    private void tellMassCancel(long affectedOrders, RejectReason reason) {
        massCancel.totalAffectedOrders(affectedOrders).reason(reason);
        massCancelCopy.wrap(buffer, BLOCK, massCancel.sbeBlockLength(), massCancel.sbeSchemaVersion());
        for (int i = 0; i < receivers.size(); i++) {
            receivers.get(i).onOrderMassCancelReport(participantId, massCancelCopy);
        }
    }
}
