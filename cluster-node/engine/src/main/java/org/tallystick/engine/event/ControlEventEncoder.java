package org.tallystick.engine.event;

import java.nio.ByteOrder;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.EntryIds;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.MassCancelReportEncoder;
import org.tallystick.codecs.entry.MassQuoteReportEncoder;
import org.tallystick.codecs.entry.MmpReportEncoder;
import org.tallystick.codecs.entry.TradeBustReportEncoder;
import org.tallystick.codecs.events.CalendarSetEncoder;
import org.tallystick.codecs.events.CalendarZoneSetEncoder;
import org.tallystick.codecs.events.ClockResetEncoder;
import org.tallystick.codecs.events.CurrentPriceSetEncoder;
import org.tallystick.codecs.events.FrameJoiningSetEncoder;
import org.tallystick.codecs.events.LimitChangedEncoder;
import org.tallystick.codecs.events.MassCancelEndedEncoder;
import org.tallystick.codecs.events.MmpGroupSetEncoder;
import org.tallystick.codecs.events.MmpResetEncoder;
import org.tallystick.codecs.events.MmpSetEncoder;
import org.tallystick.codecs.events.MmpTriggeredEncoder;
import org.tallystick.codecs.events.NextPhaseSetEncoder;
import org.tallystick.codecs.events.ProtectionSetEncoder;
import org.tallystick.codecs.events.ReferencePriceSetEncoder;
import org.tallystick.codecs.events.ScheduleSetEncoder;
import org.tallystick.codecs.events.SharesSetEncoder;
import org.tallystick.codecs.events.StepOverriddenEncoder;
import org.tallystick.codecs.events.TradeBustedEncoder;
import org.tallystick.codecs.events.TraderStatusChangedEncoder;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.FrameJoining;
import org.tallystick.codecs.types.MmpLimit;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Topic;
import org.tallystick.codecs.types.TraderStatus;
import org.tallystick.engine.FrameSink;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.request.LimitSetting;
import org.tallystick.engine.request.MakerLimits;
import org.tallystick.engine.request.MakerScope;
import org.tallystick.engine.request.MassQuote;
import org.tallystick.engine.request.NextPhase;
import org.tallystick.engine.request.OrderFilter;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.RecentTrade;
import org.tallystick.engine.request.Step;

/** The part of {@link FrameEncoder} for the rules of {@code docs/reference/protection.md} and for mass quotes, with their reports. */
abstract class ControlEventEncoder extends OrderEventEncoder {
    private final ReferencePriceSetEncoder referencePriceSet = new ReferencePriceSetEncoder();
    private final MassQuoteReportEncoder quoteReport = new MassQuoteReportEncoder();
    private final MassCancelEndedEncoder massCancelEnded = new MassCancelEndedEncoder();
    private final MassCancelReportEncoder massCancelReport = new MassCancelReportEncoder();
    private final MmpTriggeredEncoder mmpTriggered = new MmpTriggeredEncoder();
    private final MmpReportEncoder mmpReport = new MmpReportEncoder();
    private final MmpResetEncoder mmpReset = new MmpResetEncoder();
    private final NextPhaseSetEncoder nextPhaseSet = new NextPhaseSetEncoder();

    ControlEventEncoder(FrameSink sink, Orders orders, ReportEncoder reports, Consumer<RejectReason> rejects) {
        super(sink, orders, reports, rejects);
    }

    /** Claims space for an event without a group, and wraps its encoder around its SBE block. */
    <E extends MessageEncoderFlyweight> E begin(Topic topic, E event) {
        event.wrap(buffer, writer.claim(topic, event.sbeTemplateId(), 0, event.sbeBlockLength(), 0));
        return event;
    }

    @Override
    public void quoteBegins(MassQuote quote) {
        reports.count(quote.sessionId);
        reports.mute(quote.sessionId);
    }

