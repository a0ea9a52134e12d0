package org.tallystick.terminal.desk;

import java.io.IOException;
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
    private final TerminalSession desk;
    private final Desks desks;

    OwnPast(TerminalSession desk, Desks desks) {
        this.desk = desk;
        this.desks = desks;
    }

    /** Tells the reports of an order, on another thread. Returns false where no feed process can, and the events must. */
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

    /** The oldest event from which {@link #feed} can tell a participant's reports. Without a feed process it is 1. */
    public long oldest(int participantId) {
        long kept = firstKept(participantId);
        return kept <= 1 || desk.pastEvents().oldest() == 1 ? 1 : kept;
    }

    /** A new feed whose listeners hear a participant's reports and money from an event on. They may hear more. */
    public MarketFeed feed(int participantId, long fromSeq) {
        MarketFeed feed = new MarketFeed().startAt(fromSeq);
        long kept = firstKept(participantId);
        // Where the events are gone too, the feed process has the more helpful refusal.
        return kept > 0 && (kept <= fromSeq || desk.pastEvents().oldest() != 1) ? feed.viewOf(participantId) : feed;
    }

    /** Ends the command if a feed that has read has only the view of another participant, such as one that represents this one. */
    public void requireReports(MarketFeed feed) {
        if (!feed.hasWholeMarket()
                && feed.names()
                                .of(
                                        FieldKind.PARTICIPANT,
                                        desk.directory().self().id())
                        == Name.UNKNOWN) {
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
}
