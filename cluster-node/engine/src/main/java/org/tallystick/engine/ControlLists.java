package org.tallystick.engine;

import java.util.List;
import java.util.Map;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.entry.ListedBlockEncoder;
import org.tallystick.codecs.entry.ListedCapacityEncoder;
import org.tallystick.codecs.entry.ListedDirectoryEncoder;
import org.tallystick.codecs.entry.ListedFreezeEncoder;
import org.tallystick.codecs.entry.ListedLimitEncoder;
import org.tallystick.codecs.entry.ListedProtectionEncoder;
import org.tallystick.codecs.entry.ListedStepEncoder;
import org.tallystick.codecs.entry.ListedZoneEncoder;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.engine.event.ReportEncoder;
import org.tallystick.engine.index.IdRegistry;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.market.Schedule;
import org.tallystick.engine.market.TradingCalendar;
import org.tallystick.engine.request.LimitSetting;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.NextPhase;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Step;
import org.tallystick.engine.risk.LimitSet;
import org.tallystick.engine.risk.TraderBlocks;

/** The entries of the lists of {@code docs/reference/protection.md}, for {@link ListPages}. Each method is false where the page is full. */
final class ControlLists {
    /** The page that is being made. */
    interface Page {
        /** Appends the entry if it fits on the page. */
        boolean offer(MessageEncoderFlyweight entry);

        /** Where the list continues within its participant or instrument; 0 at the start. */
        long place();

        void place(long place);
    }

    /** Places of a set of limits. Cursors are part of the state, so a twelfth kind needs a new number under new rules. */
    private static final int KINDS = 11;

    private final ReportEncoder reports;
    private final Page page;
    private final ListedLimitEncoder listedLimit = new ListedLimitEncoder();
    private final ListedBlockEncoder listedBlock = new ListedBlockEncoder();
    private final ListedProtectionEncoder listedProtection = new ListedProtectionEncoder();
    private final ListedStepEncoder listedStep = new ListedStepEncoder();

    ControlLists(ReportEncoder reports, Page page) {
        this.reports = reports;
        this.page = page;
    }

    /** With an instrument, it lists the limits for that one and those for all. */
    boolean listLimits(Exchange exchange, int participantId, int accountId, int instrumentId, long nowNs) {
        long from = page.place();
        for (Map.Entry<Long, LimitSet> entry :
                exchange.limits().allOf(participantId).tailMap(from / KINDS).entrySet()) {
            LimitSet set = entry.getValue();
            if (!applies(accountId, set.owner().accountId()) || !applies(instrumentId, set.instrumentId())) {
                continue;
            }
            for (LimitSetting limit : set.settings()) {
                page.place(Math.max(from, entry.getKey() * KINDS + limit.kind().ordinal()));
                if (entry.getKey() * KINDS + limit.kind().ordinal() >= from && !list(exchange, set, limit, nowNs)) {
                    return false;
                }
            }
        }
        page.place(0);
        return true;
    }

    private static boolean applies(int wantedId, int id) {
        return wantedId == Owner.NO_ID || id == Owner.NO_ID || id == wantedId;
    }

    private boolean list(Exchange exchange, LimitSet set, LimitSetting limit, long nowNs) {
        long used = limit.kind() == LimitKind.POSITION
                ? exchange.instruments().get(set.instrumentId()).cleared().exposure(set.owner(), new ExactNumber())
                : set.used(limit.kind(), true, nowNs);
        return page.offer(reports.wrap(listedLimit)
                .participantId(set.owner().participantId())
                .accountId(set.owner().accountId())
                .targetSessionId(set.owner().sessionId())
                .instrumentId(set.instrumentId())
                .limitKind(limit.kind())
                .limitValue(limit.value())
                .permission(limit.permission())
                .dayStartHour(limit.dayStartHour())
                .used(used)
                .usedBySells(set.used(limit.kind(), false, nowNs)));
    }

    boolean listBlocks(TraderBlocks blocks, int participantId) {
        for (TraderBlocks.Block block : blocks.from(participantId, page.place())) {
            Owner owner = block.owner();
            page.place(Owner.key(owner.scope(), owner.id()));
            if (!page.offer(reports.wrap(listedBlock)
                    .participantId(owner.participantId())
                    .accountId(owner.accountId())
                    .targetSessionId(owner.sessionId())
                    .status(block.status()))) {
                return false;
            }
        }
        page.place(0);
        return true;
    }

