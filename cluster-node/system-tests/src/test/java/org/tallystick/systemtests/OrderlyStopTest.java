package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.tallystick.testing.Polling;

/** Each node of three gets SIGTERM in turn, the leader first. */
@Timeout(300)
@Tag("process")
class OrderlyStopTest {
    private static final int ORDERS = 200;

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    private TestCluster cluster;

    @Test
    void shouldHandOverBeforeTheLeaderExitsUnlessNoMajorityStays() {
        // The limits of a handover are parts of this timeout, which a busy machine must not reach.
        cluster = clusters.ofProcesses(
                        3, how -> how.setting("heartbeatTimeout", "3s").setting("warmUp", "off"))
                .start();
        TestClient client = cluster.client();
        TestSession session = client.openMarket();
        int sent = client.tryBids(session, 1, ORDERS / 2);

        int first = cluster.stopLeader();

        int second = IntStream.range(0, cluster.size())
                .filter(id -> cluster.node(id).isLeader())
                .findFirst()
                .orElseThrow(() -> new AssertionError(cluster.node(first).said()));
        assertStopped(first, "the handover to member " + second + " before the stop is complete");
        client.sendBids(session, sent + 1, ORDERS - sent);
        client.awaitAnswers(session);
        assertEquals(LongStream.rangeClosed(1, ORDERS).boxed().toList(), session.accepted());

        int last = cluster.follower();
        cluster.stopNode(second);
        assertStopped(second, "stops without a handover: no majority reports that it stays");
        // The end of the log begins the election, and not the heartbeat timeout.
        Polling.until(cluster.node(last)::said, said -> said.contains("eos=true"));
        cluster.stopNode(last);
        assertStopped(last);
    }

    /** A node that waits until its limit logs that too. */
    private void assertStopped(int id, String... linesAboutHandovers) {
        assertEquals(0, cluster.process(id).awaitExitCode());
        String said = cluster.node(id).said();
        assertEquals(
                List.of(linesAboutHandovers),
                said.lines()
                        .filter(line -> line.contains("handover"))
                        .map(line -> line.replaceAll("^.* (INFO|WARN) | after \\d+ ms$", ""))
                        .toList(),
                said);
    }
}
