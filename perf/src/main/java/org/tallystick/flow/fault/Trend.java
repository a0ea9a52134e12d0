package org.tallystick.flow.fault;

import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.tallystick.flow.fault.SampleTaker.Sample;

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

    /** What is measured of a process and of its data, and how much of it may be added before it counts as growth. */
    public enum Measure {
        /** Memory in use, what is shared and mapped included. */
        RESIDENT_BYTES("memory"),
        /** Memory of its own: heap, code, stacks. Not of the client, whose heap grows into what the machine has. */
        OWN_BYTES("memory of its own", 32L << 20, 0.1),
        /** Heap in use after a collection. */
        HEAP_BYTES("heap", 32L << 20, 0.25),
        THREADS("threads", 4, 0.1),
        /** Open files, sockets and pipes. A leader has some 30 more than a follower, one for each stream. */
        OPEN_FILES("open files", 50, 0.1),
        /**
         * Memory in the folder of the media driver. The buffers of its streams are filled little by little: some 100 MB.
         */
        SHARED_BYTES("shared memory", 100L << 20, 0.1),
        /** Recordings of snapshots; each snapshot has two. */
        SNAPSHOT_RECORDINGS("snapshot recordings", 4, 0),
        // The rest grows with the orders.
        ARCHIVE_FILES("archive files"),
        LOG_BYTES("log"),
        EVENT_BYTES("event stream"),
        DISK_BYTES("disk");

        /** Value where there is none. */
        public static final long NONE = -1;

        private final String text;
        /** What may be added before it counts as growth; negative if it may grow without bound. */
        private final long allowance;

        private final double share;

        Measure(String text) {
            this(text, -1, 0);
        }

        Measure(String text, long allowance, double share) {
            this.text = text;
            this.allowance = allowance;
            this.share = share;
        }

        public String text() {
            return text;
        }

        public String column() {
            return name().toLowerCase(Locale.ROOT);
        }

        public String format(long value) {
            return name().endsWith("_BYTES")
                    ? String.format(Locale.ROOT, "%,.0f MB", value / 1e6)
                    : String.format(Locale.ROOT, "%,d", value);
        }

        /** Whether it must stay flat, however many orders come. */
        public boolean isBounded() {
            return allowance >= 0;
        }

        /** Whether a later value is so much more than an earlier one that it counts as growth. */
        boolean isGrowth(long earlier, long later) {
            return isBounded() && later - earlier > Math.max(allowance, (long) (earlier * share));
        }
    }
}
