package org.tallystick.engine.snapshot;

import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.snapshot.CalendarChunkDecoder;
import org.tallystick.codecs.snapshot.CalendarChunkEncoder;
import org.tallystick.codecs.snapshot.CalendarZoneRecordDecoder;
import org.tallystick.codecs.snapshot.CalendarZoneRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.ProtectionRecordDecoder;
import org.tallystick.codecs.snapshot.ProtectionRecordEncoder;
import org.tallystick.codecs.snapshot.ScheduleRecordDecoder;
import org.tallystick.codecs.snapshot.ScheduleRecordEncoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.market.Schedule;
import org.tallystick.engine.market.TradingCalendar;
import org.tallystick.engine.request.Step;

/** The calendars, then the protection and the schedule of each instrument. */
final class ProtectionRecords implements SnapshotPart {
    private static final int STEPS_PER_CHUNK = 256;

    private final Exchange exchange;
    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    /** The calendar whose chunks are being read. */
    private String calendar;

    private final List<Step> steps = new ArrayList<>();

    ProtectionRecords(Exchange exchange) {
        this.exchange = exchange;
    }

    @Override
    public void write(SnapshotSink sink) {
        exchange.calendars().all().forEach(each -> write(each, sink));
        exchange.instruments().forEach(instrument -> {
            if (instrument.protection() != null) {
                write(instrument, instrument.protection(), sink);
            }
            if (instrument.schedule() != null && instrument.schedule().isUsed()) {
                write(instrument, instrument.schedule(), sink);
            }
        });
    }

    private void write(TradingCalendar of, SnapshotSink sink) {
        int first = 0;
        do {
            List<Step> chunk = of.steps()
                    .subList(first, Math.min(first + STEPS_PER_CHUNK, of.steps().size()));
            CalendarChunkEncoder record = new CalendarChunkEncoder().wrapAndApplyHeader(buffer, 0, header);
            CalendarChunkEncoder.StepsEncoder group = record.calendar(of.name()).stepsCount(chunk.size());
            for (Step step : chunk) {
                group.next()
                        .stepTime(step.timeNs())
                        .randomEndSeconds(step.randomEndSeconds())
                        .phase(step.phase());
            }
            SnapshotParts.emit(record, sink);
            first += STEPS_PER_CHUNK;
        } while (first < of.steps().size());
        if (!of.zone().isEmpty()) {
            SnapshotParts.emit(
                    new CalendarZoneRecordEncoder()
                            .wrapAndApplyHeader(buffer, 0, header)
                            .calendar(of.name())
                            .zone(of.zone()),
                    sink);
        }
    }

    private void write(Instrument instrument, PriceProtection protection, SnapshotSink sink) {
        PriceProtection.Settings settings = protection.settings();
        SnapshotParts.emit(
                new ProtectionRecordEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .instrumentId(instrument.id())
                        .collar(settings.collar())
                        .dynamicBand(settings.dynamicBand())
                        .staticBand(settings.staticBand())
                        .minTicks(settings.minTicks())
                        .auctionSeconds(settings.auctionSeconds())
                        .randomEndSeconds(settings.randomEndSeconds())
                        .referencePrice(protection.reference())
                        .staticReferencePrice(protection.staticReference()),
                sink);
    }

    private void write(Instrument instrument, Schedule schedule, SnapshotSink sink) {
        SnapshotParts.emit(
                new ScheduleRecordEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .instrumentId(instrument.id())
                        .doneTime(schedule.doneNs)
                        .movedStepTime(schedule.movedStepNs)
                        .movedTo(schedule.movedToNs)
                        .auctionEndTime(schedule.auctionEndNs)
                        .randomEndSeconds(schedule.randomEndSeconds)
                        .prolonged((short) (schedule.isProlonged ? 1 : 0))
                        .held((short) (schedule.isHeld ? 1 : 0))
                        .takenPhase(schedule.takenPhase)
                        .calendar(schedule.calendar == null ? "" : schedule.calendar.name()),
                sink);
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        switch (templateId) {
            case CalendarChunkDecoder.TEMPLATE_ID ->
                read(new CalendarChunkDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder()));
            case CalendarZoneRecordDecoder.TEMPLATE_ID ->
                read(new CalendarZoneRecordDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder()));
            case ProtectionRecordDecoder.TEMPLATE_ID ->
                read(new ProtectionRecordDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder()));
            case ScheduleRecordDecoder.TEMPLATE_ID ->
                read(new ScheduleRecordDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder()));
            default -> {
                return false;
            }
        }
        return true;
    }

    private void read(CalendarChunkDecoder record) {
        if (!record.calendar().equals(calendar)) {
            finish();
            calendar = record.calendar();
        }
        for (CalendarChunkDecoder.StepsDecoder step : record.steps()) {
            steps.add(new Step(step.stepTime(), step.randomEndSeconds(), step.phase()));
        }
    }

    private void read(CalendarZoneRecordDecoder record) {
        finish();
        exchange.calendars().restoreZone(record.calendar(), record.zone());
    }

    /** Completes the calendar that was read last. */
    @Override
    public void finish() {
        if (calendar != null) {
            exchange.calendars().restore(calendar, steps);
            calendar = null;
            steps.clear();
        }
    }

    private void read(ProtectionRecordDecoder record) {
        Instrument instrument = instrument(record.instrumentId());
        long reference = record.referencePrice();
        long staticReference = record.staticReferencePrice();
        boolean areAbsent = reference == PriceProtection.ABSENT && staticReference == PriceProtection.ABSENT;
        boolean arePrices = instrument.checkPrice(reference) == RejectReason.NONE
                && instrument.checkPrice(staticReference) == RejectReason.NONE;
        if (!(areAbsent || arePrices)
                || !isPercent(record.collar())
                || !isPercent(record.dynamicBand())
                || !isPercent(record.staticBand())) {
            throw new SnapshotException("bad protection of instrument " + instrument.id());
        }
        PriceProtection protection = instrument.openProtection();
        protection.references(reference, staticReference);
        protection.set(new PriceProtection.Settings(
                record.collar(),
                record.dynamicBand(),
                record.staticBand(),
                record.minTicks(),
                record.auctionSeconds(),
                record.randomEndSeconds()));
    }

    private static boolean isPercent(long percent) {
        return percent == PriceProtection.ABSENT || percent > 0 && percent <= MessageLimits.HUNDRED_PERCENT;
    }

    private void read(ScheduleRecordDecoder record) {
        finish();
        Schedule schedule = new Schedule();
        schedule.doneNs = record.doneTime();
        schedule.movedStepNs = record.movedStepTime();
        schedule.movedToNs = record.movedTo();
        schedule.auctionEndNs = record.auctionEndTime();
        schedule.randomEndSeconds = record.randomEndSeconds();
        schedule.isProlonged = record.prolonged() != 0;
        schedule.isHeld = record.held() != 0;
        schedule.takenPhase = record.takenPhase();
        exchange.calendars().restore(instrument(record.instrumentId()), schedule, record.calendar());
    }

    private Instrument instrument(int id) {
        Instrument instrument = exchange.instruments().get(id);
        if (instrument == null) {
            throw new SnapshotException("protection or schedule of instrument " + id + ", which does not exist");
        }
        return instrument;
    }
}
