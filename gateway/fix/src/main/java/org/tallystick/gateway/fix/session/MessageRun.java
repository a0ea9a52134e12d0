package org.tallystick.gateway.fix.session;

import java.util.List;
import org.tallystick.gateway.fix.message.ExchangeReport;
import org.tallystick.gateway.fix.message.Outgoing;

/**
 * Consecutive outgoing numbers, and their messages. With fewer messages than numbers, the first numbers are a gap.
 *
 * @param messages null where they are reports that the history has
 * @param fromPosition earlier reports have lower {@linkplain ExchangeReport positions}
 * @param toPosition later reports have this one or higher ones
 * @param isExact false where the messages may include reports that had earlier numbers
 */
record MessageRun(
        long first,
        long count,
        List<? extends Outgoing> messages,
        long fromPosition,
        long toPosition,
        boolean isExact,
        long timeMs) {
    private static final int OVERHEAD_BYTES = 96;
    private static final int MOST_JOINED = 4096;

    long end() {
        return first + count;
    }

    /** Null for a number of a gap. */
    Outgoing at(long number) {
        long index = number - firstMessage();
        return index < 0 ? null : messages.get((int) index);
    }

    long firstMessage() {
        return end() - messages.size();
    }

    MessageRun with(List<? extends Outgoing> others) {
        return new MessageRun(first, count, others, fromPosition, toPosition, isExact, timeMs);
    }

    /** Its numbers from one on, moved by a reset. The client may have had its messages under their old numbers. */
    MessageRun carried(long from, long shift) {
        long left = end() - Math.max(first, from);
        List<? extends Outgoing> rest = messages == null || messages.size() <= left
                ? messages
                : messages.subList(messages.size() - (int) left, messages.size());
        return new MessageRun(end() - left + shift, left, rest, fromPosition, toPosition, false, timeMs);
    }

    /** Whether a resend has more for it than a gap fill. */
    boolean hasMessages() {
        return messages == null || !messages.isEmpty();
    }

    /** With too few reports their numbers are not known, so a resend from within the run may repeat earlier ones. */
    MessageRun withFound(List<ExchangeReport> found, long begin) {
        boolean isSure = isExact && (begin <= first || found.size() == count);
        return new MessageRun(first, count, found, fromPosition, toPosition, isSure, timeMs);
    }

    /** What a resend still needs to know: that the history has its messages, or else that it is a gap. */
    MessageRun withoutMessages() {
        boolean isInHistory = messages == null
                || !messages.isEmpty() && messages.get(0) instanceof ExchangeReport report && report.hasPosition();
        return with(isInHistory ? null : List.of());
    }

    /** Joins two runs without messages. Null where they differ in kind, or a short resend would have to read too much. */
    MessageRun followedBy(MessageRun next) {
        return (messages == null) == (next.messages == null) && count + next.count <= MOST_JOINED
                ? new MessageRun(
                        first,
                        count + next.count,
                        messages,
                        fromPosition,
                        next.toPosition,
                        isExact && next.isExact,
                        timeMs)
                : null;
    }

    long memoryBytes() {
        long bytes = OVERHEAD_BYTES;
        for (int i = 0; messages != null && i < messages.size(); i++) {
            bytes += messages.get(i).memoryBytes();
        }
        return bytes;
    }
}
