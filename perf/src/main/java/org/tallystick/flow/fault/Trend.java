package org.tallystick.flow.fault;

import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How a measure of a node or of the client went over a run. Compared are medians of quarters: a single sample may
 * have met a collection, a snapshot or an election. The growth is empty if there was none.
 */
public record Trend(Measure measure, long start, long end, long greatest, Verdict verdict, String growth) {
    /** Age from which a process counts: before, it compiles its code and fills its buffers. */
    public static final Duration WARM_UP = Duration.ofMinutes(1);

    /** With fewer, there are no quarters to compare. */
    private static final int LEAST_SAMPLES = 8;

    public enum Verdict {
        /** It may grow with the orders. */
        FREE,
        /** No process ran for long enough. */
        TOO_SHORT,
        /** It stayed as it was. */
        FLAT,
        /** It has grown, and must not. */
        GROWS
    }

    /**
     * Judges a measure. A process that is killed and started again begins anew, so there are two comparisons: that
     * over the whole run finds what a restart does not heal, and that over the process that ran longest finds what a
     * restart hides.
     */
    static Optional<Trend> of(Measure measure, List<Sample> samples) {
        List<Sample> taken = samples.stream()
                .filter(sample -> sample.get(measure) != Measure.NONE)
                .toList();
        if (taken.isEmpty()) {
            return Optional.empty();
        }
        List<Sample> warm = taken.stream()
                .filter(sample -> sample.age().compareTo(WARM_UP) >= 0)
                .toList();
        boolean isJudged = measure.isBounded() && warm.size() >= LEAST_SAMPLES;
        List<Sample> shown = warm.size() >= LEAST_SAMPLES ? warm : taken;
        String growth = "";
        if (isJudged) {
            growth = growth(measure, warm, "over the run");
            List<Sample> life = warm.stream().collect(Collectors.groupingBy(Sample::pid)).values().stream()
                    .max(Comparator.comparingInt(List::size))
                    .orElseThrow();
            if (growth.isEmpty() && life.size() >= LEAST_SAMPLES) {
                long minutes = life.get(life.size() - 1).age().toMinutes();
                growth = growth(measure, life, "in a process that ran for " + minutes + " min");
            }
        }
        Verdict verdict = !measure.isBounded()
                ? Verdict.FREE
                : !isJudged ? Verdict.TOO_SHORT : growth.isEmpty() ? Verdict.FLAT : Verdict.GROWS;
        return Optional.of(new Trend(
                measure,
                first(measure, shown),
                last(measure, shown),
                shown.stream().mapToLong(sample -> sample.get(measure)).max().orElseThrow(),
                verdict,
                growth));
    }

    private static String growth(Measure measure, List<Sample> samples, String where) {
        long first = first(measure, samples);
        long last = last(measure, samples);
        return measure.isGrowth(first, last)
                ? measure.text() + " grew from " + measure.format(first) + " to " + measure.format(last) + " " + where
                : "";
    }

    private static long first(Measure measure, List<Sample> samples) {
        return median(measure, samples.subList(0, quarter(samples)));
    }

    private static long last(Measure measure, List<Sample> samples) {
        return median(measure, samples.subList(samples.size() - quarter(samples), samples.size()));
    }

    private static int quarter(List<Sample> samples) {
        return (samples.size() + 3) / 4;
    }

    private static long median(Measure measure, List<Sample> samples) {
        long[] values =
                samples.stream().mapToLong(sample -> sample.get(measure)).toArray();
        Arrays.sort(values);
        return values[values.length / 2];
    }
}
