package org.tallystick.terminal.desk;

import java.io.PrintWriter;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.client.internal.NodeEvents;
import org.tallystick.client.internal.WholeRecord;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.transport.FeedQuestion;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Topic;

/** Parts of the event stream, for a key with the role view. Its first events may have been purged. */
public final class PastEvents {
    private static final long FIRST_LENGTH = 100_000;
    private static final int LENGTH_FACTOR = 16;

    private final TerminalSession desk;
    private final Desks desks;
    private final WholeRecord record;
    private String whyShort;

    PastEvents(TerminalSession desk, Desks desks) {
        this(desk, desks, null);
    }

    private PastEvents(TerminalSession desk, Desks desks, EventRecord backup) {
        this.desk = desk;
        this.desks = desks;
        record = new WholeRecord(new NodeEvents(desk.exchange()), backup, notice -> {});
    }

    /** The same with the purged events of a backup, which may be null. */
    public PastEvents with(EventRecord backup) {
        return new PastEvents(desk, desks, backup);
    }

    /** Why {@link #oldest} was not the first event; else null. */
    public String whyShort() {
        return whyShort;
    }

    /** Gives a new feed all events up to the desk's last request. It needs {@link #oldest} to be 1. */
    public void readAll(MarketFeed feed, PrintWriter err) {
        if (record.backup() == null) {
            desk.read(feed, err);
        } else {
            read(1, desk.eventSeq(), feed.input());
        }
    }

    /** Delivers the events from one number up to the end of the transaction that has another. */
    public void read(long fromSeq, long toSeq, EventHandler handler) {
        try (EventRecord.Cursor reader = record.read(EventRecord.before(fromSeq), handler)) {
            desk.read(() -> reader.poll(toSeq), reader::nextSeq, () -> reader.nextSeq() > toSeq);
        }
    }

    /** The oldest event that nodes and backup hold; 0 where the key may not read it, and through a gateway. */
    public long oldest() {
        EventStreamConfig config = desk.exchange().eventStreamConfig();
        if (config.isThroughGateway()) {
            return 0;
        }
        // A trader need not reach the archives, so a feed process is asked first.
        AccessRefusedException refusal = desks.interruptibly(() -> {
            try (FeedQuestion question = new FeedQuestion(
                    config, ReaderLink.request(ReaderRequestKind.MARKET_STATE).greatestSeq(0))) {
                question.await();
                return question.refusal();
            }
        });
        if (refusal != null && refusal.reason() == RejectReason.MISSING_ROLE) {
            return 0;
        }
        try {
            read(1, 1, Topic.CONTROLS, (seq, topic, templateId, buffer, offset, length) -> {});
            return 1;
        } catch (EventsPurgedException e) {
            whyShort = e.getMessage();
            return e.oldestSeq();
        } catch (CommandFailure e) {
            if (e.is(RejectReason.MISSING_ROLE)) {
                return 0;
            }
            throw e;
        }
    }

    /** Delivers the events of a topic from one number up to another. */
    public void read(long fromSeq, long toSeq, Topic wanted, EventHandler handler) {

        EventHandler upToEnd = new EventHandler() {
            @Override
            public void onBegin(FrameHeaderDecoder frame) {
                handler.onBegin(frame);
            }

            @Override
            public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
                if (seq <= toSeq && topic == wanted.value()) {
                    handler.onEvent(seq, topic, templateId, buffer, offset, length);
                }
            }
        };
        read(fromSeq, toSeq, upToEnd);
    }

    /**
     * Tries ever earlier events to begin with, until one is early enough or is the oldest. So the last rows of something cost
     * as much as the events since the first of them. Returns the event that was tried last.
     */
    public long readBack(long oldestSeq, LongPredicate isEarlyEnough) {
        for (long length = FIRST_LENGTH; ; length *= LENGTH_FACTOR) {
            long fromSeq = Math.max(oldestSeq, desk.eventSeq() - length);
            if (isEarlyEnough.test(fromSeq) || fromSeq == oldestSeq) {
                return fromSeq;
            }
        }
    }
}
