package org.tallystick.simulation.venue;

import org.agrona.BitUtil;
import org.tallystick.archive.source.LogEntry;

/** Where the entries of a log lie. */
public final class LogPositions {
    private static final int HEADERS_LENGTH = 64;
    private static final int ALIGNMENT = 32;

    private LogPositions() {}

    /** The position behind an entry that is appended to a log of this length. */
    public static long behind(long end, LogEntry.Kind kind, int length) {
        return end + BitUtil.align(HEADERS_LENGTH + length, ALIGNMENT);
    }
}
