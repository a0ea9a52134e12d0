package org.tallystick.node.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DriverRoundsTest {
    private int waiting;
    private int rounds;
    private long roundNs;
    private DriverRounds driver;

    @BeforeEach
    void start() {
        AgentInvoker invoker = new AgentInvoker(Throwable::printStackTrace, null, new Agent() {
            @Override
            public int doWork() {
                rounds++;
                return waiting > 0 ? waiting-- : 0;
            }

            @Override
            public String roleName() {
                return "driver";
            }
        });
        invoker.start();
        driver = new DriverRounds(invoker, () -> rounds * roundNs);
    }

    @Test
    void shouldDriveTheDriverOnceForAMessageThatIsAlone() {
        waiting = 1;
        assertEquals(1, driver.run());
        assertEquals(1, rounds);
    }

    @Test
    void shouldTakeAllThatHasComeWhereTheThreadIsBusy() {
        keepBusy(DriverRounds.BUSY_AFTER);
        waiting = 5;
        assertEquals(5 + 4 + 3 + 2 + 1, driver.run());
        assertEquals(6, rounds, "until nothing came");
    }

    @Test
    void shouldReturnToTheThreadHoweverMuchComes() {
        keepBusy(DriverRounds.BUSY_AFTER);
        waiting = 1_000;
        driver.run();
        assertEquals(DriverRounds.MOST, rounds);
    }

    @Test
    void shouldNotCountAThreadAsBusyThatHadNothingToDo() {
        keepBusy(DriverRounds.BUSY_AFTER - 1);
        driver.onRound(0);
        keepBusy(1);
        waiting = 5;
        driver.run();
        assertEquals(1, rounds);
    }

    @Test
    void shouldReturnSoonerWhereRoundsAreLong() {
        keepBusy(DriverRounds.BUSY_AFTER);
        waiting = 1_000;
        roundNs = DriverRounds.LONGEST_NS / 2;

        driver.run();

        assertEquals(2, rounds);
    }

    private void keepBusy(int times) {
        for (int i = 0; i < times; i++) {
            driver.onRound(1);
        }
    }
}
