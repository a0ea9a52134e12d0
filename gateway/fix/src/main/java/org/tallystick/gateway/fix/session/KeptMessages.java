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

    /** The numbers begin anew. */
    void restart() {
        trim(0);
        next = 0;
    }

    /** The runs that have these numbers. The first may begin before them, and the last end after them. */
    List<MessageRun> between(long begin, long last) {
        List<MessageRun> found = new ArrayList<>();
        MessageRun oldest = outline.isEmpty() ? runs.peek() : outline.peek();
        long oldestNumber = oldest == null ? next : oldest.first();
        if (begin < oldestNumber) {
            found.add(new MessageRun(
                    begin,
                    oldestNumber - begin,
                    null,
                    firstPosition,
                    oldest == null ? position : oldest.fromPosition(),
                    false,
                    0));
        }
        Stream.concat(outline.stream(), runs.stream())
                .filter(run -> run.end() > begin && run.first() <= last)
                .forEach(found::add);
        return found;
    }
}
