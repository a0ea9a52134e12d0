package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.tallystick.client.SessionConfig;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.node.ClientDriver;
import org.tallystick.node.Threading;
import org.tallystick.node.storage.ArchiveCatalog;

/**
 * Months of a cluster's life in a minute: the times after which one part gives up another that says nothing are short, and
 * every spell of silence is longer than all of them.
 */
@Timeout(600)
@Tag("process")
class LongLifeTest {
    private static final Duration SILENCE = Duration.ofSeconds(9);
    private static final Duration WINDOW = Duration.ofSeconds(1);
    private static final int ORDERS = 20;
    private static final long FIRST_OF_DEAD = 1_000_000;
    private static final int LOG_STREAM_ID = 100;

    /** Two that are kept and one that is taken or removed, each of the exchange and of the consensus module. */
    private static final int MOST_SNAPSHOT_RECORDINGS = 6;

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    private TestCluster cluster;
    private TestClient client;
    private TestSession session;
    private int deadClients;

    @BeforeEach
    void openMarket() {
        cluster = clusters.ofProcesses(
                        3,
                        how -> how.setting("connectionTimeout", "2s")
                                .setting("stallTimeout", "8s")
                                .setting("snapshotInterval", "2s")
                                .setting("aeron.archive.session.liveness.check.interval", "1ms"))
                .start();
        client = cluster.client();
        session = client.openMarket();
    }

    @Test
    void shouldGoOnAfterEverySilenceAndEveryRestart() throws IOException {
        if (TestClusters.IS_LONG) {
            live();
        } else {
            client.bids(session, 1, ORDERS);
        }
        cluster.restart(cluster.follower());
        int killed = cluster.killLeader();
        cluster.node(killed).start();
        cluster.awaitReady();
        live();
        for (int id = 0; id < cluster.size(); id++) {
            cluster.stopNode(id);
        }
        cluster.start();
        live();

        for (int id = 0; id < cluster.size(); id++) {
            assertOldSnapshotsGone(id);
        }
        cluster.awaitAllHave(client.hash(session));
        cluster.assertSameRecords();
    }

    /** Orders, silence, orders, and a client that dies: its orders go only while the exchange's timer fires. */
    private void live() {
        client.bids(session, session.accepted().size() + 1L, ORDERS);
        client.within(SILENCE, () -> false);
        client.bids(session, session.accepted().size() + 1L, ORDERS);

        tradeAndDie();
        deadClients++;
        assertEquals(
                deadClients * ORDERS,
                cluster.awaitEvents(client, session, " CANCELLED ", deadClients * ORDERS)
                        .lines(" CANCELLED ")
                        .size());
    }

    private void tradeAndDie() {
        try (ClientDriver driver = ClientDriver.launch(Threading.AUTO)) {
            TestClient mortal = cluster.client(driver, TestClient.OPERATOR);
            SessionConfig config = new SessionConfig(
                    TestClient.OPERATOR,
                    "mortal-" + deadClients,
                    0,
                    CancelOnDisconnect.DISCONNECT,
                    WINDOW,
                    1024,
                    1 << 20,
                    Duration.ofMillis(500),
                    Duration.ofSeconds(1),
                    SessionConfig.UNLIMITED);
            mortal.bids(mortal.attach(config), (deadClients + 1) * FIRST_OF_DEAD, ORDERS);
        }
    }

    private void assertOldSnapshotsGone(int id) throws IOException {
        assertTrue(Snapshots.newest(cluster.folder(id)) > 0, () -> "node " + id + " has a snapshot");
        client.await(
                "node " + id + " has removed old snapshots", () -> snapshotRecordings(id) <= MOST_SNAPSHOT_RECORDINGS);
    }

    private long snapshotRecordings(int id) {
        return ArchiveCatalog.read(cluster.folder(id).resolve("archive")).recordings().stream()
                .filter(recording ->
                        recording.streamId() != LOG_STREAM_ID && recording.streamId() != EventStreamFormat.STREAM_ID)
                .count();
    }
}
