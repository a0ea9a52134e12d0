package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.NodeThread;
import org.tallystick.testing.Polling;

/** The consensus module waits for the service to join the log, and the service waits for what never comes. */
@Timeout(120)
@Tag("slow")
class StuckElectionTest {
    @Test
    void shouldAskToStartAnewBeforeAShortStallTimeoutEndsTheNode(@TempDir Path folder) {
        ExchangeNode node = new ExchangeNode(config(folder), (archive, memberId) -> new NeverJoining());

        NodeFailedException failure = assertThrows(NodeFailedException.class, node::startAndLead);

        assertInstanceOf(StartAnewException.class, failure.getCause());
    }

    @Test
    void shouldLeadOnTheSameDataAfterStartingAnew(@TempDir Path folder) {
        Iterator<ExchangeNode> nodes = List.of(
                        new ExchangeNode(config(folder), (archive, memberId) -> new NeverJoining()),
                        new ExchangeNode(config(folder)))
                .iterator();
        NodeThread thread = NodeThread.ofMember(nodes::next).start();
        try {
            Polling.await(() -> thread.isLeader() || !thread.isRunning());

            thread.assertNoFailure();
            assertTrue(thread.isLeader());
            assertFalse(nodes.hasNext());
        } finally {
            thread.stop();
        }
    }

    @Test
    @Tag("process")
    void shouldRestartADedicatedFollowerWhoseLeaderLeavesBeforeTheServiceHasJoined(@TempDir Path folder) {
        assumeTrue(OS.LINUX.isCurrentOs() && Runtime.getRuntime().availableProcessors() > 1, "needs two cores to pin");
        List<Member> members = Stream.generate(() -> new Member("localhost", TestPorts.next()))
                .limit(3)
                .toList();
        Held held = new Held();
        // The third member is absent. The shorter heartbeat timeout lets the first stand before the second.
        ExchangeNode leader = new ExchangeNode(
                member(folder, 0, members)
                        .heartbeatTimeout(Duration.ofSeconds(1))
                        .build(),
                (archive, memberId) -> new Idle());
        ExchangeNode follower = new ExchangeNode(
                member(folder, 1, members)
                        .heartbeatTimeout(Duration.ofSeconds(20))
                        .threading(Threading.DEDICATED, List.of(0, 0, 0, 1, 1))
                        .build(),
                (archive, memberId) -> held);
        NodeThread thread = new NodeThread(follower).start();
        try {
            try {
                leader.onStart();
                Polling.await(() -> follower.isStarted() && isRecording(follower), () -> {
                    leader.doWork();
                    Polling.pause();
                });
            } finally {
                leader.handOver();
            }
            Polling.await("the leader's log has ended", () -> !isRecording(follower));

            held.isReleased = true;

            Polling.await("the follower gives up", () -> !thread.isRunning());
            assertInstanceOf(StartAnewException.class, thread.thrown().getCause());
        } finally {
            held.isReleased = true;
            thread.stop();
        }
    }

    private static boolean isRecording(ExchangeNode node) {
        CountersReader counters = node.counters();
        return IntStream.rangeClosed(0, counters.maxCounterId())
                .anyMatch(id -> counters.getCounterState(id) == CountersReader.RECORD_ALLOCATED
                        && counters.getCounterTypeId(id) == RecordingPos.RECORDING_POSITION_TYPE_ID);
    }

    private static NodeConfig.Builder member(Path folder, int id, List<Member> members) {
        return NodeConfig.builder(folder.resolve("node-" + id))
                .member(id, members)
                .buffers(new NodeConfig.Buffers(8192, 1 << 20, 1 << 18, 1 << 22, 0, 256 << 20))
                .durability(Durability.MEMORY);
    }

    private static NodeConfig config(Path folder) {
        return NodeConfig.builder(folder)
                .durability(Durability.MEMORY)
                .stallTimeout(Duration.ofSeconds(8))
                .build();
    }

    private static final class NeverJoining extends Idle {
        @Override
        public void onRoleChange(Cluster.Role role) {
            while (role == Cluster.Role.LEADER) {
                cluster.idleStrategy().idle();
            }
        }
    }

    /** A service that blocks its thread after the start, and so joins no log until it is released. */
    private static final class Held extends Idle {
        volatile boolean isReleased;

        @Override
        public int doBackgroundWork(long nowNs) {
            while (!isReleased) {
                cluster.aeron().conductorAgentInvoker().invoke();
                Polling.pause();
            }
            return 0;
        }
    }

    private static class Idle implements ClusteredService {
        Cluster cluster;

        @Override
        public void onStart(Cluster started, Image snapshot) {
            cluster = started;
        }

        @Override
        public void onRoleChange(Cluster.Role role) {}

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
