package org.tallystick.node.status;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.tallystick.node.counters.CounterTable;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.local.NodeStatus;

/** The warnings that a status derives from a node's counters. */
class StatusReaderTest {
    @Test
    void shouldWarnOfRulesWithoutAWorkBudget() {
        assertTrue(warningUnder(4).startsWith("under version 4 of the rules, one order can stall every instrument"));
    }

    @Test
    void shouldNotWarnAfterTheUpgrade() {
        assertNull(warningUnder(5));
    }

    @Test
    void shouldNotWarnBeforeGenesis() {
        assertNull(warningUnder(0));
    }

    private static String warningUnder(int rulesVersion) {
        CounterTable counters = new CounterTable().with(NodeCounter.RULES_VERSION, 0, 0, rulesVersion);
        return new StatusReader(0, counters.read(0))
                .status(1, NodeStatus.State.UP, 0, Duration.ZERO)
                .warning();
    }
}
