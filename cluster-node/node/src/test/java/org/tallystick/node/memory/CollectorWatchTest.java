package org.tallystick.node.memory;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A rule of several windows. {@code MemoryWatchTest} has the node's rule of one. */
final class CollectorWatchTest {
    private long nowMs;
    private long collectingMs;
    private boolean isTight;
    private final CollectorWatch watch = new CollectorWatch(
            new CollectorWatch.Rule(Duration.ofSeconds(3), 50, 0, 3), () -> 0, () -> collectingMs, () -> isTight, 0);

    private boolean window(long lengthMs, long collectedMs, boolean endsTight) {
        nowMs += lengthMs;
        collectingMs += collectedMs;
        isTight = endsTight;
        return watch.isThrashing(TimeUnit.MILLISECONDS.toNanos(nowMs));
    }

    @Test
    void shouldGiveUpWhenCollectionsTakeTheTimeAndFreeLittle() {
        assertFalse(window(3_000, 2_900, true));
        assertFalse(window(3_000, 2_900, true));
        assertTrue(window(3_000, 2_900, true));
    }

    @Test
    void shouldBearWorkAndAFullHeapAndPauses() {
        for (int i = 0; i < 10; i++) {
            assertFalse(window(3_000, 2_900, false), "busy");
        }
        for (int i = 0; i < 10; i++) {
            assertFalse(window(3_000, 300, true), "full");
            assertFalse(window(600_000, 599_000, true), "paused in a collection");
        }
    }
}
