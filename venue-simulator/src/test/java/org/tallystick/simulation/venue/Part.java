package org.tallystick.simulation.venue;

import java.util.List;

/** Acts on the venue or checks it. It is made before the genesis, and may {@linkplain Shard#listen listen} to shards. */
public interface Part extends AutoCloseable {
    /** The same in every run. */
    default List<Action> actions() {
        return List.of();
    }

    /** After the genesis, before the first step. */
    default void begin() {}

    /** The operator repairs what the last day has left, and the next one begins. */
    default void beginDay(Dice dice) {}

    /** After every step, so it must be cheap. It throws a {@link Violation}. */
    default void check() {}

    /** Once a simulated day, a few times in a short run, and at the end. */
    default void audit() {}

    /** After the last step: ends its faults, and makes its last checks. */
    default void finish() {}

    /** Also after a failure. */
    @Override
    default void close() {}
}
