package org.tallystick.flow.fault;

import java.util.Locale;

/** What is measured of a process and of its data, and how much of it may be added before it counts as growth. */
public enum Measure {
    /** Memory in use, what is shared and mapped included. */
    RESIDENT_BYTES("memory"),
    /** Memory of its own: heap, code, stacks. Not of the client, whose heap grows into what the machine has. */
    OWN_BYTES("memory of its own", 32L << 20, 0.1),
    /** Heap in use after a collection. */
    HEAP_BYTES("heap", 32L << 20, 0.25),
    THREADS("threads", 4, 0.1),
    /** Open files, sockets and pipes. A leader has some 30 more than a follower, one for each stream. */
    OPEN_FILES("open files", 50, 0.1),
    /**
     * Memory in the folder of the media driver. The buffers of its streams are filled little by little: some 100 MB.
     */
    SHARED_BYTES("shared memory", 100L << 20, 0.1),
    /** Recordings of snapshots; each snapshot has two. */
    SNAPSHOT_RECORDINGS("snapshot recordings", 4, 0),
    // The rest grows with the orders.
    ARCHIVE_FILES("archive files"),
    LOG_BYTES("log"),
    EVENT_BYTES("event stream"),
    DISK_BYTES("disk");

    /** Value where there is none. */
    public static final long NONE = -1;

    private final String text;
    /** What may be added before it counts as growth; negative if it may grow without bound. */
    private final long allowance;

    private final double share;

    Measure(String text) {
        this(text, -1, 0);
    }

    Measure(String text, long allowance, double share) {
        this.text = text;
        this.allowance = allowance;
        this.share = share;
    }

    public String text() {
        return text;
    }

    public String column() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String format(long value) {
        return name().endsWith("_BYTES")
                ? String.format(Locale.ROOT, "%,.0f MB", value / 1e6)
                : String.format(Locale.ROOT, "%,d", value);
    }

    /** Whether it must stay flat, however many orders come. */
    public boolean isBounded() {
        return allowance >= 0;
    }

    /** Whether a later value is so much more than an earlier one that it counts as growth. */
    boolean isGrowth(long earlier, long later) {
        return isBounded() && later - earlier > Math.max(allowance, (long) (earlier * share));
    }
}
