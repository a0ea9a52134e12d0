package org.tallystick.engine.reference;

import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.TradingPhase;

/**
 * A change of phase that the exchange makes by itself: a step of a calendar, or the end of an auction.
 *
 * @param randomNs greatest random delay
 */
record ReferenceStep(long timeNs, long randomNs, TradingPhase phase, PhaseReason reason) {
    static final long SECOND_NS = 1_000_000_000L;

    long latestNs() {
        return timeNs + Math.min(randomNs, Long.MAX_VALUE - timeNs);
    }

    ReferenceStep at(long otherNs) {
        return new ReferenceStep(otherNs, randomNs, phase, reason);
    }

    /** With a delay that ends at a time at the latest. */
    ReferenceStep until(long endNs) {
        return new ReferenceStep(timeNs, Math.min(randomNs, endNs - timeNs), phase, reason);
    }
}
