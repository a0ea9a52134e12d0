package org.tallystick.engine.stalls;

import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.events.EventPrefixDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.MmpTriggeredDecoder;
import org.tallystick.codecs.events.OrderCancelledDecoder;
import org.tallystick.codecs.events.OrderExpiredDecoder;
import org.tallystick.codecs.events.OrderRestatedDecoder;
import org.tallystick.codecs.events.PhaseChangedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.engine.FrameSink;

/**
 * Measures the largest transaction and the largest entry of the log, from the frames alone. A bundle has the results of its
 * messages, so any consecutive commands that fit into one count as an entry.
 */
final class Load implements FrameSink {
    /** A play stops here: twice the work limit of an entry. Under version 4 the rest could take hours. */
    private static final long MOST_OF_AN_ENTRY = 600_000;

    /** Enough to place what such an entry would end. */
    private static final long MOST_OF_A_PLAY = 2 * MOST_OF_AN_ENTRY;

    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    long mostTrades;
    long mostEvents;
    long mostBytes;
    long triggers;

    /** The most trades that a transaction has made after those of its first aggressor. */
    long mostFollowing;

    /** What the whole play has cost. */
    long allEvents;

    /** The same in the units that the engine reports for fair queuing, which include work without events. */
    long allUnits;

    /** The trades, and the changes of orders and phases. Timed marks and funding are the operator's work, and never end. */
    long marketEvents;

    /** Visits to pegs and trailing stops beyond what the play's events account for. */
    long idleVisits;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final EventPrefixDecoder prefix = new EventPrefixDecoder();
    private final long[] eventsOfBundle = new long[MessageLimits.MAX_BUNDLE_COUNT];
    private final long[] bytesOfBundle = new long[MessageLimits.MAX_BUNDLE_COUNT];
    private final TradeDecoder trade = new TradeDecoder();
    private int slot;
    private long firstAggressorId;
    private long following;
    private long trades;
    private long entryEvents;
    private long entryBytes;

    /** Ends a play in the middle of a transaction. */
    static final class EnoughException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    @Override
    public void onFrame(DirectBuffer frame, int offset, int length) {
        int events = 0;
        for (int at = offset + HEADER + FrameHeaderDecoder.BLOCK_LENGTH; at < offset + length; at += prefix.length()) {
            prefix.wrap(frame, at, EventPrefixDecoder.BLOCK_LENGTH, 0);
            int templateId =
                    header.wrap(frame, at + EventPrefixDecoder.BLOCK_LENGTH).templateId();
            if (templateId == TradeDecoder.TEMPLATE_ID) {
                onTrade(trade.wrapAndApplyHeader(frame, at + EventPrefixDecoder.BLOCK_LENGTH, header));
            }
            triggers += templateId == MmpTriggeredDecoder.TEMPLATE_ID ? 1 : 0;
            marketEvents += isOfTheMarket(templateId) ? 1 : 0;
            events++;
        }
        eventsOfBundle[slot] += events;
        bytesOfBundle[slot] += length;
        entryEvents += events;
        entryBytes += length;
        allEvents += events;
        mostTrades = Math.max(mostTrades, trades);
        mostEvents = Math.max(mostEvents, entryEvents);
        mostBytes = Math.max(mostBytes, entryBytes);
        if (entryEvents > MOST_OF_AN_ENTRY || allEvents > MOST_OF_A_PLAY) {
            throw new EnoughException();
        }
    }

    private static boolean isOfTheMarket(int templateId) {
        return templateId == TradeDecoder.TEMPLATE_ID
                || templateId == OrderRestatedDecoder.TEMPLATE_ID
                || templateId == OrderCancelledDecoder.TEMPLATE_ID
                || templateId == OrderExpiredDecoder.TEMPLATE_ID
                || templateId == PhaseChangedDecoder.TEMPLATE_ID;
    }

    private void onTrade(TradeDecoder made) {
        long aggressorId = (made.aggressor() == AggressorSide.BUY ? made.buy() : made.sell()).orderId();
        if (trades == 0) {
            firstAggressorId = aggressorId;
            following = 0;
        }
        trades++;
        following += aggressorId == firstAggressorId ? 0 : 1;
        mostFollowing = Math.max(mostFollowing, following);
    }

    void endCommand() {
        trades = 0;
        slot = (slot + 1) % eventsOfBundle.length;
        entryEvents -= eventsOfBundle[slot];
        entryBytes -= bytesOfBundle[slot];
        eventsOfBundle[slot] = 0;
        bytesOfBundle[slot] = 0;
    }

    /** A timer event is an entry of its own: call this before and after it. */
    void endEntry() {
        trades = 0;
        entryEvents = 0;
        entryBytes = 0;
        Arrays.fill(eventsOfBundle, 0);
        Arrays.fill(bytesOfBundle, 0);
    }

    @Override
    public String toString() {
        return "%,d trades in a transaction; %,d events and %,d bytes in an entry; %,d idle visits"
                .formatted(mostTrades, mostEvents, mostBytes, idleVisits);
    }
}
