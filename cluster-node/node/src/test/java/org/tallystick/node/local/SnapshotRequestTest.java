package org.tallystick.node.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.node.local.NodeStatus.Market;
import org.tallystick.node.local.NodeStatus.Role;
import org.tallystick.node.local.NodeStatus.State;

/** A request that finds the leader busy with a scheduled snapshot. Snapshot N lies at log position 100 * N. */
final class SnapshotRequestTest {
    private long taken;
    private int looksUntilTaken = -1;

    private ClusterStatus status() {
        if (looksUntilTaken-- == 0) {
            taken++;
        }
        return new ClusterStatus(List.of(new NodeStatus(
                0,
                1,
                State.UP,
                Role.LEADER,
                0,
                0,
                0,
                0,
                0,
                taken,
                Market.NONE,
                0,
                Duration.ZERO,
                null,
                NodeStatus.Clocks.NONE,
                null,
                NodeStatus.Site.NONE)));
    }

    private boolean requestUnlessBusy() {
        boolean isIdle = looksUntilTaken < 0;
        if (isIdle) {
            looksUntilTaken = 3;
        }
        return isIdle;
    }

    @Test
    void shouldWaitForTheScheduledSnapshotAndReportItsOwn() {
        looksUntilTaken = 3;

        SnapshotTaken own = new SnapshotRequest(this::status, leader -> requestUnlessBusy(), id -> 100 * taken)
                .run(Duration.ofSeconds(30));

        assertEquals(200, own.logPosition());
    }

    @Test
    void shouldGiveUpOnALeaderThatStaysBusy() {
        SnapshotRequest request = new SnapshotRequest(this::status, leader -> false, id -> 0);

        String message = assertThrows(LocalClusterException.class, () -> request.run(Duration.ZERO))
                .getMessage();

        assertTrue(message.contains("works on an earlier request"), message);
    }
}
