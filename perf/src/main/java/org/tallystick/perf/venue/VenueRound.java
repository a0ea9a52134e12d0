package org.tallystick.perf.venue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.tallystick.perf.rig.RoundResult;

/**
 * A load on a venue, and the catch-up after it.
 *
 * @param commands all that were sent, also before the timed part
 * @param fills    the trade reports that the traders received, two for each trade
 * @param problem  what went wrong for the traders; null for nothing
 */
record VenueRound(
        RoundResult result, long commands, long fills, long clientCpuNs, List<PartReading> parts, String problem) {
    /** The round trips of a steady rate, which fail if a part did not keep up. */
    RoundResult judged(Duration tolerance) {
        List<String> reasons = reasons(part -> part.trouble(tolerance));
        return reasons.isEmpty() ? result : result.spoiledBy(String.join(", ", reasons));
    }

    /** Why the venue can take no further round; empty if it can. */
    List<String> breakdowns() {
        return reasons(PartReading::breakdown);
    }

    /** A death ends the wait for the other parts, and explains their troubles. So only the dead are named then. */
    private List<String> reasons(Function<PartReading, Optional<String>> check) {
        List<String> deaths = find(PartReading::death);
        if (!deaths.isEmpty()) {
            return deaths;
        }
        return problem == null ? find(check) : List.of(problem);
    }

    private List<String> find(Function<PartReading, Optional<String>> check) {
        return parts.stream().map(check).flatMap(Optional::stream).toList();
    }

    /** The CPU time for a command of the nodes, or of all other parts. */
    double cpuNs(boolean ofNodes) {
        return perCommand(parts.stream()
                .filter(part -> part.isNode() == ofNodes)
                .mapToLong(PartReading::cpuNs)
                .sum());
    }

    double perCommand(long total) {
        return (double) total / commands;
    }
}
