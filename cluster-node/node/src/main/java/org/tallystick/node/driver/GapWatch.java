package org.tallystick.node.driver;

import io.aeron.protocol.DataHeaderFlyweight;

/**
 * Detects a datagram that arrives out of sequence, so that the media driver checks for loss at once. The result is only
 * a hint: streams can evict each other from the table, and periodic maintenance finds any missed gap.
 */
final class GapWatch {
    private static final int SLOTS = 1024;

    private final int[] sessions = new int[SLOTS];
    private final int[] nextOffsets = new int[SLOTS];

    /** Whether a datagram is anything but the next data or heartbeat of its stream. */
    boolean isIrregular(DataHeaderFlyweight datagram, int length) {
        if (datagram.headerType() != DataHeaderFlyweight.HDR_TYPE_DATA) {
            return true;
        }
        int session = datagram.sessionId();
        int slot = session & SLOTS - 1;
        boolean isGap = sessions[slot] == session && nextOffsets[slot] != datagram.termOffset();
        sessions[slot] = session;
        nextOffsets[slot] = datagram.termOffset() + (datagram.frameLength() == 0 ? 0 : length);
        return isGap;
    }
}
