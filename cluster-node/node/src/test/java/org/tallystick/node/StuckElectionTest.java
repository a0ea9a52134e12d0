package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import java.nio.file.Path;
import java.time.Duration;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The consensus module waits for the service to join the log, and the service waits for what never comes. */
@Timeout(60)
@Tag("slow")
class StuckElectionTest {
    @Test
    void shouldAskToStartAnewBeforeAShortStallTimeoutEndsTheNode(@TempDir Path folder) {
        NodeConfig config = NodeConfig.builder(folder)
                .durability(Durability.MEMORY)
                .stallTimeout(Duration.ofSeconds(8))
                .build();
        ExchangeNode node = new ExchangeNode(config, (archive, memberId) -> new NeverJoining());

        NodeFailedException failure = assertThrows(NodeFailedException.class, node::startAndLead);

        assertInstanceOf(StartAnewException.class, failure.getCause());
    }

    private static final class NeverJoining implements ClusteredService {
        private Cluster cluster;

        @Override
        public void onStart(Cluster started, Image snapshot) {
            cluster = started;
        }

        @Override
        public void onRoleChange(Cluster.Role role) {
            while (role == Cluster.Role.LEADER) {
                cluster.idleStrategy().idle();
            }
        }

        @Override
        public void onSessionOpen(ClientSession session, long timestamp) {}

        @Override
        public void onSessionClose(ClientSession session, long timestamp, CloseReason reason) {}

        @Override
        public void onSessionMessage(
                ClientSession session, long timestamp, DirectBuffer buffer, int offset, int length, Header header) {}

        @Override
        public void onTimerEvent(long correlationId, long timestamp) {}

        @Override
        public void onTakeSnapshot(ExclusivePublication snapshot) {}

        @Override
        public void onTerminate(Cluster ended) {}
    }
}
