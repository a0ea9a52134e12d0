package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamReader;
import org.tallystick.flow.fault.ClientDriverProcess;
import org.tallystick.node.Member;
import org.tallystick.node.local.NodeHost;
import org.tallystick.node.storage.WholeFile;
import org.tallystick.testing.Polling;

/** Members stop in order, and return under their names at other addresses of loopback, as pods do. */
@Timeout(240)
@Tag("process")
class MovingMembersTest {
    private static final int ORDERS = 100;

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    /** The last byte of each member's address; 0 while its name does not resolve. */
    private final int[] addresses = {10, 11, 12};

    private static String name(int id) {
        return "node-" + id + ".test";
    }

    private Path hosts() {
        return clusters.folder().resolve("hosts");
    }

    private void name(int id, int address) throws IOException {
        addresses[id] = address;
        WholeFile.write(
                hosts(),
                IntStream.range(0, addresses.length)
                        .filter(each -> addresses[each] != 0)
                        .mapToObj(each -> "127.0.0." + addresses[each] + " " + name(each) + "\n")
                        .collect(Collectors.joining("", "127.0.0.1 localhost\n", "")));
    }

    @Test
    void shouldHandOverAndFollowMembersToNewAddresses() throws IOException {
        String ownNames = "-Djdk.net.hosts.file=" + hosts();
        TestCluster cluster = clusters.ofProcesses(
                3,
                how -> how.setting("heartbeatTimeout", "4s")
                        .setting("mtu", "1216")
                        .hosts(IntStream.range(0, 3)
                                .mapToObj(id -> new NodeHost(name(id), List.of(), List.of()))
                                .toList()));
        name(0, addresses[0]);
        IntStream.range(0, 3).forEach(id -> cluster.process(id).jvmFlags(ownNames));
        cluster.start();
        NodeHost desk = new NodeHost("localhost", List.of(), List.of(ownNames, "-Daeron.mtu.length=1216"));
        try (ClientDriverProcess driver = ClientDriverProcess.start(desk, clusters.folder());
                TestClient client = new TestClient(
                        driver.folder(), Member.ingressEndpoints(cluster.members()), TestClient.OPERATOR)) {
            client.mixInBundles();
            TestSession session = client.openMarket();
            int follower = cluster.follower();
            int leader = cluster.awaitLeader();
            int third = 3 - follower - leader;
            try (EventStreamReader reader = readerOf(driver, cluster.members().get(follower))) {
                assertTrue(reader.pollUntil(1, Polling.TIMEOUT));
                move(cluster, follower, client, session);
                move(cluster, leader, client, session);
                String said = cluster.node(third).said();
                assertTrue(said.contains("the leader hands over"), said);

                // Only members that have moved are left, and no name resolves.
                for (int id = 0; id < 3; id++) {
                    name(id, 0);
                }
                cluster.stopNode(third);
                client.bids(session, 1 + 2 * ORDERS, ORDERS);

                assertEquals(3 * ORDERS, session.accepted().size());
                assertTrue(reader.pollUntil(client.hash(session), Polling.TIMEOUT), "the reader has followed");
            }
        }
    }

    private static EventStreamReader readerOf(ClientDriverProcess driver, Member member) {
        return new EventStreamReader(
                EventStreamConfig.of(driver.folder(), List.of("aeron:udp?endpoint=" + member.archive())),
                (seq, topic, templateId, buffer, offset, length) -> {});
    }

    /** The member misses orders while it is down, so it has to catch up at its new address. */
    private void move(TestCluster cluster, int id, TestClient client, TestSession session) throws IOException {
        int next = addresses[id] + 10;
        cluster.stopNode(id);
        name(id, 0);
        client.bids(session, 1 + session.accepted().size(), ORDERS);
        name(id, next);
        cluster.node(id).start();
        client.await("node " + id + " takes part at its new address", cluster.node(id)::isReady);
    }
}
