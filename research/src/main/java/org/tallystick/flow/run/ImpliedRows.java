package org.tallystick.flow.run;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.client.calendar.CalendarException;
import org.tallystick.client.calendar.CalendarMessage;
import org.tallystick.client.calendar.TradingCalendar;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.SharesRequestEncoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.RowDetail;
import org.tallystick.node.storage.TextInput;

/**
 * The rows that are sent beside those of a flow's file. They have the number 0 and the flow's own times. They set its
 * {@link FlowProtection}, keep its calendar loaded, and give up the quota reserve before a large flow can meet it.
 */
public final class ImpliedRows {
    /** A file may be a pipe, so its end is unknown. The calendar is loaded twice so far whenever less than this is left. */
    private static final Duration AHEAD = Duration.ofDays(7);

    /**
     * Nine tenths of the smallest capacity limit of a {@link FlowGenesis}. A row adds at most one order to what counts
     * for it.
     */
    private static final long ROWS_WITHIN_SHARES = MessageLimits.MAX_WORK_PER_STEP / 10 * 9;

    private static final long BAND_UNIT = MessageLimits.DECIMAL_ONE / 100;

    private final Instruments instruments;
    private final FlowProtection protection;
    private TradingCalendar calendar;
    private String calendarName = FlowGenesis.OPERATOR;
    private long reserveEndsAtRow = ROWS_WITHIN_SHARES;
    private long loadAtNs;
    private long lastTimeNs = FlowRow.ABSENT;

    /** Reads the calendar file, and checks the bands. */
    public ImpliedRows(Instruments instruments, FlowProtection protection) throws IOException {
        this.instruments = instruments;
        this.protection = protection;
        try {
            calendar =
                    protection.calendar() == null ? null : TradingCalendar.read(protection.calendar(), TextInput::new);
        } catch (CalendarException e) {
            throw fault(e);
        }
        for (InstrumentSpec spec : instruments.all()) {
            if (protection.hasPriceBands() && spec.priceBandPct() > MessageLimits.HUNDRED_PERCENT / BAND_UNIT) {
                throw new IOException("price_band_pct of " + spec.symbol() + " is above 100, which no band can be");
            }
        }
    }

    /** Makes them those of a flow that is this participant, in an exchange that has orders already. */
    void after(String participant, long openOrders) {
        calendarName = participant;
        reserveEndsAtRow -= openOrders;
    }

    /** Makes them those of an exchange with this version of the rules. */
    public ImpliedRows under(int rulesVersion) {
        if (calendar != null && !new Rules(rulesVersion).has(Rules.Feature.SCHEDULED_ENDS)) {
            calendar = calendar.withJoinedDays();
        }
        return this;
    }

    /** For a flow that must leave the quotas as they are. */
    public void keepReserve() {
        reserveEndsAtRow = Long.MAX_VALUE;
    }

    /** What to send ahead of a row; nearly always nothing. */
    public List<FlowRow> before(FlowRow row) throws IOException {
        if (row.command != null
                && row.command.definition().message().templateId() == SharesRequestEncoder.TEMPLATE_ID) {
            keepReserve();
        }
        boolean isDue = lastTimeNs == FlowRow.ABSENT
                || row.number >= reserveEndsAtRow
                || calendar != null && row.timeNs >= loadAtNs;
        List<FlowRow> rows = isDue ? dueBefore(row) : List.of();
        lastTimeNs = row.timeNs;
        return rows;
    }

    private List<FlowRow> dueBefore(FlowRow row) throws IOException {
        boolean isFirst = lastTimeNs == FlowRow.ABSENT;
        lastTimeNs = isFirst ? row.timeNs : lastTimeNs;
        List<FlowRow> rows = new ArrayList<>();
        if (calendar != null && row.timeNs >= loadAtNs) {
            load(row.timeNs, isFirst, rows);
        }
        if (row.number >= reserveEndsAtRow) {
            keepReserve();
            FlowRow shares = row(
                    OperatorCommand.of("SharesRequest").set("reservePercent", 0).set("guaranteedPercent", 0));
            // At the time of the row before, it could bring a timed mark that no row brings.
            shares.timeNs = instruments.hasAssets() ? row.timeNs : shares.timeNs;
            rows.add(shares);
        }
        for (int i = 0; isFirst && i < instruments.count(); i++) {
            long band = instruments.get(i).priceBandPct();
            if (protection.hasPriceBands() && band != FlowRow.ABSENT) {
                rows.add(row(OperatorCommand.of("ProtectionRequest")
                        .set("instrumentId", i + 1L)
                        .set("staticBand", band * BAND_UNIT)));
            }
            if (calendar != null && !instruments.get(i).isAsset()) {
                rows.add(row(OperatorCommand.of("ScheduleRequest")
                        .set("instrumentId", i + 1L)
                        .set("calendar", calendarName)));
            }
        }
        return rows;
    }

    private void load(long timeNs, boolean isFirst, List<FlowRow> rows) throws IOException {
        Instant from = Instant.ofEpochSecond(0, lastTimeNs);
        Instant time = Instant.ofEpochSecond(0, timeNs);
        List<ScheduledStep> steps;
        try {
            // The last step before a flow that begins in 1970 has no time that the exchange could take.
            steps = calendar.steps(from, time.plus(AHEAD.multipliedBy(2))).stream()
                    .filter(step -> step.timeNs() > 0)
                    .toList();
        } catch (IllegalArgumentException e) {
            throw fault(e);
        }
        if (isFirst && steps.isEmpty()) {
            throw new IOException(
                    protection.calendar() + ": it has no trading day near " + time + ", when the flow begins");
        }
        loadAtNs = timeNs + AHEAD.toNanos();
        for (CalendarMessage message : CalendarMessage.of(calendarName, from, steps)) {
            FlowRow last = null;
            for (ScheduledStep step : message.steps()) {
                FlowRow next = row(FlowAction.CALENDAR);
                long randomEnd = step.randomEndSeconds() == 0 ? FlowRow.ABSENT : step.randomEndSeconds();
                next.detail =
                        new RowDetail.Step(calendarName, message.fromTimeNs(), step.timeNs(), step.phase(), randomEnd);
                next.linked = last;
                last = next;
            }
            if (last != null) {
                rows.add(last);
            }
        }
    }

    private IOException fault(IllegalArgumentException cause) {
        return new IOException(protection.calendar() + ": " + cause.getMessage(), cause);
    }

    private FlowRow row(OperatorCommand command) {
        FlowRow row = row(FlowAction.COMMAND);
        row.command = command;
        return row;
    }

    private FlowRow row(FlowAction action) {
        FlowRow row = new FlowRow();
        row.action = action;
        row.timeNs = lastTimeNs;
        return row;
    }
}
