package org.tallystick.testing;

import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * Randomised tests: the same seeds in every run, unless {@code -Dtallystick.seed} gives another.
 */
public final class Seeded {
    private Seeded() {}

    /** What is tried with one seed. */
    @FunctionalInterface
    public interface Trial {
        void run(Random random);
    }

    /** Runs a trial with a number of seeds. A failure names its seed. */
    public static void run(int seeds, Trial trial) {
        for (long seed : seeds(seeds)) {
            try {
                trial.run(new Random(seed));
            } catch (Throwable failure) {
                throw new AssertionError("-Dtallystick.seed=" + seed + ": " + failure.getMessage(), failure);
            }
        }
    }

    /** The given seed, or else the test's default. */
    public static long seed(long byDefault) {
        String given = System.getProperty("tallystick.seed");
        return given == null ? byDefault : Long.parseLong(given);
    }

    /** The same for a test with a property of its own, which takes precedence. */
    public static long seed(String property, long byDefault) {
        return Long.getLong(property, seed(byDefault));
    }

    /** Consecutive seeds, starting at the given one, or else at 1. */
    public static long[] seeds(int count) {
        return LongStream.iterate(seed(1), seed -> seed + 1).limit(count).toArray();
    }

    /** A number from the first to the last, both included. */
    public static long between(RandomGenerator random, long first, long last) {
        return first + random.nextLong(last - first + 1);
    }
}