    /** Makes no event: the sides have had theirs. */
    @Override
    public void quoteApplied(MassQuote quote) {
        reports.mute(0);
        int count = 0;
        for (int side = 0; side < 2 * quote.count; side++) {
            count += quote.isStated(side) ? 1 : 0;
        }
        TermsCodec.write(quote.breach, reports.wrap(quoteReport).refusal());
        MassQuoteReportEncoder.SidesEncoder sides =
                quoteReport.accountId(quote.accountId).quoteId(quote.quoteId).sidesCount(count);
        for (int side = 0; side < 2 * quote.count; side++) {
            if (quote.isStated(side)) {
                sides.next()
                        .orderId(quote.orderIds[side])
                        .clOrdId(quote.clOrdIds[side])
                        .instrumentId(quote.instrumentIds[side / 2])
                        .side(MassQuote.sideOf(side))
                        .reason(quote.reasons[side])
                        .entryId(quote.entryIds[side] == 0 ? EntryIds.ABSENT : quote.entryIds[side]);
                quoteReport.limit(quoteReport.limit() - EntryIds.LENGTH + reports.entryLength());
            }
        }
        int group = reports.state(
                reports.entryLength() == 0 ? 0 : MassQuoteReportEncoder.SidesEncoder.entryIdSinceVersion(),
                MassQuoteReportEncoder.BLOCK_LENGTH);
        int sideLength = MassQuoteReportEncoder.SidesEncoder.entryIdEncodingOffset() + reports.entryLength();
        quoteReport.buffer().putShort(group, (short) sideLength, ByteOrder.LITTLE_ENDIAN);
        reports.appendCounted(quote.sessionId, quoteReport);
    }

    @Override
    public void massCancelEnded(OrderFilter filter) {
        begin(Topic.ORDERS, massCancelEnded)
                .massCancelId(filter.massCancelId)
                .found(filter.cancelled + filter.tooLate)
                .cancelled(filter.cancelled)
                .tooLate(filter.tooLate)
                .participantId(filter.participantId)
                .accountId(filter.accountId)
                .targetSessionId(filter.targetSessionId)
                .instrumentId(filter.instrumentId)
                .side(filter.side)
                .sessionId(filter.sessionId)
                .reason(filter.reason);
        if (filter.reason == CancelReason.MASS_CANCEL) {
            reports.wrap(massCancelReport)
                    .massCancelId(filter.massCancelId)
                    .found(filter.cancelled + filter.tooLate)
                    .cancelled(filter.cancelled)
                    .tooLate(filter.tooLate)
                    .participantId(filter.participantId)
                    .accountId(filter.accountId)
                    .targetSessionId(filter.targetSessionId)
                    .instrumentId(filter.instrumentId)
                    .side(filter.side);
            reports.append(filter.sessionId, massCancelReport);
        }
    }

    @Override
    public void tradeBusted(RecentTrade trade) {
        boolean hasFees = reports.rules().has(Rules.Feature.BUST_FEES);
        TradeBustedEncoder event = new TradeBustedEncoder();
        if (hasFees) {
            beginAs(Topic.TRADES, event, TradeBustedEncoder.buyFeeSinceVersion(), TradeBustedEncoder.BLOCK_LENGTH)
                    .buyFee(trade.fees[0])
                    .sellFee(trade.fees[1]);
        } else {
            beginAs(Topic.TRADES, event, 0, TradeBustedEncoder.buyFeeEncodingOffset());
        }
        event.tradeId(trade.tradeId)
                .price(trade.price)
                .quantity(trade.quantity)
                .buyOrderId(trade.orderIds[0])
                .sellOrderId(trade.orderIds[1])
                .buyClOrdId(trade.clOrdIds[0])
                .sellClOrdId(trade.clOrdIds[1])
                .buyAccountId(trade.accountIds[0])
                .sellAccountId(trade.accountIds[1])
                .instrumentId(trade.instrumentId);
        for (int side = 0; side < 2; side++) {
            TradeBustReportEncoder report = reports.wrap(new TradeBustReportEncoder())
                    .tradeId(trade.tradeId)
                    .price(trade.price)
                    .quantity(trade.quantity)
                    .orderId(trade.orderIds[side])
                    .clOrdId(trade.clOrdIds[side])
                    .accountId(trade.accountIds[side])
                    .instrumentId(trade.instrumentId)
                    .side(MassQuote.sideOf(side))
                    .fee(trade.fees[side]);
            report.limit(
                    hasFees
                            ? reports.state(
                                    TradeBustReportEncoder.feeSinceVersion(), TradeBustReportEncoder.BLOCK_LENGTH)
                            : reports.state(0, TradeBustReportEncoder.feeEncodingOffset()));
            reports.append(trade.sessionIds[side], report);
        }
    }

