package org.tallystick.engine.snapshot;

import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.snapshot.CancelJobRecordDecoder;
import org.tallystick.codecs.snapshot.CancelJobRecordEncoder;
import org.tallystick.codecs.snapshot.LimitsRecordDecoder;
import org.tallystick.codecs.snapshot.LimitsRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.SharesRecordDecoder;
import org.tallystick.codecs.snapshot.SharesRecordEncoder;
import org.tallystick.codecs.snapshot.TraderStatusRecordDecoder;
import org.tallystick.codecs.snapshot.TraderStatusRecordEncoder;
import org.tallystick.codecs.snapshot.ValuePriceRecordDecoder;
import org.tallystick.codecs.snapshot.ValuePriceRecordEncoder;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.TraderStatus;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.market.CancelJob;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.market.ExchangeState;
import org.tallystick.engine.request.LimitSetting;
import org.tallystick.engine.request.OrderFilter;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.risk.LimitSet;
import org.tallystick.engine.risk.Limits;
import org.tallystick.engine.risk.Quotas;
import org.tallystick.engine.risk.TraderBlocks;

/** Quotas, limits, trading blocks, and unfinished kills and mass cancels. What follows from the live orders is recounted. */
final class LimitRecords implements SnapshotPart {
    private final TradingVenue venue;
    private final Exchange exchange;
    private final Orders orders;
    private final ExchangeState state;
    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageHeaderDecoder readHeader = new MessageHeaderDecoder();

    LimitRecords(TradingVenue venue, Orders orders, ExchangeState state) {
        this.venue = venue;
        this.exchange = venue.exchange();
        this.orders = orders;
        this.state = state;
    }

    @Override
    public void write(SnapshotSink sink) {
        Quotas quotas = exchange.quotas();
        if (quotas.reservePercent() != Quotas.FIRST_RESERVE || quotas.guaranteedPercent() != Quotas.FIRST_GUARANTEED) {
            SharesRecordEncoder record = new SharesRecordEncoder().wrapAndApplyHeader(buffer, 0, header);
            SnapshotParts.emit(
                    record.reservePercent(quotas.reservePercent()).guaranteedPercent(quotas.guaranteedPercent()), sink);
        }
        if (!exchange.limits().isEmpty()) {
            writeLimits(sink);
        }
        TraderStatusRecordEncoder status = new TraderStatusRecordEncoder();
        for (TraderBlocks.Block block : exchange.blocks().all()) {
            status.wrapAndApplyHeader(buffer, 0, header)
                    .participantId(block.owner().participantId())
                    .accountId(block.owner().accountId())
                    .targetSessionId(block.owner().sessionId())
                    .status(block.status());
            SnapshotParts.emit(status, sink);
        }
        exchange.cancelJobs().all().forEach(job -> write(job, sink));
    }

    private void writeLimits(SnapshotSink sink) {
        Limits limits = exchange.limits();
        for (int id = venue.participants().next(0);
                id != 0;
                id = venue.participants().next(id)) {
            limits.allOf(id).values().forEach(set -> write(set, sink));
        }
        ValuePriceRecordEncoder record = new ValuePriceRecordEncoder().wrapAndApplyHeader(buffer, 0, header);
        state.forEachListedOrder(order -> {
            long price = limits.keptPrice(order);
            if (price != Orders.NO_PRICE) {
                SnapshotParts.emit(record.orderId(orders.orderId(order)).price(price), sink);
            }
        });
    }

    private void write(LimitSet set, SnapshotSink sink) {
        LimitSet.History history = set.history();
        LimitsRecordEncoder record = new LimitsRecordEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .participantId(set.owner().participantId())
                .accountId(set.owner().accountId())
                .targetSessionId(set.owner().sessionId())
                .instrumentId(set.instrumentId())
                .dayQuantity(history.dayQuantity())
                .dayValue(history.dayValue())
                .dayEndTime(history.dayEndNs())
                .netSold(history.netSold())
                .holdingTradeId(history.holdingTradeId())
                .spentTokens(history.spentTokens())
                .tokenTime(history.tokenTimeNs())
                .dayStartHour(history.dayStartHour());
        List<LimitSetting> settings = set.settings();
        LimitsRecordEncoder.LimitsEncoder group = record.limitsCount(settings.size());
        for (LimitSetting limit : settings) {
            group.next().limitKind(limit.kind()).limitValue(limit.value()).permission(limit.permission());
        }
        SnapshotParts.emit(record, sink);
    }

