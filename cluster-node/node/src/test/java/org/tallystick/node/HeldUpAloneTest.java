package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.AeronCounters;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.testing.TestNode;

/** A node that is alone, on a machine that holds it up for longer than its heartbeat timeout. */
@Timeout(120)
class HeldUpAloneTest {
    private static final Duration HEARTBEAT_TIMEOUT = Duration.ofMillis(100);

    @Test
    void shouldNeitherWarnNorElect(@TempDir Path folder) throws InterruptedException {
        NodeConfig config = NodeConfig.builder(folder)
                .durability(Durability.MEMORY)
                .heartbeatTimeout(HEARTBEAT_TIMEOUT)
                .build();
        try (TestNode exchange = TestNode.start(config).open()) {
            // This thread drives the node. The orders that follow make its clock catch up within one round.
            Thread.sleep(4 * HEARTBEAT_TIMEOUT.toMillis());
            exchange.bid(1, 100);

            CounterValues counters = CounterValues.read(exchange.node.counters(), 0);
            assertEquals(0, counters.ofAeron(AeronCounters.CLUSTER_CONSENSUS_MODULE_ERROR_COUNT_TYPE_ID));
            assertEquals(1, counters.ofAeron(AeronCounters.CLUSTER_ELECTION_COUNT_TYPE_ID));
        }
    }
}
