package org.tallystick.perf.floor;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;

/** Finds the batch interval with the lowest p99. The median of its rounds counts, so one odd round decides nothing. */
final class BatchIntervals {
    /** The p99 of a round that failed. */
    static final long FAILED = Long.MAX_VALUE;

    private static final long[] CANDIDATES_US = {0, 125, 250, 500, 700, 1_000, 1_400, 2_000, 2_800, 4_000, 8_000, 16_000
    };
    private static final int PASSES = 3;

    private final Map<Long, List<Long>> tailsNs = new TreeMap<>();

    /** Tries the candidates; {@code trial} returns the p99 for an interval, both in nanoseconds. */
    void search(LongUnaryOperator trial) {
        for (int pass = 0; pass < PASSES; pass++) {
            for (long intervalUs : CANDIDATES_US) {
                long intervalNs = intervalUs * 1_000;
                // Some messages wait for nearly a whole interval, so one that is longer than the best p99 cannot win.
                if (tailsNs.isEmpty() || intervalNs <= Math.max(bestNs(), medianNs(bestNs()))) {
                    add(intervalNs, trial.applyAsLong(intervalNs));
                }
            }
        }
    }

    void add(long intervalNs, long p99Ns) {
        tailsNs.computeIfAbsent(intervalNs, any -> new ArrayList<>()).add(p99Ns);
    }

    long bestNs() {
        return Collections.min(tailsNs.keySet(), Comparator.comparingLong(this::medianNs));
    }

    private long medianNs(long intervalNs) {
        List<Long> sorted = tailsNs.get(intervalNs).stream().sorted().toList();
        return sorted.get(sorted.size() / 2);
    }

    /** Each interval that was tried, with its p99, in microseconds. */
    String describe() {
        return tailsNs.keySet().stream()
                .map(each -> micros(each) + ": " + micros(medianNs(each)))
                .collect(Collectors.joining("; "));
    }

    private static String micros(long timeNs) {
        return timeNs == FAILED ? "failed" : String.format(Locale.ROOT, "%,d", timeNs / 1_000);
    }
}
