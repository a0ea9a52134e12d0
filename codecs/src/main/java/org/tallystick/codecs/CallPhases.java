package org.tallystick.codecs;

import org.tallystick.codecs.types.TradingPhase;

/** The trading phases in which orders rest without matching, until an uncross. */
public final class CallPhases {
    private CallPhases() {}

    /** Whether a phase is one of them. */
    public static boolean include(TradingPhase phase) {
        return phase == TradingPhase.PRE_OPEN
                || phase == TradingPhase.OPENING_AUCTION
                || phase == TradingPhase.CLOSING_AUCTION
                || phase == TradingPhase.VOLATILITY_AUCTION
                || phase == TradingPhase.REOPENING_AUCTION;
    }

    /**
     * Whether a phase uncrosses at its scheduled end, under {@link Rules.Feature#SCHEDULED_ENDS}. Pre-open collects orders for
     * the call phase that follows it, also across a break.
     */
    public static boolean uncrosses(TradingPhase phase, TradingPhase next, TradingPhase afterNext) {
        return phase == TradingPhase.PRE_OPEN
                ? !include(next == TradingPhase.HALTED ? afterNext : next)
                : include(phase);
    }
}
