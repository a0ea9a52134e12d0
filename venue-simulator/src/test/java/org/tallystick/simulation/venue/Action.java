package org.tallystick.simulation.venue;

import java.util.function.BiConsumer;

/**
 * A kind of step. Its body takes all choices from its dice and the present state, and copes with any state, because
 * shrinking removes earlier steps.
 *
 * @param name one word, such as {@code lose-feed-folder}
 */
public record Action(String name, Rate rate, BiConsumer<Shard, Dice> body) {
    /** How often it is drawn, on both shards together. */
    public enum Rate {
        CONSTANTLY(30, 2_000),
        OFTEN(10, 365),
        DAILY(4, 365),
        WEEKLY(1.5, 52),
        MONTHLY(1, 12),
        YEARLY(0.6, 2),
        /** Only where a plan puts it. */
        PLANNED(0, 0);

        public final double perShortRun;
        public final double perYear;

        Rate(double perShortRun, double perYear) {
            this.perShortRun = perShortRun;
            this.perYear = perYear;
        }
    }
}
