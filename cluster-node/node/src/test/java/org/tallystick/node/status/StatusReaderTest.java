package org.tallystick.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.tallystick.node.counters.CatchUpProgress;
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

    @Test
    void shouldReportACatchUpAlsoOverTheNetwork() {
        CounterTable counters = new CounterTable()
                .with(NodeCounter.CATCH_UP_BEHIND, 0, 0, 5_000)
                .with(NodeCounter.CATCH_UP_GAIN, 0, 0, -20);
        StatusReader reader = new StatusReader(0, counters.read(0));
        NodeStatus local = reader.status(Path.of("absent"), ProcessHandle.current(), NodeStatus.State.ELECTION, 0);

        NodeStatus remote = MemberAnswer.parse(
                        MemberAnswer.of(0, 3, local.state()).add(local).encode())
                .status();

        assertEquals(new CatchUpProgress(5_000, -20), remote.catchUp());
        assertEquals("catching up: 5,000 bytes behind, not gaining", remote.warning());
        assertNull(reader.status(Path.of("absent"), ProcessHandle.current(), NodeStatus.State.UP, 0)
                .catchUp());
    }

    private static String warningUnder(int rulesVersion) {
        CounterTable counters = new CounterTable().with(NodeCounter.RULES_VERSION, 0, 0, rulesVersion);
        return new StatusReader(0, counters.read(0))
                .status(Path.of("absent"), ProcessHandle.current(), NodeStatus.State.UP, 0)
                .warning();
    }
}
