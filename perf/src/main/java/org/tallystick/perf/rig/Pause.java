package org.tallystick.perf.rig;

import org.agrona.concurrent.IdleStrategy;

/** What a client does between two polls, given the work count of the last. */
@FunctionalInterface
public interface Pause extends IdleStrategy {
    @Override
    default void idle() {
        idle(0);
    }

    @Override
    default void reset() {
        // A pause does not depend on those before it.
    }
}
