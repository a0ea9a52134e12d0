package org.tallystick.node;

import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * The idle strategies of a service container that has its own thread. That of the thread's runner also does some work after each
 * round: Aeron has no other place outside the callbacks where a service may send. The container asks for the runner's strategy
 * last. The others wait within callbacks, and do no work.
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
