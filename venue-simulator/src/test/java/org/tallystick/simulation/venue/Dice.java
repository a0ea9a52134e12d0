package org.tallystick.simulation.venue;

import java.util.SplittableRandom;
import java.util.function.ToLongFunction;

/** The random choices of one step. */
public final class Dice {
    private final SplittableRandom random;

    public Dice(long seed) {
        random = new SplittableRandom(seed);
    }

    public long nextLong() {
        return random.nextLong();
    }

    public int below(int bound) {
        return random.nextInt(bound);
    }

    /** Both ends are possible. */
    public int between(int first, int last) {
        return first + below(last - first + 1);
    }

    public boolean oneIn(int times) {
        return below(times) == 0;
    }

    @SafeVarargs
    public final <T> T of(T... choices) {
        return choices[below(choices.length)];
    }

    /** Any value of an enumeration of the schemas but the last, which stands for none. */
    public <T extends Enum<T>> T value(T[] values) {
        return values[below(values.length - 1)];
    }

    /** Null if there is none. The choice stays the same when other candidates go, which lets a sequence shrink. */
    public <T> T pick(Iterable<T> candidates, ToLongFunction<T> id) {
        long salt = nextLong();
        T best = null;
        long least = Long.MAX_VALUE;
        for (T candidate : candidates) {
            long rank = new SplittableRandom(salt + id.applyAsLong(candidate)).nextLong();
            if (rank <= least) {
                least = rank;
                best = candidate;
            }
        }
        return best;
    }
}
