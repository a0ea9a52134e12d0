package org.tallystick.node.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader and a member that catches up, in simulated time. Rates are in MB a second. */
class IntakeLimitTest {
    private static final long MB = 1_000_000;
    private static final long SECOND_NS = 1_000_000_000;
    private static final int STEPS = 10;

    private long limit;
    private final IntakeLimit intake = new IntakeLimit(
            16 << 20,
            SECOND_NS,
            rate -> {
                limit = rate;
            },
            line -> {});
    private long nowNs;
    private long recorded = MB;
    private long committed = 100 * MB;
    private int limitedSteps;

    @ParameterizedTest
    @CsvSource({"40, 42", "40, 40", "40, 16"})
    void shouldLetAMemberConvergeThatDoesNotGain(double demand, double member) {
        for (int second = 0; second < 60 && recorded < committed; second++) {
            run(1, demand, member);
            assertTrue(limit == IntakeLimit.NONE || limit >= demand * MB / 4);
        }
        assertEquals(committed, recorded);
        assertTrue(limitedSteps > 0);

        intake.onJoined(1, nowNs);
        assertEquals(IntakeLimit.NONE, limit);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"gaining, 40, 46", "stuck, 40, 0", "crawling, 40, 5", "light load, 0.5, 0.4"})
    void shouldNotLimit(String name, double demand, double member) {
        run(120, demand, member);

        assertEquals(0, limitedSteps, name);
    }

    @ParameterizedTest
    @CsvSource({"0", "1"})
    void shouldLiftTheLimitWhenTheMemberFails(double member) {
        run(5, 40, 40);
        assertEquals(20 * MB, limit);

        run(2, 40, member);
        assertEquals(IntakeLimit.NONE, limit);
    }

    @Test
    void shouldLiftTheLimitInAnElection() {
        run(5, 40, 40);
        intake.onJoined(2, nowNs);
        assertEquals(20 * MB, limit);

        intake.update(true, nowNs);
        assertEquals(IntakeLimit.NONE, limit);
    }

    @Test
    void shouldLimitForAMinuteAndThenForAFifthOfTheTime() {
        committed = 1_000_000 * MB;
        run(100, 40, 40);
        assertEquals(60 * STEPS, limitedSteps);

        run(3_000, 40, 40);
        assertEquals(660, limitedSteps / (double) STEPS, 15);
    }

    private void run(int seconds, double demand, double member) {
        for (int step = 0; step < seconds * STEPS; step++) {
            nowNs += SECOND_NS / STEPS;
            limitedSteps += Long.signum(limit);
            committed += (limit == IntakeLimit.NONE ? (long) (demand * MB) : limit) / STEPS;
            recorded = Math.min(committed, recorded + (long) (member * MB) / STEPS);
            intake.update(false, nowNs);
            intake.onProgress(1, recorded, committed, nowNs);
        }
    }
}