    /** The instrument may be null. */
    boolean listProtection(Instrument instrument) {
        boolean isScheduled = instrument != null
                && instrument.schedule() != null
                && instrument.schedule().isUsed();
        if (instrument == null || instrument.protection() == null && !isScheduled) {
            return true;
        }
        PriceProtection protection = instrument.protection() == null ? new PriceProtection(1) : instrument.protection();
        PriceProtection.Settings settings = protection.settings();
        NextPhase next = isScheduled ? instrument.schedule().published() : NextPhase.NONE;
        TradingCalendar calendar = instrument.calendar();
        List<Step> steps = calendar == null ? List.of() : calendar.steps();
        return page.offer(reports.wrap(listedProtection)
                .instrumentId(instrument.id())
                .collar(settings.collar())
                .dynamicBand(settings.dynamicBand())
                .staticBand(settings.staticBand())
                .minTicks(settings.minTicks())
                .auctionSeconds(settings.auctionSeconds())
                .randomEndSeconds(settings.randomEndSeconds())
                .referencePrice(protection.reference())
                .staticReferencePrice(protection.staticReference())
                .lowerBand(protection.band(false))
                .upperBand(protection.band(true))
                .lowerCollar(protection.collar(false))
                .upperCollar(protection.collar(true))
                .nextTime(next.timeNs())
                .latestTime(next.latestNs())
                .nextPhase(next.phase())
                .phaseReason(next.reason())
                .calendar(calendar == null ? "" : calendar.name())
                .calendarEnd(
                        steps.isEmpty()
                                ? NewOrder.ABSENT
                                : steps.get(steps.size() - 1).timeNs()));
    }

    /** The instrument may be null. */
    boolean listSteps(Instrument instrument) {
        if (instrument != null && instrument.calendar() != null) {
            String zone = instrument.calendar().zone();
            if (page.place() == 0
                    && !zone.isEmpty()
                    && !page.offer(reports.wrap(new ListedZoneEncoder())
                            .instrumentId(instrument.id())
                            .zone(zone))) {
                return false;
            }
            Schedule schedule = instrument.schedule();
            List<Step> steps = instrument.calendar().steps();
            int first = TradingCalendar.countUpTo(steps, Math.max(schedule.doneNs, page.place() - 1));
            for (Step step : steps.subList(first, steps.size())) {
                page.place(step.timeNs());
                if (!page.offer(reports.wrap(listedStep)
                        .instrumentId(instrument.id())
                        .stepTime(schedule.timeOf(step))
                        .randomEndSeconds(step.randomEndSeconds())
                        .phase(step.phase()))) {
                    return false;
                }
            }
        }
        page.place(0);
        return true;
    }

    boolean listFreezes(TraderBlocks blocks, int participantId) {
        for (Owner owner : blocks.freezesFrom(participantId, page.place())) {
            page.place(Owner.key(owner.scope(), owner.id()));
            if (!page.offer(reports.wrap(new ListedFreezeEncoder())
                    .participantId(participantId)
                    .accountId(owner.accountId()))) {
                return false;
            }
        }
        page.place(0);
        return true;
    }

    boolean listCapacities(Capacities capacities) {
        for (; page.place() < Genesis.CAPACITIES.size(); page.place(page.place() + 1)) {
            CapacityKind kind = Genesis.CAPACITIES.get((int) page.place());
            Capacities.Tightest tightest = capacities.tightest(kind);
            if (!page.offer(reports.wrap(new ListedCapacityEncoder())
                    .capacity(capacities.venue().genesis().capacity(kind))
                    .usage(capacities.usage(kind))
                    .fitting(tightest.fitting())
                    .tightestMember(tightest.memberId())
                    .capacityKind(kind))) {
                return false;
            }
        }
        return true;
    }

    ListedDirectoryEncoder directory(TradingVenue venue, boolean showsIds) {
        IdRegistry instruments = venue.exchange().instruments().ids();
        return reports.wrap(new ListedDirectoryEncoder())
                .instrumentRevision(instruments.revision())
                .ownerRevision(venue.ownerRevision())
                .nextInstrumentId(showsIds ? instruments.nextFree() : Owner.NO_ID)
                .nextParticipantId(showsIds ? venue.participants().ids().nextFree() : Owner.NO_ID)
                .nextAccountId(showsIds ? venue.accounts().ids().nextFree() : Owner.NO_ID);
    }
}