    @Override
    public void protectionSet(Instrument instrument, PriceProtection protection) {
        PriceProtection.Settings settings = instrument.settings();
        begin(Topic.INSTRUMENTS, new ProtectionSetEncoder())
                .instrumentId(instrument.id())
                .collar(settings.collar())
                .dynamicBand(settings.dynamicBand())
                .staticBand(settings.staticBand())
                .minTicks(settings.minTicks())
                .auctionSeconds(settings.auctionSeconds())
                .randomEndSeconds(settings.randomEndSeconds())
                .referencePrice(protection == null ? PriceProtection.ABSENT : protection.reference())
                .staticReferencePrice(protection == null ? PriceProtection.ABSENT : protection.staticReference());
    }

    @Override
    public void referencePriceSet(Instrument instrument, long price) {
        if (instrument.protection().isAnchored()) {
            beginAs(
                            Topic.INSTRUMENTS,
                            referencePriceSet,
                            ReferencePriceSetEncoder.anchoredSinceVersion(),
                            ReferencePriceSetEncoder.BLOCK_LENGTH)
                    .anchored((short) 1);
        } else {
            beginAs(Topic.INSTRUMENTS, referencePriceSet, 0, ReferencePriceSetEncoder.anchoredEncodingOffset());
        }
        referencePriceSet.instrumentId(instrument.id()).price(price);
    }

    /** Begins an event with the fields that a version of the schema has. */
    <E extends MessageEncoderFlyweight> E beginAs(Topic topic, E event, int version, int blockLength) {
        event.wrap(buffer, writer.claim(topic, event.sbeTemplateId(), version, blockLength, 0));
        return event;
    }

    @Override
    public void calendarSet(String calendar, long fromTimeNs, List<Step> steps) {
        int groupLength = CalendarSetEncoder.StepsEncoder.sbeHeaderSize()
                + steps.size() * CalendarSetEncoder.StepsEncoder.sbeBlockLength();
        int body = writer.claim(
                Topic.INSTRUMENTS, CalendarSetEncoder.TEMPLATE_ID, 0, CalendarSetEncoder.BLOCK_LENGTH, groupLength);
        CalendarSetEncoder.StepsEncoder group = new CalendarSetEncoder()
                .wrap(buffer, body)
                .calendar(calendar)
                .fromTime(fromTimeNs)
                .stepsCount(steps.size());
        for (Step step : steps) {
            group.next()
                    .stepTime(step.timeNs())
                    .randomEndSeconds(step.randomEndSeconds())
                    .phase(step.phase());
        }
    }

    @Override
    public void calendarZoneSet(String calendar, String zone) {
        begin(Topic.INSTRUMENTS, new CalendarZoneSetEncoder())
                .calendar(calendar)
                .zone(zone);
    }

    @Override
    public void scheduleSet(Instrument instrument, String calendar) {
        begin(Topic.INSTRUMENTS, new ScheduleSetEncoder())
                .instrumentId(instrument.id())
                .calendar(calendar);
    }

    @Override
    public void stepOverridden(Instrument instrument, Step step, long movedToNs) {
        begin(Topic.INSTRUMENTS, new StepOverriddenEncoder())
                .instrumentId(instrument.id())
                .stepTime(step.timeNs())
                .movedTo(movedToNs)
                .phase(step.phase());
    }

