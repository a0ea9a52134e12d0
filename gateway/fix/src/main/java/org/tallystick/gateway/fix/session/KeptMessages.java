package org.tallystick.gateway.fix.session;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.tallystick.gateway.fix.message.ExchangeReport;
import org.tallystick.gateway.fix.message.RecentOrders;

/** The last outgoing messages of a session, for resends. At a logon they are what the exchange's ring holds. */
final class KeptMessages {
    private static final int OUTLINE_SHARE = 8;

    final RecentOrders recent = new RecentOrders();

    private final Deque<MessageRun> runs = new ArrayDeque<>();

    /** Older runs without their messages. They let the history resend each report under its own number. */
    private final Deque<MessageRun> outline = new ArrayDeque<>();

    private long bytes;
    private long outlineBytes;
    private long next;

    /** Later reports have this position or higher ones. */
    private long position;

    /** The same for the reports since the numbers began with 1. */
    private long firstPosition;

    /** The same for those that the last reset has carried over. */
    private long carriedPosition = Long.MAX_VALUE;

    private long lastMessage;

    /** The number of the next message; 0 before the first. */
    long next() {
        return next;
    }

    /** The numbers that the exchange gave before this run, to reports which its ring has dropped; null for none. */
    MessageRun lostBefore(MessageRun run) {
        return next == 0 || run.first() <= next
                ? null
                : new MessageRun(next, run.first() - next, null, position, run.fromPosition(), true, 0);
    }

    void add(MessageRun run) {
        next = run.end();
        position = run.toPosition();
        if (run.count() > 0) {
            runs.add(run);
            lastMessage = run.hasMessages() ? run.end() - 1 : lastMessage;
            bytes += run.memoryBytes();
            forEachReport(run, recent::add);
        }
    }

    private static void forEachReport(MessageRun run, Consumer<ExchangeReport> action) {
        for (int i = 0; run.messages() != null && i < run.messages().size(); i++) {
            if (run.messages().get(i) instanceof ExchangeReport report) {
                action.accept(report);
            }
        }
    }

    long bytes() {
        return bytes;
    }

    void trim(long mostBytes) {
        while (bytes > mostBytes) {
            MessageRun oldest = runs.remove();
            bytes -= oldest.memoryBytes();
            forEachReport(oldest, recent::remove);
            addToOutline(oldest.withoutMessages());
        }
        while (outlineBytes > mostBytes / OUTLINE_SHARE) {
            outlineBytes -= outline.remove().memoryBytes();
        }
    }

    private void addToOutline(MessageRun run) {
        MessageRun joined = outline.isEmpty() ? null : outline.getLast().followedBy(run);
        if (joined == null) {
            outline.add(run);
            outlineBytes += run.memoryBytes();
        } else {
            outline.removeLast();
            outline.add(joined);
        }
    }

    void firstPosition(long least) {
        firstPosition = least;
    }

    void carryFrom(long least) {
        carriedPosition = least;
    }

    long firstPosition() {
        return Math.min(firstPosition, carriedPosition);
    }

    long position() {
        return position;
    }

    /** The last number for which a resend has more than a gap fill; 0 if none is kept. */
    long lastMessage() {
        return lastMessage;
    }

    /** The first such number after another, or {@link #next}. */
    long firstMessageAfter(long number) {
        return between(number + 1, next).stream()
                .filter(MessageRun::hasMessages)
                .mapToLong(run -> Math.max(number + 1, run.first()))
                .findFirst()
                .orElse(next);
    }

    long oldestNumber() {
        return oldest() == null ? next : oldest().first();
    }

    long oldestPosition() {
        return oldest() == null ? position : oldest().fromPosition();
    }

    private MessageRun oldest() {
        return outline.isEmpty() ? runs.peek() : outline.peek();
    }

    /** The sequence numbers are reset. */
    void restart() {
        trim(0);
        next = 0;
        lastMessage = 0;
    }

    /** The same with a run whose first number is a Logon's. Its others are those of the last messages before it. */
    void restart(MessageRun run) {
        long from = next - (run.count() - 1);
        long shift = run.end() - next;
        List<MessageRun> carried = between(Math.max(from, oldestNumber()), next);
        boolean hasAll = from >= oldestNumber();
        restart();
        if (hasAll) {
            long least = carried.isEmpty() ? run.fromPosition() : carried.get(0).fromPosition();
            add(new MessageRun(1, 1, List.of(), least, least, true, run.timeMs()));
        }
        carried.forEach(old -> add(old.carried(from, shift)));
        next = run.end();
        position = run.toPosition();
    }

    /** The runs that have these numbers. The first may begin before them, and the last end after them. */
    List<MessageRun> between(long begin, long last) {
        List<MessageRun> found = new ArrayList<>();
        long oldestNumber = oldestNumber();
        if (begin < oldestNumber) {
            found.add(new MessageRun(begin, oldestNumber - begin, null, firstPosition(), oldestPosition(), false, 0));
        }
        Stream.concat(outline.stream(), runs.stream())
                .filter(run -> run.end() > begin && run.first() <= last)
                .forEach(found::add);
        return found;
    }
}
