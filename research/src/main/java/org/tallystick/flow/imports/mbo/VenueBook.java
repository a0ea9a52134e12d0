package org.tallystick.flow.imports.mbo;

import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.imports.ImportedMarket;
import org.tallystick.flow.imports.Outcome;
import org.tallystick.flow.imports.RecordedBook;

/**
 * The book of one instrument of the imported market, with the phase that it shows. A venue lets orders cross only in a
 * call phase, so an order that crosses begins one.
 */
final class VenueBook {
    /** A book that is crossed for less than this shows one side a moment late, and is not waiting for an auction. */
    private static final long MOMENT_NS = TimeUnit.SECONDS.toNanos(1);

    final ImportedMarket market;
    final int instrument;
    final RecordedBook orders;

    private boolean isTrading = true;
    /** Whether the call phase ends by what the book shows, and not by a recorded status. */
    private boolean isInferredCall;
    /** Before this time, the inferred call ends as soon as the book is not crossed. Later it needs a trade. */
    private long resumeBeforeNs;

    VenueBook(ImportedMarket market, int instrument) {
        this.market = market;
        this.instrument = instrument;
        this.orders = market.book(instrument);
    }

    boolean isTrading() {
        return isTrading;
    }

    boolean isInferredCall() {
        return isInferredCall;
    }

    /** Takes a recorded status. Trading may be announced before the fills of the auction, and then waits for them. */
    void status(TradingPhase phase) {
        isInferredCall = phase == TradingPhase.CONTINUOUS && orders.isCrossed();
        isTrading = phase == TradingPhase.CONTINUOUS && !isInferredCall;
        resumeBeforeNs = Long.MAX_VALUE;
        if (!isInferredCall) {
            market.phase(instrument, phase);
        }
    }

    /** Notes that the venue trades. */
    void traded(long timeNs) {
        resumeBeforeNs = Long.MAX_VALUE;
        resumeIfDue(timeNs);
    }

    void resumeIfDue(long timeNs) {
        if (isInferredCall && timeNs < resumeBeforeNs && !orders.isCrossed()) {
            status(TradingPhase.CONTINUOUS);
        }
    }

    /** Carries out an add, a modify or a cancel. */
    Outcome change(OrderMessage message) {
        if (message.type == 'C') {
            return market.settle(instrument, message.id, message.size);
        }
        if (message.isState && message.size == 0) {
            return market.settle(instrument, message.id, Long.MAX_VALUE);
        }
        if (wouldTrade(message)) {
            isTrading = false;
            isInferredCall = true;
            resumeBeforeNs = message.timeNs + MOMENT_NS;
            market.counts.callPhasesInferred++;
            market.phase(instrument, TradingPhase.PRE_OPEN);
        }
        return message.isState
                ? market.modify(instrument, message.id, message.side, message.price, message.size)
                : market.add(instrument, message.id, message.side, message.price, message.size);
    }

    /** Whether the engine would make a trade of an add or a modify. */
    boolean wouldTrade(OrderMessage message) {
        return isTrading && message.isEntry() && message.size > 0 && orders.crosses(message.side, message.price);
    }

    /** Whether an order's limit lets it trade at a price. */
    static boolean allows(Side side, long limit, long price) {
        return side == Side.BUY ? limit >= price : limit <= price;
    }

    /** Carries out the next change of an order before its turn in the event. False if the event has none for now. */
    boolean changeEarly(VenueEvent event, long id) {
        OrderMessage message = event.next(id);
        if (message == null || message.type != 'C' && message.type != 'M' || wouldTrade(message)) {
            return false;
        }
        done(message, change(message));
        return true;
    }

    void done(OrderMessage message, Outcome outcome) {
        message.isDone = true;
        market.counts.message(message.type, outcome);
    }

    /** The price of a fill, which is that of its order where the record has none. */
    long priceOf(OrderMessage fill) {
        return fill.price == FlowRow.ABSENT ? orders.price(fill.id) : fill.price;
    }
}
