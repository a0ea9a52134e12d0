package org.tallystick.engine.collusion;

/** What version 6 of the rules promises, and version 5 does not. */
enum Promise {
    /** An uncross trades the volume that chose its price, whole or in parts. */
    FIRM_UNCROSS,
    /** No resting order keeps others from the liquidity behind that order. */
    OPEN_BOOK,
    /** After the last message, the market comes to rest. */
    FINITE_WORK,
    /** A lock withholds no more than the account has at risk. */
    MEASURED_LOCK,
    /** No payment and no order spends what is at risk. */
    DOUBTFUL_GAIN_STAYS
}
