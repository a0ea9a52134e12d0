package org.tallystick.terminal.venue;

import org.tallystick.terminal.desk.Wording;

/** The kinds of process in a venue. */
enum PartKind {
    NODE(null, null, 0),
    FEED("feed", "512m", 10),
    HTTP("gateway", "1g", 10),
    FIX("fix", "1g", 10),
    BINARY("binary", "512m", 10),
    BACKUP("backup", "512m", 600),
    SEAL("seal", "512m", 60),
    EXPORT("export", "1g", 60),
    RELAY("relay", "256m", 60);

    /** The first word of its metrics. */
    final String server;

    final String defaultHeap;

    /** The greatest lag at which it counts as healthy. */
    final int maxLagSeconds;

    PartKind(String server, String defaultHeap, int maxLagSeconds) {
        this.server = server;
        this.defaultHeap = defaultHeap;
        this.maxLagSeconds = maxLagSeconds;
    }

    /** Whether it sends commands, and so stops before those that record them. */
    boolean writes() {
        return this == HTTP || this == FIX || this == BINARY || this == RELAY;
    }

    /** Whether no order and no live market data depends on this kind of part. */
    boolean isBackground() {
        return this == BACKUP || this == SEAL || this == EXPORT;
    }

    @Override
    public String toString() {
        return Wording.word(this);
    }
}
