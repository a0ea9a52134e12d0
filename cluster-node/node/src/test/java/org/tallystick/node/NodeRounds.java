package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.function.BooleanSupplier;
import org.tallystick.testing.Polling;

/** Counts the rounds of a node's duty cycle, for tests in other packages. */
public final class NodeRounds {
    private NodeRounds() {}

    /** Drives the node until something is so, and fails if one of its parts waits meanwhile. */
    public static void awaitWithoutWaits(ExchangeNode node, BooleanSupplier condition) {
        Polling.await(condition, () -> {
            long before = node.rounds();
            node.doWork();
            assertEquals(before + 1, node.rounds(), "rounds, those of a part that waits included");
        });
    }
}
