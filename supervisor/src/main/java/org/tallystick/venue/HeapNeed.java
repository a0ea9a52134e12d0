package org.tallystick.venue;

import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.types.ClockMode;

/**
 * The heap with which a part holds the exchange's capacity limits, including a snapshot and the collector's free space.
 * docs/operating/memory.md explains the estimate.
 */
record HeapNeed(int baseMb, int orderBytes, int accountBytes) {
    private static final int MB_OF_GB = 1 << 10;
    private static final int STEP_MB = 256;

    /** The size that holds the default capacity limits of so many shards. */
    String byDefault(int shards) {
        GenesisParameters limits = GenesisParameters.of(1, ClockMode.LOG, "OPERATOR");
        return size(megabytes((long) shards * limits.maxOpenOrders(), (long) shards * limits.maxAccounts()));
    }

    /** Whether the capacity limits matter. */
    boolean grows() {
        return orderBytes > 0;
    }

    long megabytes(long orders, long accounts) {
        return baseMb + (orders * orderBytes + accounts * accountBytes >> 20);
    }

    /** Rounds up to a size as {@code -Xmx} takes it. */
    static String size(long megabytes) {
        return megabytes > MB_OF_GB - STEP_MB
                ? (megabytes + MB_OF_GB - 1) / MB_OF_GB + "g"
                : (megabytes + STEP_MB - 1) / STEP_MB * STEP_MB + "m";
    }

    static long megabytesOf(String size) {
        return Long.parseLong(size.substring(0, size.length() - 1)) * (size.endsWith("g") ? MB_OF_GB : 1);
    }
}
