package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.tallystick.node.RunningFile;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.status.RemoteCluster;
import org.tallystick.node.status.StatusReader;

/** The preferred site comes up late, and takes the lead while a client trades. */
@Timeout(300)
@Tag("slow")
@Tag("process")
class PreferredSiteTest {
    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    private TestCluster cluster;
    private int sent;

    @Test
    void shouldHandOverAndKeepSessionsAndOrders() {
        cluster = clusters.ofProcesses(
                3,
                how -> how.setting("site", "a,b,c")
                        .setting("preferredSite", "a")
                        .setting("warmUp", "off"));
        cluster.start();
        List.of(0, 1, 2).forEach(id -> cluster.node(id).stop());
        cluster.node(1).start();
        cluster.node(2).start();
        int first = cluster.awaitLeader();
        TestClient client = cluster.client();
        TestSession operator = client.openMarket();
        TestSession session = client.attach(CancelOnDisconnectTest.session(Duration.ZERO));
        RemoteCluster remote = new RemoteCluster(cluster.members(), null);
        client.await(
                "the leader says why it stays",
                () -> remote.status()
                        .leader()
                        .filter(leader -> leader.site().handover().equals("no member there follows it"))
                        .isPresent());
        assertEquals(0, counter(first, NodeCounter.LEADER_AT_PREFERRED_SITE));

        cluster.node(0).start();
        client.await("member 0 leads", () -> {
            sent += client.tryBids(session, sent + 1, 1);
            return client.within(Duration.ofMillis(10), () -> client.told().contains("leader 0"));
        });
        client.bids(session, sent + 1, 1);

        assertEquals(LongStream.rangeClosed(1, sent + 1).boxed().toList(), session.accepted());
        assertEquals(Map.of(), session.cancelled());
        assertEquals(
                List.of(),
                client.told().stream()
                        .filter(event -> !event.startsWith("leader"))
                        .toList());
        client.await(
                "the metrics show the handover",
                () -> counter(1, NodeCounter.HANDOVERS) + counter(2, NodeCounter.HANDOVERS) == 1
                        && counter(first, NodeCounter.LEADER_AT_PREFERRED_SITE) == 1);
        assertEquals(List.of("a", "b", "c"), sites(remote.status()));
        assertEquals(
                List.of("a", "b", "c"),
                sites(LocalCluster.open(cluster.folder()).status()));
        cluster.awaitAllHave(client.hash(operator));
        cluster.assertSameRecords();
    }

    private long counter(int id, NodeCounter counter) {
        return StatusReader.of(
                        id, RunningFile.read(cluster.folder(id)).orElseThrow().aeronFolder())
                .counters()
                .get(counter);
    }

    private static List<String> sites(ClusterStatus status) {
        return status.nodes().stream().map(node -> node.site().name()).toList();
    }
}
