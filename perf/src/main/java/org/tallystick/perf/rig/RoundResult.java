package org.tallystick.perf.rig;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * A measured round. Counts and times are those of its steady part; what went wrong is counted in all of it. Times are in
 * nanoseconds from when a message was due; {@code toLog} and {@code fromLog} are null where the log's time is not known, and
 * {@code loss} is null unless the round ended early.
 */
public record RoundResult(
        long ratePerSecond,
        double achievedPerSecond,
        long beganMs,
        long sent,
        long answered,
        long lost,
        long outOfOrder,
        long repeated,
        long refused,
        String loss,
        Histogram times,
        Histogram toLog,
        Histogram fromLog,
        Histogram[] intervals,
        long intervalNs,
        long[] sentInInterval,
        long allocatedBytes) {
    static final String OK = "ok";
    /** Share of the wanted rate that must be answered. */
    private static final double LEAST_SHARE = 0.995;

    private static final List<String> PERCENTILES = List.of("50", "90", "99", "99.9", "99.99", "100");

    /** A round of which only the round trips are known. */
    public static RoundResult ofTimes(long ratePerSecond, long lengthNs, Histogram times) {
        long count = times.getTotalCount();
        return new RoundResult(
                ratePerSecond,
                count * 1e9 / lengthNs,
                System.currentTimeMillis(),
                count,
                count,
                0,
                0,
                0,
                0,
                null,
                times,
                null,
                null,
                new Histogram[] {times.copy()},
                lengthNs,
                new long[] {count},
                0);
    }

    /** The same round, which fails for a reason that its client could not see. */
    public RoundResult spoiledBy(String reason) {
        return new RoundResult(
                ratePerSecond,
                achievedPerSecond,
                beganMs,
                sent,
                answered,
                lost,
                outOfOrder,
                repeated,
                refused,
                loss == null ? reason : reason + ", " + loss,
                times,
                toLog,
                fromLog,
                intervals,
                intervalNs,
                sentInInterval,
                allocatedBytes);
    }

    /** {@code ok} where the round counts, else {@code FAIL: } and the reasons. */
    public String verdict() {
        List<String> reasons = new ArrayList<>();
        if (loss != null) {
            reasons.add(loss);
        }
        if (answered == 0) {
            reasons.add("nothing was answered");
        } else if (achievedPerSecond < LEAST_SHARE * ratePerSecond) {
            reasons.add(String.format(Locale.ROOT, "%,.0f of %,d messages a second", achievedPerSecond, ratePerSecond));
        }
        Map<String, Long> counts = new LinkedHashMap<>();
        counts.put("lost", lost);
        counts.put("out of order", outOfOrder);
        counts.put("answered again", repeated);
        counts.put("refused", refused);
        counts.forEach((what, count) -> {
            if (count > 0) {
                reasons.add(String.format(Locale.ROOT, "%,d %s", count, what));
            }
        });
        return reasons.isEmpty() ? OK : "FAIL: " + String.join(", ", reasons);
    }

    public boolean isGood() {
        return verdict().equals(OK);
    }

    /** Round trips by percentile; empty where nothing was answered. */
    Map<String, Long> percentilesNs() {
        Map<String, Long> percentiles = new LinkedHashMap<>();
        if (times.getTotalCount() > 0) {
            PERCENTILES.forEach(each -> percentiles.put(each, times.getValueAtPercentile(Double.parseDouble(each))));
        }
        return percentiles;
    }
}
