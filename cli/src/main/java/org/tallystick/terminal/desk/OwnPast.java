package org.tallystick.terminal.desk;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.agrona.collections.MutableLong;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.market.DropCopyListener;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.OrderHistory;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.client.transport.FeedQuestion;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.feed.ReaderRequestEncoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.types.RejectReason;

/** One participant's past from a feed process, which costs nothing for what the others have done. */
public final class OwnPast {
    private static final long FIRST_REPORTS = 2_000;
    private static final long FIRST_EVENTS = 1_000_000;
    private static final int STEP_FACTOR = 16;

    private final TerminalSession desk;
    private final Desks desks;

    /** Takes the records of a participant's history. */
    @FunctionalInterface
    public interface RecordHandler {
        /**
         * A report, or an event about money, with its SBE header at the offset. With the number 0, it is the definition of
         * something that later records name, and that has ended.
         */
        void onRecord(long seq, long timeNs, DirectBuffer buffer, int offset, int length);
    }

    OwnPast(TerminalSession desk, Desks desks) {
        this.desk = desk;
        this.desks = desks;
    }

    /**
     * Delivers the reports of an order, on another thread. Returns false where no feed process can, and the events
     * must.
     */
    public boolean lookUp(OrderHistory order, int participantId, DropCopyListener listener) {
        order.participant(participantId).including(desk.eventSeq());
        return desks.interruptibly(() -> {
            try {
                order.read(desk.exchange().eventStreamConfig(), listener);
                return true;
            } catch (IOException | AccessRefusedException e) {
                return false;
            }
        });
    }

    /** The first event of a participant's history at the feed processes; 0 where none gives it to this key. */
    public long firstKept(int participantId) {
        // Only a feed process with the whole history can say that there never was an order 0. Others say where theirs
        // begins.
        ReaderRequestEncoder request = ReaderLink.request(ReaderRequestKind.ORDER)
                .orderId(0)
                .participantId(participantId)
                .leastSeq(desk.eventSeq());
        return desks.interruptibly(() -> {
            try (FeedQuestion question = new FeedQuestion(desk.exchange().eventStreamConfig(), request)) {
                return question.await() == null ? question.oldestSeq() : 1;
            }
        });
    }

    /**
     * As {@link PastEvents#readBack}, for a participant's view. Each step is limited in the participant's reports, however long ago
     * it was busy. It is limited in events too, because money also moves without reports.
     */
    public long readBack(MarketFeed view, int participantId, long keptSeq, LongPredicate isEarlyEnough) {
        long lastReportSeq = view.dropCopy().lastReportSeq(participantId);
        long reports = FIRST_REPORTS;
        long events = FIRST_EVENTS;
        long triedSeq = Long.MAX_VALUE;
        while (triedSeq > keptSeq) {
            long reportSeq = lastReportSeq - reports;
            long byReports = reportSeq < 1 ? 0 : eventOfReport(view, participantId, keptSeq, reportSeq);
            long byEvents = desk.eventSeq() - events;
            reports *= byReports >= byEvents ? STEP_FACTOR : 1;
            events *= byReports <= byEvents ? STEP_FACTOR : 1;
            long fromSeq = Math.max(keptSeq, Math.min(desk.eventSeq(), Math.max(byReports, byEvents)));
            if (fromSeq < triedSeq) {
                triedSeq = fromSeq;
                if (isEarlyEnough.test(fromSeq)) {
                    break;
                }
            }
        }
        return triedSeq;
    }

    /** The event of a report, or of the oldest one that is kept; 0 if none is. */
    private long eventOfReport(MarketFeed view, int participantId, long keptSeq, long reportSeq) {
        MutableLong first = new MutableLong();
        RecordHandler handler =
                (seq, timeNs, buffer, offset, length) -> first.set(first.get() == 0 ? seq : first.get());
        try (DropCopyPast past = open(view, pastOf(participantId, keptSeq).fromReportSeq(reportSeq), handler)) {
            desk.read(past::poll, () -> past.seq, () -> past.isAtEnd || past.seq > 0, () -> past.obstacle);
        }
        return first.get();
    }

