package org.tallystick.perf.venue;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * What the benchmark of a venue measures, and for how long.
 *
 * @param settings  further keys of the venue file
 * @param starts    how often each venue is set up. The rounds are divided among the starts
 * @param rounds    at each steady rate; 0 for none
 * @param hasBare   whether nodes and feed processes alone take turns too
 * @param catchUp   the longest wait for the parts after a round
 * @param tolerance the lag above which a growing backlog counts
 */
public record VenueTerms(
        int nodes,
        Map<String, String> settings,
        int starts,
        int rounds,
        boolean hasBare,
        Load warmUp,
        Load steady,
        Load climb,
        Load burst,
        Duration catchUp,
        Duration tolerance) {
    /** Rates in commands a second, each of which is held for the same time. Without a rate, nothing is measured. */
    public record Load(List<Long> rates, Duration length) {}

    /** The number of a start's first round. Both count from 1. */
    int firstRound(int start) {
        return (start - 1) * rounds / starts + 1;
    }
}
