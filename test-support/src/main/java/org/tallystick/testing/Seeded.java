package org.tallystick.testing;

import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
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

    /** Every fourth case from the seed on, or all with {@code -Dtallystick.all.cases=true}. */
    public static <T> List<T> sample(List<T> cases) {
        int every = Boolean.getBoolean("tallystick.all.cases") ? 1 : 4;
        return IntStream.range(0, cases.size())
                .filter(index -> (index - seed(0)) % every == 0)
                .mapToObj(cases::get)
                .toList();
    }

    /** A number from the first to the last, both included. */
    public static long between(RandomGenerator random, long first, long last) {
        return first + random.nextLong(last - first + 1);
    }
}
