package org.tallystick.engine.risk;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;

class TraderBlocksTest {
    @Test
    void shouldHoldTheMoneyOfTheParticipantWithTheHighestId() {
        TraderBlocks blocks = new TraderBlocks();

        blocks.holdMoney(true);
        assertTrue(blocks.concern(MessageLimits.MAX_PARTICIPANT_ID));

        blocks.holdMoney(false);
        assertTrue(blocks.isEmpty());
    }
}
