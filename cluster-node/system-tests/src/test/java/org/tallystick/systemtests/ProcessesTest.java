package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.time.Duration;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.tallystick.testing.Seeded;

/** Nodes that are processes are killed and held while a client trades: it is answered for each order once. */
@Timeout(300)
@Tag("process")
class ProcessesTest {
    private static final int FIRST = 1_000;
    private static final int MORE = 3_000;
    private static final int HOLDS = Integer.getInteger("tallystick.holds", TestClusters.IS_LONG ? 30 : 8);
    private static final int LONGEST_HOLD_MS = 900;

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    private TestCluster cluster;
    private TestClient client;
    private TestSession session;

    @BeforeEach
    void trade() {
        cluster = clusters.ofProcesses(3, how -> how).start();
        client = cluster.client();
        session = client.openMarket();
        client.mixInBundles();
        client.bids(session, 1, FIRST);
    }

    private void assertEachOrderOnce() {
        client.awaitAnswers(session);
        cluster.awaitReady();
        assertEquals(LongStream.rangeClosed(1, FIRST + MORE).boxed().toList(), session.accepted());
        long last = client.hash(session);
        cluster.awaitAllHave(last);
        assertEquals(session.accepted(), cluster.events(last).acceptedOrders());
        cluster.assertSameRecords();
    }

    @Test
    void shouldGoOnUnderAnotherLeaderWhenTheFirstIsHeld() {
        int first = cluster.awaitLeader();
        cluster.isolate(first);
        client.sendBids(session, FIRST + 1, MORE);
        assertNotEquals(first, cluster.awaitLeader());
        client.awaitAnswers(session);

        cluster.reconnect(first);

        assertEachOrderOnce();
    }

    @Test
    @Tag("smoke")
    void shouldGoOnUnderAnotherLeaderWhenTheFirstIsKilled() {
        int sent = client.tryBids(session, FIRST + 1, 100);
        int first = cluster.killLeader();
        client.sendBids(session, FIRST + sent + 1, MORE - sent);
        assertNotEquals(first, cluster.awaitLeader());

        cluster.node(first).start();

        assertEachOrderOnce();
    }

    @Test
    void shouldLoseNothingAcknowledgedWhenAllAreKilled() {
        int sent = client.tryBids(session, FIRST + 1, 1_000);
        for (int id = 0; id < cluster.size(); id++) {
            cluster.process(id).kill();
        }

        cluster.start();

        client.sendBids(session, FIRST + sent + 1, MORE - sent);
        assertEachOrderOnce();
    }

    /** A machine that has no processor for a node does this; votes that come late, too. */
    @Test
    void shouldLoseNothingWhenNodesAreHeldAgainAndAgain() {
        long seed = Seeded.seed(1);
        System.out.println("nodes held " + HOLDS + " times, -Dtallystick.seed=" + seed);
        Random random = new Random(seed);
        int sent = 0;
        for (int i = 0; i < HOLDS; i++) {
            int held = random.nextInt(cluster.size());
            cluster.isolate(held);
            sent += client.tryBids(session, FIRST + sent + 1, Math.min(MORE / HOLDS, MORE - sent));
            pollFor(random.nextInt(LONGEST_HOLD_MS));
            cluster.reconnect(held);
            pollFor(random.nextInt(LONGEST_HOLD_MS / 4));
        }
        client.sendBids(session, FIRST + sent + 1, MORE - sent);
        assertEachOrderOnce();
    }

    private void pollFor(long ms) {
        client.within(Duration.ofMillis(ms), () -> false);
    }
}
