package org.tallystick.node;

import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * Supplies the idle strategies of a service container that has its own thread. The strategy of the thread's
 * {@code AgentRunner} also runs {@code work} after each duty cycle, because Aeron has no other place outside the
 * callbacks where a service may send. The container requests that strategy last. The earlier strategies wait within
 * callbacks, and so run no work.
 */
final class BetweenRounds implements Supplier<IdleStrategy> {
    private final Supplier<IdleStrategy> strategies;
    private final IntSupplier work;
    private int supplied;

    BetweenRounds(Supplier<IdleStrategy> strategies, IntSupplier work) {
        this.strategies = strategies;
        this.work = work;
    }

    @Override
    public IdleStrategy get() {
        IdleStrategy strategy = strategies.get();
        supplied++;
        int number = supplied;
        return new IdleStrategy() {
            @Override
            public void idle(int workCount) {
                strategy.idle(number == supplied ? workCount + work.getAsInt() : workCount);
            }

            @Override
            public void idle() {
                strategy.idle();
            }

            @Override
            public void reset() {
                strategy.reset();
            }
        };
    }
}
