package org.tallystick.flow.run;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.RowDetail;

/** Sends calendar rows with the exchange's times. A step right after another stays right after it, at any pace of the flow. */
final class CalendarRows {
    /** The first instant after the last step and its random end, in the flow and in the exchange. */
    private long nextFlowNs = FlowRow.ABSENT;

    private long nextExchangeNs = FlowRow.ABSENT;

    long send(FlowRow last, RowSender to) {
        List<RowDetail.Step> rows =
                last.message().stream().map(row -> (RowDetail.Step) row.detail).toList();
        long flowNs = nextFlowNs;
        long exchangeNs = nextExchangeNs;
        RowDetail.Step first = rows.get(0);
        long fromNs = first.fromNs() == flowNs ? exchangeNs : to.exchangeTime(first.fromNs());
        List<ScheduledStep> steps = new ArrayList<>();
        for (RowDetail.Step row : rows) {
            if (row.phase() != null) {
                long timeNs = row.timeNs() == flowNs ? exchangeNs : to.exchangeTime(row.timeNs());
                int seconds = (int) Math.max(0, row.randomEndSeconds());
                steps.add(new ScheduledStep(timeNs, row.phase(), seconds));
                flowNs = after(row.timeNs(), seconds);
                exchangeNs = after(timeNs, seconds);
            }
        }
        long result = to.session.calendar(first.calendar(), fromNs, steps);
        // A message that was not sent comes again.
        if (result >= 0) {
            nextFlowNs = flowNs;
            nextExchangeNs = exchangeNs;
        }
        return result;
    }

    private static long after(long timeNs, int seconds) {
        long spanNs = TimeUnit.SECONDS.toNanos(seconds) + 1;
        return Math.min(timeNs, Long.MAX_VALUE - spanNs) + spanNs;
    }
}
