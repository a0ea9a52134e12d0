package org.tallystick.engine;

import org.tallystick.codecs.internal.ClockResetRules;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.event.EventSink;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.session.Tokens;

/** Sets engine time back to log time, as {@code docs/operating/clocks.md} says. New state that holds a time needs a rule here. */
record ClockResets(TradingVenue venue, Tokens tokens, EventSink events, Transaction transaction) {
    /** Returns why not, or null. The transaction must not have emitted a frame, which would have the old time. */
    Problem apply(long operatorNs) {
        long fromNs = transaction.engineTimeNs;
        long toNs = transaction.logTimeNs;
        if (venue.genesis().clockMode() != ClockMode.LOG) {
            return Problem.of(RejectReason.UNSUPPORTED);
        }
        if (Math.min(operatorNs, toNs) <= 0 || Math.abs(operatorNs - toNs) > ClockResetRules.MAX_DISAGREEMENT_NS) {
            return new Problem(RejectReason.BAD_VALUE, "operatorTime", toNs);
        }
        if (fromNs - Math.max(operatorNs, toNs) <= ClockResetRules.MIN_LEAD_NS) {
            return Problem.of(RejectReason.CLOCK_NOT_AHEAD);
        }

        venue.sessions().clock().beforeReset(toNs);
        transaction.engineTimeNs(toNs);
        transaction.countClockResets(venue.sessions().clock().resets());
        events.clockReset(toNs, fromNs);
        venue.requests().setTimeBack(toNs);
        venue.references().setTimeBack(toNs);
        tokens.setTimeBack(toNs);
        venue.exchange().setTimeBack(fromNs, toNs);
        return null;
    }
}
