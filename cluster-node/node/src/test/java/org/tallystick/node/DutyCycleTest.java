package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class DutyCycleTest {
    private static final Duration LONGEST_WAIT = Duration.ofMillis(200);

    private final FailStop failStop = new FailStop((part, error) -> {}, cause -> "");
    private final DutyCycle cycle = new DutyCycle(failStop, LONGEST_WAIT);
    private final IdleStrategy idle = cycle.idleStrategy();
    private int rounds;

    @Test
    void shouldDriveTheOthersWhileOneWaits() {
        cycle.add("worker", 1, () -> ++rounds);
        cycle.add("waiter", 1, () -> {
            while (rounds < 10) {
                idle.idle();
            }
            return 0;
        });
        cycle.run();
        assertEquals(10, rounds);
    }

    @Test
    void shouldBeContinuedWhereSomethingWasMadeForTheNextRound() {
        int[] done = {0, 0};
        cycle.addServing("driver", 1, () -> done[0]);
        cycle.add("maker", 1, () -> done[1]);
        done[0] = 5;
        assertEquals(5, cycle.run());
        assertFalse(cycle.isToBeContinued(), "the maker has seen it");
        done[1] = 1;
        assertEquals(6, cycle.run());
        assertTrue(cycle.isToBeContinued());
    }

    @Test
    void shouldDriveAPartBehindTheOneThatGivesItWork() {
        List<String> driven = new ArrayList<>();
        cycle.add("service", 1, () -> driven.add("service") ? 0 : 1);
        cycle.add("consensus", 1, () -> driven.add("consensus") ? 0 : 1);
        cycle.moveToEnd("service");
        cycle.run();
        assertEquals(List.of("consensus", "service"), driven);
    }

    @Test
    void shouldLetAPartWaitAlone() {
        long beganNs = System.nanoTime();
        cycle.add("waiter", 1, () -> {
            while (System.nanoTime() - beganNs < 2 * LONGEST_WAIT.toNanos()) {
                idle.idle();
            }
            return 0;
        });
        cycle.run();
        assertNull(failStop.failure());
    }

    @Test
    void shouldNotLetOneWaitForEverForAnotherThatWaits() {
        cycle.add("outer", 1, () -> {
            while (true) {
                idle.idle();
            }
        });
        cycle.add("inner", 1, () -> {
            while (true) {
                idle.idle();
            }
        });
        assertThrows(AgentTerminationException.class, cycle::run);
        assertInstanceOf(StartAnewException.class, failStop.failure().getCause());
    }

    @Test
    void shouldNotTakeSlowProgressForThat() {
        long beganNs = System.nanoTime();
        cycle.add("outer", 1, () -> {
            while (rounds == 0) {
                idle.idle();
            }
            return 0;
        });
        cycle.add("inner", 1, () -> {
            while (System.nanoTime() - beganNs < 3 * LONGEST_WAIT.toNanos()) {
                idle.idle(0);
                idle.idle(1);
            }
            return ++rounds;
        });
        cycle.run();
        assertNull(failStop.failure());
    }
}
