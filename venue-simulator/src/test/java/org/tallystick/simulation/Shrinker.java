package org.tallystick.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Removes steps from a failed run for as long as the same property breaks. */
final class Shrinker {
    /** Steps that it may play in all: a failure in the ninth year cannot be tried thousands of times. */
    private static final long EFFORT = 300_000;

    private static final int MOST_PRINTED = 2_000;

    private static final int GROUPS = 8;

    private Shrinker() {}

    /** Unless the effort runs out, no single step of the result can go. */
    static Simulation.Result shrink(Simulation simulation, Simulation.Result failed) {
        Simulation.Result best = failed;
        long effort = 0;
        // Whole kinds of step go first: that shortens a long run most, and keeps what needs many days.
        for (int group = 0; group < GROUPS && best.steps().size() > MOST_PRINTED; group++) {
            int dropped = group;
            Simulation.Result result = simulation.run(
                    best.steps().stream()
                            .filter(step -> Plan.NEXT_DAY.equals(step.action())
                                    || Math.floorMod(step.action().hashCode(), GROUPS) != dropped)
                            .toList(),
                    null);
            best = failed.property().equals(result.property()) ? result : best;
        }
        int chunk = Math.max(1, best.steps().size() / 2);
        while (chunk > 0) {
            int before = best.steps().size();
            int from = 0;
            while (from < best.steps().size() && effort < EFFORT) {
                List<Step> fewer = new ArrayList<>(best.steps());
                fewer.subList(from, Math.min(fewer.size(), from + chunk)).clear();
                Simulation.Result result = simulation.run(fewer, null);
                effort += result.steps().size();
                if (failed.property().equals(result.property())) {
                    best = result;
                } else {
                    from += chunk;
                }
            }
            chunk = chunk == 1 && best.steps().size() < before ? 1 : chunk / 2;
        }
        return best;
    }

    /** Many steps would not fit on a command line. */
    private static String argument(List<Step> steps) {
        String text = steps.stream().map(Step::toString).collect(Collectors.joining(" "));
        try {
            return steps.size() <= MOST_PRINTED
                    ? text
                    : "@" + Files.writeString(Files.createTempFile("venue-", ".steps"), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The seed, the steps, and the command that plays them again. */
    static String report(Simulation simulation, Simulation.Result result) {
        return "seed " + simulation.seed() + " fails after " + result.steps().size() + " steps: " + result.failure()
                + "\n  scripts/simulate-venue.sh --seed " + simulation.seed()
                + simulation.switchedOff().stream()
                        .map(fix -> " --without " + fix)
                        .collect(Collectors.joining())
                + (simulation.hasReaders() ? "" : " --engines-only") + " --story --steps '"
                + argument(result.steps()) + "'";
    }
}
