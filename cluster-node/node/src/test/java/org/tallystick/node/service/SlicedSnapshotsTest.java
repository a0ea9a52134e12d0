package org.tallystick.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.node.Durability;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.NodeRounds;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.StoredSnapshot;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.TestNode;

/** Snapshots that reach the archive while the market goes on. */
@Timeout(120)
@Tag("slow")
class SlicedSnapshotsTest {
    private static final int ORDERS = 200_000;
    private static final int WHOLE_COPY = 16 << 20;

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(Durability.class)
    void shouldHoldTheStateOfItsPlaceWhileOrdersAreAnswered(Durability durability) {
        try (TestNode node = filled(durability, WHOLE_COPY)) {
            node.await(() -> counter(node, NodeCounter.SNAPSHOT_COPY_BYTES) > 64L * ORDERS);
            begin(node);
            node.bid(ORDERS + 1, 1);

            assertFalse(node.node.hasSnapshotSince(0), "the order was answered before the snapshot's end");
            assertEquals(List.of(), ordersInSnapshots(running()));

            node.await(() -> node.node.hasSnapshotSince(0));
            assertEquals(List.of(ORDERS), ordersInSnapshots(running()));
        }
        try (TestNode node = TestNode.start(running().path)) {
            node.await(() -> counter(node, NodeCounter.LIVE_ORDERS) == ORDERS + 1);
            assertTrue(counter(node, NodeCounter.SNAPSHOT_LOAD_DURATION) > 0);
        }
    }

    /** A service that waits drives the consensus module, and in an election that waits for the service. */
    @Test
    void shouldNeverWaitBetweenCommands() {
        try (TestNode node = filled(Durability.MEMORY, WHOLE_COPY)) {
            begin(node);

            NodeRounds.awaitWithoutWaits(node.node, () -> node.node.hasSnapshotSince(0));
        }
    }

    @Test
    void shouldFinishOneBeforeTheNextAndBeforeTheNodeStops() {
        try (TestNode node = filled(Durability.MEMORY, WHOLE_COPY)) {
            begin(node);
            node.bid(ORDERS + 1, 1);
            begin(node);

            assertEquals(List.of(ORDERS), ordersInSnapshots(running()));
        }

        assertEquals(List.of(ORDERS + 1, ORDERS), ordersInSnapshots(running()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTakeItAgainAfterTheNodeDiedOverIt(boolean isNoteLost) throws IOException {
        StoredNode killed;
        try (TestNode node = filled(Durability.MEMORY, WHOLE_COPY)) {
            node.snapshot().bid(ORDERS + 1, 1);
            begin(node);
            node.bid(ORDERS + 2, 1);
            killed = running().copyTo(folder.resolve("killed"));
        }
        assertEquals(List.of(ORDERS), ordersInSnapshots(killed));
        if (isNoteLost) {
            Files.delete(killed.cluster().resolve("unfinished-snapshot.txt"));
        }

        try (TestNode node = TestNode.start(killed.path)) {
            node.await(() -> counter(node, NodeCounter.LIVE_ORDERS) == ORDERS + 2 && node.node.hasSnapshotSince(0));
        }

        assertEquals(List.of(ORDERS + 1, ORDERS), ordersInSnapshots(killed));
    }

    @Test
    void shouldWriteAtOnceWhereTheCopyWouldBeTooLong() {
        try (TestNode node = filled(Durability.MEMORY, WHOLE_COPY / 2)) {
            begin(node);

            assertEquals(List.of(ORDERS), ordersInSnapshots(running()));
        }
    }

    private TestNode filled(Durability durability, int copyLength) {
        TestNode node = TestNode.start(NodeConfig.builder(running().path)
                .durability(durability)
                // Less than a slice fits the window of the publication.
                .buffers(new NodeConfig.Buffers(8192, 16 << 20, 128 << 10, 64 << 20, 0, 256 << 20))
                .snapshots(new NodeConfig.Snapshots(Duration.ZERO, 0, false, 2, copyLength))
                .build());
        return node.open().bid(1, ORDERS);
    }

    /** Returns as soon as the market goes on. */
    private static void begin(TestNode node) {
        long before = node.node.snapshots();
        node.await(node.node::requestSnapshot);
        node.await(() -> node.node.snapshots() > before);
    }

    private StoredNode running() {
        return new StoredNode(folder.resolve("running"));
    }

    /** Reads each valid snapshot to its footer, the newest first. */
    private static List<Integer> ordersInSnapshots(StoredNode stored) {
        LogEntries entries = new LogEntries(stored.cluster());
        return entries.snapshots().stream()
                .map(snapshot ->
                        (int) StoredSnapshot.read(stored::recording, snapshot).orders())
                .toList();
    }

    private static long counter(TestNode node, NodeCounter counter) {
        return CounterValues.read(node.node.counters(), 0).get(counter);
    }
}