    /** Delivers a participant's history from one event up to another, which its view has read. Some later records may follow. */
    public void read(
            MarketFeed view, int participantId, long fromSeq, long toSeq, RecordHandler handler, PrintWriter err) {
        try (DropCopyPast past = open(view, pastOf(participantId, fromSeq), handler)) {
            desk.read(past::poll, () -> past.seq, () -> past.isAtEnd || past.seq > toSeq, () -> past.obstacle, err);
        }
    }

    private static ReaderRequestEncoder pastOf(int participantId, long fromSeq) {
        return ReaderLink.request(ReaderRequestKind.DROP_COPY)
                .participantId(participantId)
                .fromSeq(fromSeq);
    }

    private DropCopyPast open(MarketFeed view, ReaderRequestEncoder request, RecordHandler handler) {
        return new DropCopyPast(desk.exchange().eventStreamConfig(), view, request, handler);
    }

    /** A snapshot of the whole market that includes the desk's last request; null where no feed process gives it to this key. */
    public MarketFeed wholeMarket() {
        // Only a question about a participant waits until the feed process has read that far.
        if (firstKept(desk.directory().self().id()) == 0) {
            return null;
        }
        byte[] saved = desks.interruptibly(() -> {
            try (FeedQuestion question = new FeedQuestion(
                    desk.exchange().eventStreamConfig(), ReaderLink.request(ReaderRequestKind.MARKET_STATE))) {
                return question.await();
            }
        });
        MarketFeed feed = saved == null ? null : MarketFeed.restore(saved);
        if (feed != null && feed.seq() < desk.eventSeq()) {
            throw CommandFailure.unavailable("The feed process is behind the exchange, at event " + feed.seq() + ".");
        }
        return feed;
    }

    /** Through a gateway, the feed gets the view of the desk's participant, if the key may see it. */
    public void connect(MarketFeed feed) {
        if (desk.isThroughGateway()) {
            feed.preferViewOf(desk.directory().self().id());
        }
        feed.connect(desk.exchange().eventStreamConfig());
    }

    /** Ends the command unless the key gets the whole history of each of these participants. */
    public void requireWhole(List<Integer> participantIds) {
        if (!participantIds.stream().allMatch(id -> firstKept(id) == 1)) {
            throw new CommandFailure(
                    RejectReason.MISSING_ROLE,
                    "Through a gateway, the past of several participants needs a key with the role view,"
                            + " and a feed process with their whole history. Name one with --participant.");
        }
    }

    /**
     * The oldest event from which {@link #feed} can deliver a participant's reports. Without a feed process it is 1.
     */
    public long oldest(int participantId) {
        long kept = firstKept(participantId);
        return kept <= 1 || desk.pastEvents().oldest() == 1 ? 1 : kept;
    }

    /**
     * A new feed whose listeners receive a participant's reports and ledger events from an event on. They may receive
     * more.
     */
    public MarketFeed feed(int participantId, long fromSeq) {
        MarketFeed feed = new MarketFeed().startAt(fromSeq);
        long kept = firstKept(participantId);
        // If the events are gone too, the feed process gives the more helpful error.
        return kept > 0 && (kept <= fromSeq || desk.pastEvents().oldest() != 1) ? feed.viewOf(participantId) : feed;
    }

    /** Ends the command if a feed that has read has only the view of another participant, such as one that represents this one. */
    public void requireReports(MarketFeed feed) {
        if (!feed.hasWholeMarket() && !has(feed, desk.directory().self())) {
            throw new CommandFailure(
                    RejectReason.MISSING_ROLE,
                    "The reports of " + desk.participant() + " need a key of " + desk.participant()
                            + ", or one with the role view.");
        }
    }

    /** Whether a feed that has read may see an account. */
    public static boolean has(MarketFeed feed, NameDirectory.Account account) {
        return feed.names().account(account.id()) != Name.UNKNOWN;
    }

    /** The same for a participant. */
    public static boolean has(MarketFeed feed, NameDirectory.Participant participant) {
        return feed.names().of(FieldKind.PARTICIPANT, participant.id()) != Name.UNKNOWN;
    }
}
