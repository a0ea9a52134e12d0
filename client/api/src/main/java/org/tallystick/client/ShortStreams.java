package org.tallystick.client;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Judges nodes that have fewer events than a reader. A node that lags, replays or was reseeded records only frames that
 * were made before the reader's. A node that records later ones has another history.
 */
final class ShortStreams {
    /** Outlasts a replay of the frames that seem later only because two clocks differ. */
    static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(5);

    private record Look(long atNs, long position) {}

    /** For each node, the first look that found a later frame. */
    private final Look[] suspicions;

    ShortStreams(int nodes) {
        suspicions = new Look[nodes];
    }

    /**
     * Whether a node has gone on recording later frames for {@link #PATIENCE_NS}.
     *
     * @param position behind its last frame
     * @param isLater  whether that frame is dated after all the reader's events
     */
    boolean isOtherHistory(int node, long position, boolean isLater, long nowNs) {
        Look first = suspicions[node];
        if (!isLater || first == null || position < first.position) {
            suspicions[node] = isLater ? new Look(nowNs, position) : null;
            return false;
        }
        return position > first.position && nowNs - first.atNs >= PATIENCE_NS;
    }

    /** Some node continues the reader's history. */
    void clear() {
        Arrays.fill(suspicions, null);
    }
}
