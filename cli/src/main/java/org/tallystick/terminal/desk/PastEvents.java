package org.tallystick.terminal.desk;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.transport.FeedQuestion;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Topic;

/** Parts of the event stream, for a key with the role view. Its first events may have been purged. */
public final class PastEvents {
    private static final long FIRST_LENGTH = 100_000;
    private static final int LENGTH_FACTOR = 16;

    private final TerminalSession desk;
    private final Desks desks;

    PastEvents(TerminalSession desk, Desks desks) {
        this.desk = desk;
        this.desks = desks;
    }

    /** The oldest event that the nodes hold; 0 where the key may not read it. */
    public long oldest() {
        EventStreamConfig config = desk.exchange().eventStreamConfig();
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
            return e.oldestSeq();
        } catch (CommandFailure e) {
            if (e.is(RejectReason.MISSING_ROLE)) {
                return 0;
            }
            throw e;
        }
    }

    /** Tells the events of a topic from one number up to another. */
    public void read(long fromSeq, long toSeq, Topic wanted, EventHandler handler) {
        EventStreamConfig config =
                desk.exchange().eventStreamConfig().startAt(fromSeq).topics(1L << wanted.value());
        EventHandler upToEnd = new EventHandler() {
            @Override
            public void onBegin(FrameHeaderDecoder frame) {
                handler.onBegin(frame);
            }

            @Override
            public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
                if (seq <= toSeq) {
                    handler.onEvent(seq, topic, templateId, buffer, offset, length);
                }
            }
        };
        try (EventStreamReader reader = new EventStreamReader(config, upToEnd)) {
            desk.read(reader::poll, reader::nextSeq, () -> reader.nextSeq() > toSeq);
        }
    }

    /** The symbols of the instruments that were delisted between two events, by id. */
    public Map<Integer, String> delisted(long fromSeq, long toSeq) {
        Map<Integer, String> symbols = new HashMap<>();
        InstrumentDelistedDecoder event = new InstrumentDelistedDecoder();
        read(fromSeq, toSeq, Topic.INSTRUMENTS, (seq, topic, templateId, buffer, offset, length) -> {
            if (templateId == InstrumentDelistedDecoder.TEMPLATE_ID) {
                event.wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
                symbols.put(event.instrumentId(), event.symbol());
            }
        });
        return symbols;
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
