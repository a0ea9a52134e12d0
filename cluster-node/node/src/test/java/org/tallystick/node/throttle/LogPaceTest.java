package org.tallystick.node.throttle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.node.throttle.PlayedLeader.FLOODER;
import static org.tallystick.node.throttle.PlayedLeader.OTHER;

import org.junit.jupiter.api.Test;
import org.tallystick.codecs.types.ClockMode;

/** A throttle whose log may grow only so fast. Each message of the played log has a length of 1. */
class LogPaceTest {
    private final PlayedLeader leader = new PlayedLeader(MessageRates.DEFAULT, ClockMode.LOG);

    @Test
    void shouldHoldABusyParticipantUntilTheLimitEnds() {
        leader.link.limitLog(10_000);
        leader.run(300, this::flood);
        assertEquals(3_000, leader.countOf(FLOODER), 500);

        leader.link.limitLog(0);
        leader.run(10);
        assertEquals(6_000, leader.countOf(FLOODER));
        assertTrue(leader.isInOrder(FLOODER));
    }

    @Test
    void shouldNeitherDelayALightParticipantNorLetItStarveABusyOne() {
        leader.join(OTHER, OTHER);
        leader.link.limitLog(500);
        leader.run(100, this::flood);
        long before = leader.countOf(FLOODER);

        leader.run(500, () -> assertTrue(leader.order(OTHER) && leader.hasJustLogged()));

        assertTrue(leader.countOf(FLOODER) >= before + 9 * Throttle.QUANTUM);
    }

    private void flood() {
        PlayedLeader.repeat(20, () -> leader.order(FLOODER));
    }
}
