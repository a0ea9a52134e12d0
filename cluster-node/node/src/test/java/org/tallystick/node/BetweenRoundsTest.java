package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Test;

class BetweenRoundsTest {
    private final List<Integer> idled = new ArrayList<>();

    private final class Noting implements IdleStrategy {
        @Override
        public void idle(int workCount) {
            idled.add(workCount);
        }

        @Override
        public void idle() {
            idled.add(0);
        }

        @Override
        public void reset() {
            idled.clear();
        }
    }

    @Test
    void shouldWorkOnlyInTheStrategyThatWasSuppliedLast() {
        BetweenRounds strategies = new BetweenRounds(Noting::new, () -> 7);
        IdleStrategy ofAgent = strategies.get();
        IdleStrategy ofRunner = strategies.get();

        ofAgent.idle(0);
        ofRunner.idle(1);

        assertEquals(List.of(0, 8), idled);
    }
}
