package org.tallystick.node.storage;

import io.aeron.Aeron;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.cluster.codecs.TimerEventDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import java.util.function.Consumer;

/**
 * The time of a log's last entry.
 *
 * @param timeNs    since the epoch; 0 for an empty log
 * @param isGuarded whether a long gap after it needs the operator's consent
 */
public record LogTime(long termId, long position, long timeNs, boolean isGuarded) {
    public static final LogTime EMPTY = new LogTime(Aeron.NULL_VALUE, 0, 0, false);

    /** That of the log which an election prefers. Its time may be the earlier one. */
    public LogTime orNewer(LogTime other) {
        boolean isNewer = other.termId > termId || other.termId == termId && other.position > position;
        return (isNewer ? other : this).guarded(isGuarded || other.isGuarded);
    }

    public LogTime guarded(boolean value) {
        return value == isGuarded ? this : new LogTime(termId, position, timeNs, value);
    }

    /** Finds it among the frames of a log. Timers fire ten times a second, so they and the starts of terms are enough. */
    static final class Finder implements Consumer<RecordingFrames> {
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final TimerEventDecoder timer = new TimerEventDecoder();
        private final NewLeadershipTermEventDecoder term = new NewLeadershipTermEventDecoder();
        private LogTime last = EMPTY;

        /** A purged log may have no entry after its snapshot. */
        Finder(LogEntries entries, long snapshotPosition) {
            for (LogEntries.Entry entry : entries.entries(damage -> {})) {
                if (!entry.isTerm() && entry.logPosition() == snapshotPosition) {
                    last = new LogTime(entry.termId(), snapshotPosition, entry.timeNs(), false);
                }
            }
        }

        @Override
        public void accept(RecordingFrames frame) {
            if ((frame.flags() & FrameDescriptor.BEGIN_FRAG_FLAG) == 0
                    || frame.dataLength() < MessageHeaderDecoder.ENCODED_LENGTH + TimerEventDecoder.BLOCK_LENGTH
                    || header.wrap(frame.buffer(), frame.dataOffset()).schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
                return;
            }
            if (header.templateId() == TimerEventDecoder.TEMPLATE_ID) {
                timer.wrapAndApplyHeader(frame.buffer(), frame.dataOffset(), header);
                last = new LogTime(timer.leadershipTermId(), frame.end(), timer.timestamp(), false);
            } else if (header.templateId() == NewLeadershipTermEventDecoder.TEMPLATE_ID) {
                term.wrapAndApplyHeader(frame.buffer(), frame.dataOffset(), header);
                last = new LogTime(term.leadershipTermId(), frame.end(), term.timestamp(), false);
            }
        }

        LogTime last() {
            return last;
        }
    }
}