    private void write(CancelJob job, SnapshotSink sink) {
        OrderFilter filter = job.filter;
        SnapshotParts.emit(
                new CancelJobRecordEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .massCancelId(filter.massCancelId)
                        .cancelled(filter.cancelled)
                        .tooLate(filter.tooLate)
                        .participantId(filter.participantId)
                        .accountId(filter.accountId)
                        .targetSessionId(filter.targetSessionId)
                        .instrumentId(filter.instrumentId)
                        .side(filter.side)
                        .sessionId(filter.sessionId)
                        .reason(filter.reason)
                        .nextOrderId(job.next() == Orders.NONE ? 0 : orders.orderId(job.next()))
                        .endOrderId(job.endOrderId)
                        .visitedAccountId(job.accountId()),
                sink);
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        switch (templateId) {
            case SharesRecordDecoder.TEMPLATE_ID -> {
                SharesRecordDecoder record = new SharesRecordDecoder().wrapAndApplyHeader(from, offset, readHeader);
                require(exchange.controls().setQuotas(record.reservePercent(), record.guaranteedPercent()), "shares");
            }
            case LimitsRecordDecoder.TEMPLATE_ID ->
                read(new LimitsRecordDecoder().wrapAndApplyHeader(from, offset, readHeader));
            case ValuePriceRecordDecoder.TEMPLATE_ID ->
                read(new ValuePriceRecordDecoder().wrapAndApplyHeader(from, offset, readHeader));
            case TraderStatusRecordDecoder.TEMPLATE_ID ->
                read(new TraderStatusRecordDecoder().wrapAndApplyHeader(from, offset, readHeader));
            case CancelJobRecordDecoder.TEMPLATE_ID ->
                read(new CancelJobRecordDecoder().wrapAndApplyHeader(from, offset, readHeader));
            default -> {
                return false;
            }
        }
        return true;
    }

    private void read(LimitsRecordDecoder record) {
        state.finish();
        Owner owner = owner(record.participantId(), record.accountId(), record.targetSessionId());
        int instrumentId = record.instrumentId();
        require(
                instrumentId == Owner.NO_ID || exchange.instruments().get(instrumentId) != null,
                "instrument of a limit");
        for (LimitsRecordDecoder.LimitsDecoder limit : record.limits()) {
            LimitSetting setting = new LimitSetting(
                    owner, instrumentId, limit.limitKind(), limit.limitValue(), limit.permission(), Owner.NO_ID);
            require(exchange.controls().setLimit(setting), "limit");
        }
        LimitSet set = exchange.limits().find(owner, instrumentId);
        require(set != null, "owner without limits");
        set.restore(new LimitSet.History(
                record.dayQuantity(),
                record.dayValue(),
                record.dayEndTime(),
                record.netSold(),
                record.holdingTradeId(),
                record.spentTokens(),
                record.tokenTime(),
                record.dayStartHour()));
    }

    private void read(ValuePriceRecordDecoder record) {
        state.finish();
        int order = exchange.orderIds().find(record.orderId());
        require(order != Orders.NONE, "order that a limit counts");
        exchange.limits().restorePrice(order, record.price());
    }

    private void read(TraderStatusRecordDecoder record) {
        require(
                record.status() == TraderStatus.BLOCKED || record.status() == TraderStatus.KILLED,
                "status of a trader");
        exchange.blocks()
                .set(owner(record.participantId(), record.accountId(), record.targetSessionId()), record.status());
    }

    private void read(CancelJobRecordDecoder record) {
        state.finish();
        SessionRecords.requireSession(venue, record.sessionId());
        OrderFilter filter = new OrderFilter();
        filter.sessionId = record.sessionId();
        filter.askerId = venue.sessions().get(filter.sessionId).participantId();
        filter.massCancelId = record.massCancelId();
        filter.reason = record.reason();
        filter.participantId = record.participantId();
        filter.accountId = record.accountId();
        filter.targetSessionId = record.targetSessionId();
        filter.instrumentId = record.instrumentId();
        filter.side = record.side();
        filter.cancelled = record.cancelled();
        filter.tooLate = record.tooLate();
        require(filter.reason == CancelReason.MASS_CANCEL || filter.reason == CancelReason.KILLED, "mass cancel");
        if (filter.participantId != Owner.NO_ID) {
            owner(filter.participantId, filter.accountId, filter.targetSessionId);
        }
        exchange.cancelJobs()
                .restore(new CancelJob(filter, record.endOrderId(), record.visitedAccountId()), record.nextOrderId());
    }

    private Owner owner(int participantId, int accountId, int sessionId) {
        require(venue.checkOwner(participantId, accountId, sessionId), "owner");
        return new Owner(participantId, accountId, sessionId);
    }

    private static void require(Problem problem, String what) {
        require(problem == null, what + ": " + problem);
    }

    private static void require(boolean condition, String what) {
        if (!condition) {
            throw new SnapshotException("bad " + what);
        }
    }
}
