package org.tallystick.perf.rig;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** How contenders share a machine: each has a turn in every round, and figures are compared within a round. */
public final class Turns {
    private Turns() {}

    /** What a contender does in its turn. */
    @FunctionalInterface
    public interface Turn<T> {
        void take(T contender, int round) throws IOException;
    }

    /** The order of a round, counted from 1. Every second round is reversed, so a drift of the machine favours nobody. */
    public static <T> List<T> order(List<T> contenders, int round) {
        List<T> order = new ArrayList<>(contenders);
        if (round % 2 == 0) {
            Collections.reverse(order);
        }
        return order;
    }

    /** Runs so many rounds, and reports each turn as progress of a stage. */
    public static <T> void take(String stage, List<T> contenders, int rounds, Benchmark.Listener listener, Turn<T> turn)
            throws IOException {
        long done = 0;
        for (int round = 1; round <= rounds; round++) {
            for (T contender : order(contenders, round)) {
                listener.onProgress(stage, "turns", done, (long) rounds * contenders.size());
                turn.take(contender, round);
                done++;
            }
        }
    }

    /** Divides the readings of two contenders, round by round. A {@link Spread} and an {@link Interval} sum the ratios up. */
    public static List<Double> ratios(List<Double> of, List<Double> to) {
        return IntStream.range(0, of.size())
                .mapToObj(i -> of.get(i) / to.get(i))
                .toList();
    }
}