    @Override
    public void nextPhaseSet(Instrument instrument, NextPhase next) {
        begin(Topic.INSTRUMENTS, nextPhaseSet)
                .instrumentId(instrument.id())
                .nextTime(next.timeNs())
                .latestTime(next.latestNs())
                .nextPhase(next.phase())
                .phaseReason(next.reason());
    }

    @Override
    public void limitChanged(LimitSetting limit) {
        begin(Topic.ACCOUNTS, new LimitChangedEncoder())
                .participantId(limit.owner().participantId())
                .accountId(limit.owner().accountId())
                .targetSessionId(limit.owner().sessionId())
                .instrumentId(limit.instrumentId())
                .limitKind(limit.kind())
                .limitValue(limit.value())
                .permission(limit.permission())
                .dayStartHour(limit.dayStartHour());
    }

    @Override
    public void traderStatusChanged(Owner owner, TraderStatus status) {
        begin(Topic.ACCOUNTS, new TraderStatusChangedEncoder())
                .participantId(owner.participantId())
                .accountId(owner.accountId())
                .targetSessionId(owner.sessionId())
                .status(status);
    }

    @Override
    public void sharesSet(long reservePercent, long guaranteedPercent) {
        begin(Topic.CONTROLS, new SharesSetEncoder())
                .reservePercent(reservePercent)
                .guaranteedPercent(guaranteedPercent);
    }

    @Override
    public void frameJoiningSet(FrameJoining joining) {
        begin(Topic.CONTROLS, new FrameJoiningSetEncoder()).joining(joining);
    }

    @Override
    public void clockReset(long newTimeNs, long previousTimeNs) {
        begin(Topic.CONTROLS, new ClockResetEncoder()).newTime(newTimeNs).previousTime(previousTimeNs);
    }

    @Override
    public void currentPriceSet(Instrument instrument) {
        begin(Topic.INSTRUMENTS, new CurrentPriceSetEncoder())
                .instrumentId(instrument.id())
                .price(instrument.currentPrice())
                .traded((short) (instrument.triggerPrice() == Instrument.NO_PRICE ? 0 : 1));
    }

    @Override
    public void mmpSet(MakerScope scope, MakerLimits limits) {
        begin(Topic.ACCOUNTS, new MmpSetEncoder())
                .accountId(scope.accountId())
                .instrumentId(scope.instrumentId())
                .mmpGroup(scope.group())
                .quantityLimit(limits.quantity())
                .netLimit(limits.net())
                .windowMs(limits.windowMs())
                .freezeMs(limits.freezeMs());
    }

    @Override
    public void mmpGroupSet(MakerScope scope) {
        begin(Topic.ACCOUNTS, new MmpGroupSetEncoder())
                .accountId(scope.accountId())
                .instrumentId(scope.instrumentId())
                .mmpGroup(scope.group());
    }

    @Override
    public void mmpReset(MakerScope scope) {
        begin(Topic.ACCOUNTS, mmpReset)
                .accountId(scope.accountId())
                .instrumentId(scope.instrumentId())
                .mmpGroup(scope.group());
    }

    @Override
    public void mmpTriggered(
            MakerScope scope, MmpLimit limit, long bought, long sold, long frozenUntilNs, int sessionId) {
        begin(Topic.ACCOUNTS, mmpTriggered)
                .accountId(scope.accountId())
                .instrumentId(scope.instrumentId())
                .mmpGroup(scope.group())
                .boughtQty(bought)
                .soldQty(sold)
                .frozenUntil(frozenUntilNs)
                .mmpLimit(limit)
                .sessionId(sessionId);
        reports.append(
                sessionId,
                reports.wrap(mmpReport)
                        .accountId(scope.accountId())
                        .instrumentId(scope.instrumentId())
                        .mmpGroup(scope.group())
                        .boughtQty(bought)
                        .soldQty(sold)
                        .frozenUntil(frozenUntilNs)
                        .mmpLimit(limit));
    }
}
