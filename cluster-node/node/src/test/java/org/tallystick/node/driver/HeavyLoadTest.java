package org.tallystick.node.driver;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class HeavyLoadTest {
    private static final long MS = 1_000_000;

    @Test
    void shouldBePresentOnlyWhileCommandsComeFast() {
        HeavyLoad load = new HeavyLoad(0, 0);
        assertFalse(load.isPresent(20 * MS, 900));
        assertTrue(load.isPresent(40 * MS, 2_000));
        assertTrue(load.isPresent(41 * MS, 2_000));
        assertFalse(load.isPresent(240 * MS, 4_000));
    }

    @Test
    void shouldSaturateOnlyAtAFarHigherRate() {
        HeavyLoad load = new HeavyLoad(0, 0);
        assertTrue(load.isPresent(20 * MS, 2_000));
        assertFalse(load.isSaturating());
        assertTrue(load.isPresent(40 * MS, 7_000));
        assertTrue(load.isSaturating());
        assertFalse(load.isPresent(60 * MS, 7_000));
        assertFalse(load.isSaturating());
    }
}
