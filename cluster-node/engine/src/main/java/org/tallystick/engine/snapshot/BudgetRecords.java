package org.tallystick.engine.snapshot;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.snapshot.AuctionRankRecordDecoder;
import org.tallystick.codecs.snapshot.AuctionRankRecordEncoder;
import org.tallystick.codecs.snapshot.BudgetRecordDecoder;
import org.tallystick.codecs.snapshot.BudgetRecordEncoder;
import org.tallystick.codecs.snapshot.DeferredTrailRecordDecoder;
import org.tallystick.codecs.snapshot.DeferredTrailRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.UncrossRecordDecoder;
import org.tallystick.codecs.snapshot.UncrossRecordEncoder;
import org.tallystick.codecs.snapshot.UncrossSlicesRecordDecoder;
import org.tallystick.codecs.snapshot.UncrossSlicesRecordEncoder;
import org.tallystick.codecs.snapshot.WaitingChangeRecordDecoder;
import org.tallystick.codecs.snapshot.WaitingChangeRecordEncoder;
import org.tallystick.codecs.snapshot.WorkUsageRecordDecoder;
import org.tallystick.codecs.snapshot.WorkUsageRecordEncoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.market.ExchangeState;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.market.Uncrosses;
import org.tallystick.engine.market.WorkBudget;

/** What is used of the work budget, and the uncrosses and trailing stops that wait for it. */
final class BudgetRecords implements SnapshotPart {
    private final Exchange exchange;
    private final ExchangeState market;
    private final WorkBudget budget;
    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final WaitingChangeRecordEncoder waitingChange = new WaitingChangeRecordEncoder();
    private final AuctionRankRecordEncoder rank = new AuctionRankRecordEncoder();

    BudgetRecords(Exchange exchange, ExchangeState market) {
        this.exchange = exchange;
        this.market = market;
        budget = exchange.budget();
    }

    @Override
    public void write(SnapshotSink sink) {
        WorkBudget.Shared shared = budget.shared();
        if (shared.turnUnits != 0 || shared.dueEvents != 0 || shared.firstInstrumentId != 0) {
            SnapshotParts.emit(
                    new BudgetRecordEncoder()
                            .wrapAndApplyHeader(buffer, 0, header)
                            .turnUnits(shared.turnUnits)
                            .dueEvents(shared.dueEvents)
                            .firstInstrumentId(shared.firstInstrumentId),
                    sink);
        }
        WorkUsageRecordEncoder usage = new WorkUsageRecordEncoder();
        budget.forEachUser((participantId, debt, turn) -> SnapshotParts.emit(
                usage.wrapAndApplyHeader(buffer, 0, header)
                        .debt(debt)
                        .turnUnits(turn)
                        .participantId(participantId),
                sink));
        exchange.instruments().forEach(instrument -> writeUncross(instrument, sink));
        DeferredTrailRecordEncoder trail = new DeferredTrailRecordEncoder();
        market.forEachDeferredTrail((orderId, price) -> SnapshotParts.emit(
                trail.wrapAndApplyHeader(buffer, 0, header).orderId(orderId).price(price), sink));
    }

    private void writeUncross(Instrument instrument, SnapshotSink sink) {
        Uncrosses.Unfinished uncross = instrument.unfinishedUncross();
        if (uncross != null) {
            SnapshotParts.emit(
                    new UncrossRecordEncoder()
                            .wrapAndApplyHeader(buffer, 0, header)
                            .price(uncross.price())
                            .instrumentId(instrument.id())
                            .nextPhase(uncross.next())
                            .phaseReason(uncross.reason()),
                    sink);
        }
        if (uncross != null && uncross.slices() > 0) {
            SnapshotParts.emit(
                    new UncrossSlicesRecordEncoder()
                            .wrapAndApplyHeader(buffer, 0, header)
                            .slices(uncross.slices())
                            .instrumentId(instrument.id()),
                    sink);
        }
        market.forEachAuctionRank(
                instrument,
                (orderId, worstPrice) -> SnapshotParts.emit(
                        rank.wrapAndApplyHeader(buffer, 0, header)
                                .orderId(orderId)
                                .worstPrice(worstPrice),
                        sink));
        market.forEachWaitingChange(
                instrument,
                change -> SnapshotParts.emit(
                        waitingChange
                                .wrapAndApplyHeader(buffer, 0, header)
                                .orderId(change.orderId)
                                .reducedQty(change.reducedQty)
                                .cancelReason(change.cancelReason)
                                .followsPosition((short) (change.followsPosition ? 1 : 0)),
                        sink));
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        MessageHeaderDecoder head = new MessageHeaderDecoder();
        switch (templateId) {
            case BudgetRecordDecoder.TEMPLATE_ID ->
                read(new BudgetRecordDecoder().wrapAndApplyHeader(from, offset, head));
            case WorkUsageRecordDecoder.TEMPLATE_ID ->
                read(new WorkUsageRecordDecoder().wrapAndApplyHeader(from, offset, head));
            case UncrossRecordDecoder.TEMPLATE_ID -> {
                UncrossRecordDecoder record = new UncrossRecordDecoder().wrapAndApplyHeader(from, offset, head);
                market.restoreUncross(
                        record.instrumentId(),
                        new Uncrosses.Unfinished(record.price(), 0, record.nextPhase(), record.phaseReason()));
            }
            case UncrossSlicesRecordDecoder.TEMPLATE_ID -> {
                UncrossSlicesRecordDecoder record =
                        new UncrossSlicesRecordDecoder().wrapAndApplyHeader(from, offset, head);
                market.restoreSlices(record.instrumentId(), record.slices());
            }
            case AuctionRankRecordDecoder.TEMPLATE_ID -> {
                AuctionRankRecordDecoder record = new AuctionRankRecordDecoder().wrapAndApplyHeader(from, offset, head);
                market.restoreAuctionRank(record.orderId(), record.worstPrice());
            }
            case WaitingChangeRecordDecoder.TEMPLATE_ID -> {
                WaitingChangeRecordDecoder record =
                        new WaitingChangeRecordDecoder().wrapAndApplyHeader(from, offset, head);
                market.restoreWaitingChange(
                        record.orderId(), record.reducedQty(), record.cancelReason(), record.followsPosition() != 0);
            }
            case DeferredTrailRecordDecoder.TEMPLATE_ID -> {
                DeferredTrailRecordDecoder record =
                        new DeferredTrailRecordDecoder().wrapAndApplyHeader(from, offset, head);
                market.restoreDeferredTrail(record.orderId(), record.price());
            }
            default -> {
                return false;
            }
        }
        require(budget.isInForce());
        return true;
    }

    private void read(BudgetRecordDecoder record) {
        require(record.turnUnits() >= 0 && record.dueEvents() >= 0 && record.firstInstrumentId() >= 0);
        budget.shared().turnUnits = record.turnUnits();
        budget.shared().dueEvents = record.dueEvents();
        budget.shared().firstInstrumentId = record.firstInstrumentId();
    }

    private void read(WorkUsageRecordDecoder record) {
        int id = record.participantId();
        require(id >= 0 && id <= MessageLimits.MAX_PARTICIPANT_ID && record.debt() >= 0 && record.turnUnits() >= 0);
        budget.restore(id, record.debt(), record.turnUnits());
    }

    private static void require(boolean canBe) {
        if (!canBe) {
            throw new SnapshotException("a record of the work budget that these rules cannot have");
        }
    }
}
