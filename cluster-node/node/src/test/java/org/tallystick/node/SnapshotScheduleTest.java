package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.testing.TestNode;

@Timeout(120)
@Tag("slow")
class SnapshotScheduleTest {
    private static final Duration LONG = Duration.ofHours(1);
    private static final int LOG_LENGTH = 128 << 10;
    private static final int ORDERS = 2_000;

    @TempDir
    private Path folder;

    @Test
    void shouldTakeSnapshotsByTime() {
        run(new NodeConfig.Snapshots(Duration.ofMillis(200), 0, false, 2, 256 << 20), node -> {
            drive(node, () -> node.snapshots() >= 3);
            assertTrue(node.snapshots() >= 3);
        });
    }

    @Test
    void shouldTakeASnapshotWhenThereIsEnoughLog() {
        // The timer alone makes log, ten times a second.
        run(new NodeConfig.Snapshots(LONG, 1000, false, 2, 256 << 20), node -> {
            drive(node, () -> node.snapshots() >= 2);
            assertTrue(node.commitPosition() >= 2000);
        });
    }

    @Test
    void shouldTakeNoneWhileThereIsNextToNothingNewAndStartFromTheLast() {
        NodeConfig config = NodeConfig.builder(folder)
                .durability(Durability.MEMORY)
                .snapshots(new NodeConfig.Snapshots(Duration.ZERO, LOG_LENGTH, false, 2, 256 << 20))
                .build();
        try (TestNode trader = TestNode.start(config)) {
            trader.open().bid(1, ORDERS);
            trader.await(() -> trader.node.snapshots() > 0);
            trader.snapshot();
            long taken = trader.node.snapshots();
            long position = trader.node.commitPosition();
            trader.await(() -> trader.node.commitPosition() > position + 500);
            assertEquals(taken, trader.node.snapshots());
        }
        try (TestNode trader = TestNode.start(config)) {
            trader.await(() -> counter(trader, NodeCounter.LIVE_ORDERS) == ORDERS);
            assertTrue(counter(trader, NodeCounter.TRANSACTIONS) < ORDERS / 10, "the snapshot has the rest");
        }
    }

    private static long counter(TestNode trader, NodeCounter counter) {
        return CounterValues.read(trader.node.counters(), 0).get(counter);
    }

    @Test
    void shouldTakeNoneUnlessTold() {
        run(NodeConfig.Snapshots.DEFAULT, node -> {
            long position = node.commitPosition();
            drive(node, () -> node.commitPosition() > position + 500);
            assertEquals(0, node.snapshots());
        });
    }

    private void run(NodeConfig.Snapshots snapshots, Consumer<ExchangeNode> body) {
        ExchangeNode node = new ExchangeNode(NodeConfig.builder(folder)
                .durability(Durability.MEMORY)
                .snapshots(snapshots)
                .build());
        node.startAndLead();
        try {
            body.accept(node);
        } finally {
            node.onClose();
        }
    }

    private static void drive(ExchangeNode node, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (node.doWork() == 0) {
                Thread.onSpinWait();
            }
        }
    }
}
