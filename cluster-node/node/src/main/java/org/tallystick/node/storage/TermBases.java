package org.tallystick.node.storage;

import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/**
 * Corrects where the last terms of a log are listed to begin. A member lists a term when it joins it, before the term has an
 * entry. If it never gets one, a later leader may lengthen or shorten the term before, and Aeron leaves the list as it is.
 * The log itself tells the truth: a term's first entry is its event.
 */
public final class TermBases {
    private TermBases() {}

    /** Answers whether the list has changed. Does nothing while the log is recorded. */
    public static boolean correct(LogEntries list, Recording log) {
        return log != null
                && log.isStopped()
                && correct(
                        list,
                        log.startPosition(),
                        log.stopPosition(),
                        from -> new RecordingFrames(log, from, log.stopPosition()));
    }

    /** The same for a log between two positions, whose frames {@code framesFrom} reads from a position on. */
    public static boolean correct(LogEntries list, long start, long stop, LongFunction<Frames> framesFrom) {
        Map<Long, Long> moved = new HashMap<>();
        List<LogEntries.Entry> terms = list.terms();
        for (int i = terms.size() - 1; i >= 0; i--) {
            LogEntries.Entry term = terms.get(i);
            long base = term.termBase() < start ? term.termBase() : baseOf(term, stop, framesFrom);
            if (base != term.termBase()) {
                moved.put(term.termId(), base);
            } else if (base < stop) {
                break;
            }
        }
        if (!moved.isEmpty()) {
            list.moveTerms(moved);
        }
        return !moved.isEmpty();
    }

    /** At its own event or that of a later term, else at the end of the log; as listed where the log cannot be read. */
    private static long baseOf(LogEntries.Entry term, long stop, LongFunction<Frames> framesFrom) {
        try (Frames frames = framesFrom.apply(term.termBase())) {
            for (long base = frames.end(); frames.next(); base = frames.end()) {
                if (termOfEvent(frames) >= term.termId()) {
                    return base;
                }
            }
            return frames.end() < stop ? term.termBase() : stop;
        }
    }

    /** The term that a frame begins, -1 for any other frame. */
    private static long termOfEvent(Frames frame) {
        if ((frame.flags() & FrameDescriptor.BEGIN_FRAG_FLAG) == 0
                || frame.dataLength() < MessageHeaderDecoder.ENCODED_LENGTH + Long.BYTES) {
            return -1;
        }
        MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(frame.buffer(), frame.dataOffset());
        return header.schemaId() == MessageHeaderDecoder.SCHEMA_ID
                        && header.templateId() == NewLeadershipTermEventDecoder.TEMPLATE_ID
                ? new NewLeadershipTermEventDecoder()
                        .wrapAndApplyHeader(frame.buffer(), frame.dataOffset(), header)
                        .leadershipTermId()
                : -1;
    }
}
