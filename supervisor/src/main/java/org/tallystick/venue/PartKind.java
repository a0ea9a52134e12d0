package org.tallystick.venue;

import org.tallystick.base.Phrases;

/** The kinds of process in a venue. */
public enum PartKind {
    NODE(null, new HeapNeed(0, 0, 0), 0),
    FEED("feed", new HeapNeed(384, 1_600, 1_000), 10),
    HTTP("gateway", new HeapNeed(512, 3_500, 5_000), 10),
    FIX("fix", new HeapNeed(512, 2_400, 1_000), 10),
    BINARY("binary", new HeapNeed(128, 200, 0), 10),
    BACKUP("backup", new HeapNeed(512, 0, 0), 600),
    SEAL("seal", new HeapNeed(512, 0, 0), 60),
    EXPORT("export", new HeapNeed(1_024, 0, 0), 60),
    RELAY("relay", new HeapNeed(256, 0, 0), 60);

    /** The first word of its metrics. */
    final String server;

    /** A node estimates its own. */
    final HeapNeed heap;

    /** The greatest lag at which it counts as healthy. */
    final int maxLagSeconds;

    PartKind(String server, HeapNeed heap, int maxLagSeconds) {
        this.server = server;
        this.heap = heap;
        this.maxLagSeconds = maxLagSeconds;
    }

    /** Whether one process serves all shards. */
    boolean spansShards() {
        return this == HTTP || this == BINARY || this == EXPORT || this == RELAY;
    }

    /** Whether it sends commands, and so stops before those that record them. */
    public boolean writes() {
        return this == HTTP || this == FIX || this == BINARY || this == RELAY;
    }

    /** Whether no order and no live market data depends on this kind of part. */
    boolean isBackground() {
        return this == BACKUP || this == SEAL || this == EXPORT;
    }

    @Override
    public String toString() {
        return Phrases.word(this);
    }
}
