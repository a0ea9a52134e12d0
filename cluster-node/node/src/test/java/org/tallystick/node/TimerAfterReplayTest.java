package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.testing.TestNode;

/** The exchange's timer goes on after a start whose log has more firings than the consensus module's queue has room for. */
@Timeout(120)
class TimerAfterReplayTest {
    /** As many as a quiet market has in ten minutes. */
    private static final int FIRINGS = 6_000;

    private static final long AFTER_NS = TimeUnit.SECONDS.toNanos(1);

    @TempDir
    Path folder;

    @Test
    void shouldFireAfterALongQuietTime() {
        NodeConfig config = TestNode.config(folder);
        AtomicInteger fired = new AtomicInteger();
        try (RunningNode node = new RunningNode(config, (archive, member) -> new HastyTimer(fired))) {
            node.start();
            node.await(() -> fired.get() >= FIRINGS);
        }
        try (RunningNode node = new RunningNode(config)) {
            node.start();
            long readyNs = System.nanoTime();
            node.await(() -> node.counters().get(NodeCounter.TIMER_FIRED) - readyNs > AFTER_NS);
            assertTrue(node.node.isLeader());
        }
    }

    /** Has the exchange's timer fire as fast as it goes. */
    private static final class HastyTimer implements ClusteredService {
        private final AtomicInteger fired;
        private Cluster cluster;

        private HastyTimer(AtomicInteger fired) {
            this.fired = fired;
        }

        @Override
        public void onStart(Cluster started, Image snapshotImage) {
            cluster = started;
        }

        @Override
        public void onNewLeadershipTermEvent(
                long leadershipTermId,
                long logPosition,
                long timestamp,
                long termBaseLogPosition,
                int leaderMemberId,
                int logSessionId,
                TimeUnit timeUnit,
                int appVersion) {
            schedule(timestamp);
        }

        @Override
        public void onTimerEvent(long correlationId, long timestamp) {
            fired.incrementAndGet();
            schedule(timestamp);
        }

        private void schedule(long timestamp) {
            while (!cluster.scheduleTimer(1, timestamp)) {
                cluster.idleStrategy().idle();
            }
        }

        @Override
        public void onSessionOpen(ClientSession session, long timestamp) {}

        @Override
        public void onSessionClose(ClientSession session, long timestamp, CloseReason closeReason) {}

        @Override
        public void onSessionMessage(
                ClientSession session, long timestamp, DirectBuffer buffer, int offset, int length, Header header) {}

        @Override
        public void onTakeSnapshot(ExclusivePublication snapshotPublication) {}

        @Override
        public void onRoleChange(Cluster.Role newRole) {}

        @Override
        public void onTerminate(Cluster ended) {}
    }
}
