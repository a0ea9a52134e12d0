package org.tallystick.simulation.venue;

import io.aeron.cluster.codecs.ClusterActionRequestEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventEncoder;
import io.aeron.cluster.codecs.SessionCloseEventEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionOpenEventEncoder;
import io.aeron.cluster.codecs.TimerEventEncoder;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.node.storage.RecordingBytes;

/** Where the entries of a log lie. */
public final class LogPositions {
    /** Far shorter than a node's, so that a short run has something to purge. */
    public static final int TERM_LENGTH = 16 << 10;

    private LogPositions() {}

    /** The position behind an entry that is appended to a log of this length. */
    public static long behind(long end, LogEntry.Kind kind, int length) {
        int aligned = RecordingBytes.aligned(RecordingBytes.HEADER_LENGTH + length(kind, length));
        long left = TERM_LENGTH - end % TERM_LENGTH;
        return end + (aligned > left ? left : 0) + aligned;
    }

    /** The length of Aeron's message for an entry with so many bytes of its own. */
    public static int length(LogEntry.Kind kind, int length) {
        return MessageHeaderEncoder.ENCODED_LENGTH
                + switch (kind) {
                    case MESSAGE -> SessionMessageHeaderEncoder.BLOCK_LENGTH + length;
                    case CONNECTION_OPENED -> SessionOpenEventEncoder.BLOCK_LENGTH + 2 * Integer.BYTES + length;
                    case CONNECTION_CLOSED -> SessionCloseEventEncoder.BLOCK_LENGTH;
                    case TIMER, RESTORE -> TimerEventEncoder.BLOCK_LENGTH;
                    case NEW_TERM -> NewLeadershipTermEventEncoder.BLOCK_LENGTH;
                    case ACTION -> ClusterActionRequestEncoder.BLOCK_LENGTH;
                };
    }
}
