package org.tallystick.simulation;

import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.tallystick.simulation.venue.Action;

/** Draws the steps of a run. */
final class Plan {
    static final String AUDIT = "audit";
    static final String NEXT_DAY = "next-day";
    static final int DAYS_A_YEAR = 365;

    private static final int SHORT_DAYS = 3;
    private static final int DICE = 1_000_000;

    private Plan() {}

    /** With 0 days, a short run: three days, dense with faults. */
    static List<Step> of(long seed, int days, Collection<Action> actions) {
        int length = days == 0 ? SHORT_DAYS : days;
        SortedMap<Double, Step> steps = new TreeMap<>();
        for (Action action : actions) {
            // Each action has its own stream, so that a new action leaves the others' steps as they are.
            SplittableRandom random = new SplittableRandom(
                    new SplittableRandom(seed).nextLong() + action.name().hashCode());
            // Runs differ in what they stress: an even mix seldom repeats one rare thing.
            double perDay = days == 0
                    ? action.rate().perShortRun / SHORT_DAYS * random.nextExponential()
                    : action.rate().perYear / DAYS_A_YEAR * random.nextDouble(0.5, 1.5);
            double day = random.nextExponential() / perDay;
            while (day < length) {
                steps.put(day, new Step(action.name(), random.nextInt(2), random.nextInt(DICE)));
                day += random.nextExponential() / perDay;
            }
        }
        SplittableRandom random = new SplittableRandom(seed);
        for (int day = 0; day < length; day++) {
            steps.put(Math.nextDown((double) day), new Step(AUDIT, 0, 0));
            steps.put((double) day, new Step(NEXT_DAY, 0, random.nextInt(DICE)));
        }
        return List.copyOf(steps.values());
    }
}
