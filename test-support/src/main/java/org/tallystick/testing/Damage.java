package org.tallystick.testing;

import java.util.Arrays;
import java.util.Random;

/** What a disk or an interrupted copy does to a file. */
public final class Damage {
    private Damage() {}

    /** A copy that is cut off, or has one other byte. */
    public static byte[] of(byte[] bytes, Random random) {
        // Marks, lengths and counts come first, so a third of the damage goes there.
        int at = random.nextInt(random.nextInt(3) == 0 ? Math.min(64, bytes.length) : bytes.length);
        if (random.nextBoolean()) {
            return Arrays.copyOf(bytes, at);
        }
        byte[] damaged = bytes.clone();
        damaged[at] ^= (byte) random.nextInt(1, 256);
        return damaged;
    }
}
