package org.tallystick.node.throttle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.node.throttle.PlayedLeader.FLOODER;
import static org.tallystick.node.throttle.PlayedLeader.OTHER;
import static org.tallystick.node.throttle.PlayedLeader.repeat;

import io.aeron.cluster.client.AeronCluster;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.bundle.BundleWriter;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.testing.Seeded;

/** A bundle gains its sender nothing over the others. The figures are those of {@link ThrottleTest}. */
final class ThrottledBundlesTest {
    private static final int GATEWAY = 9;
    private static final int SIZE = 50;
    private static final int[] ORDERS =
            IntStream.generate(() -> FLOODER).limit(SIZE).toArray();

    private PlayedLeader leader = new PlayedLeader(MessageRates.DEFAULT, ClockMode.LOG);

    private void flood() {
        repeat(2, () -> leader.bundle(FLOODER, ORDERS));
    }

    private void assertLoggedOnceInOrder(int count) {
        assertEquals(
                LongStream.rangeClosed(1, count).boxed().toList(),
                leader.log.stream().map(PlayedLeader.Entry::number).toList());
        assertFalse(leader.throttle.holdsMessages());
    }

    @Test
    void shouldAppendABundleThatPassesAtOnceAsOneEntry() {
        flood();
        assertLoggedOnceInOrder(2 * SIZE);
        assertEquals(2, leader.entries);
    }

    @Test
    void shouldKeepBundlesToTheSharedRate() {
        leader = new PlayedLeader(new MessageRates(5_000, 0, 0), ClockMode.LOG);
        leader.join(OTHER, OTHER);
        leader.run(2_000, () -> {
            leader.order(OTHER);
            assertTrue(leader.hasJustLogged());
            flood();
        });
        assertEquals(1_024 + 2 * 5_000, leader.countOf(FLOODER), 10);
        assertTrue(leader.isInOrder(FLOODER));
        assertEquals(0, leader.link.shed());
    }

    @Test
    void shouldKeepBundlesToTheBacklog() {
        leader.join(OTHER, OTHER);
        leader.isApplying = false;
        leader.run(100, this::flood);
        assertEquals(CommitWindow.FIRST_WIDE, leader.countOf(FLOODER), SIZE + Throttle.QUANTUM);
    }

    @Test
    void shouldNotRepackABundleOfWhichAllMayPass() {
        leader.limit(FLOODER, 100);
        UnsafeBuffer order = PlayedLeader.orderOf(FLOODER);
        BundleWriter writer = new BundleWriter();
        writer.add(order, AeronCluster.SESSION_HEADER_LENGTH, order.capacity() - AeronCluster.SESSION_HEADER_LENGTH);
        // The leader would never make a bundle of one.
        UnsafeBuffer bundle = PlayedLeader.entryOf(writer.asBundle());

        repeat(2_000, () -> leader.offer(FLOODER, bundle));

        assertEquals(bundle, leader.lastEntry);
        assertEquals(1_100, leader.log.size());
    }

    @Test
    void shouldKeepBundlesToARateLimit() {
        leader.limit(FLOODER, 100);
        leader.run(3_000, this::flood);
        assertEquals(1_100 + 3 * 130, leader.log.size(), 3);
    }

    @Test
    void shouldHoldBackOnlyTheFlooderOfAGateway() {
        leader.join(GATEWAY, GATEWAY);
        leader.attach(20, GATEWAY, FLOODER);
        leader.attach(30, GATEWAY, OTHER);
        leader.limit(FLOODER, 100);
        int[] mixed = IntStream.range(0, SIZE).map(i -> i == SIZE - 1 ? 30 : 20).toArray();
        leader.run(1_000, () -> {
            assertTrue(leader.bundle(GATEWAY, mixed));
            assertTrue(leader.hasJustLogged(), "the other's order passes at once");
        });
        assertEquals(1_000 + 1_100 + 130, leader.log.size(), 3);
    }

    @Test
    void shouldLoseAndRepeatNothingWhileTheLogIsFull() {
        Random random = new Random(Seeded.seed(1));
        int[] taken = {0};
        leader.run(300, () -> {
            leader.isLogFull = random.nextBoolean();
            taken[0] += repeat(2, () -> leader.bundle(FLOODER, ORDERS));
            leader.isLogFull = random.nextBoolean();
        });
        leader.isLogFull = false;
        leader.run(200);
        assertLoggedOnceInOrder(taken[0] * SIZE);
    }

    @Test
    void shouldGoOnInTheMiddleOfABundleAfterBackPressureAndPackWhatItHeld() {
        leader.limit(FLOODER, 1);
        int taken = repeat(10_000, () -> leader.bundle(FLOODER, ORDERS));
        assertFalse(leader.bundle(FLOODER, ORDERS));
        leader.throttle.onRound(0);
        assertTrue(leader.log.size() + leader.link.waiting() > taken * SIZE, "a part of the next bundle was taken");

        leader.limit(OTHER, 1);
        leader.run(200);
        assertTrue(leader.bundle(FLOODER, ORDERS));
        assertLoggedOnceInOrder((taken + 1) * SIZE);
        assertTrue(leader.entries < 2 * taken, leader.entries + " entries");
    }

    @Test
    void shouldNotPackWhatItHeldOfAConnectionThatSendsNoBundles() {
        leader.limit(FLOODER, 1);
        repeat(2_000, () -> leader.order(FLOODER));
        leader.limit(OTHER, 1);
        leader.run(10);
        assertEquals(2_000, leader.entries);
    }

    @Test
    void shouldAppendAnUnwrittenBundleBeforeTheCloseAndDropItInANewTerm() {
        leader.isLogFull = true;
        leader.bundle(FLOODER, ORDERS);
        assertFalse(leader.throttle.mayClose(FLOODER));
        leader.isLogFull = false;
        assertTrue(leader.throttle.mayClose(FLOODER));
        assertLoggedOnceInOrder(SIZE);

        leader.join(OTHER, OTHER);
        leader.isLogFull = true;
        leader.bundle(OTHER, OTHER, OTHER);
        leader.throttle.onNewTerm();
        leader.isLogFull = false;
        leader.run(10);
        assertLoggedOnceInOrder(SIZE);
    }

    @Test
    void shouldPackABurstOfSingleMessagesBesideAnotherTrader() {
        PlayedLeader played = new PlayedLeader(MessageRates.DEFAULT, ClockMode.LOG);
        played.join(OTHER, OTHER);
        played.order(OTHER);
        repeat(20, () -> played.order(FLOODER));
        assertEquals(21, played.entries, "an older client could not read bundles of reports");
        played.bundle(FLOODER, FLOODER, FLOODER);
        played.run(1);
        played.entries = 0;

        repeat(20, () -> played.order(FLOODER));
        played.run(1);

        assertEquals(3, played.entries);
        assertEquals(42, played.countOf(FLOODER));
    }
}
