package org.tallystick.node.driver;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class FollowerNapsTest {
    private static final long MS = 1_000_000;

    @Test
    void shouldNapOnlyWhileCommandsComeFast() {
        FollowerNaps naps = new FollowerNaps(0, 0);
        assertFalse(naps.isDue(20 * MS, 900));
        assertTrue(naps.isDue(40 * MS, 2_000));
        assertTrue(naps.isDue(41 * MS, 2_000));
        assertFalse(naps.isDue(240 * MS, 4_000));
    }
}
