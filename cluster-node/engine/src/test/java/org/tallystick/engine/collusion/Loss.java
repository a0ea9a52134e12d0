package org.tallystick.engine.collusion;

/** The ways in which the fund, winners or bystanders can lose money. */
enum Loss {
    /** A loser did not pay for a move of at most the step. */
    UNPAID,
    /** A loser did not pay for a greater move. */
    GAP,
    /** A loser did not pay, because its liquidation in another derivative had taken the money. */
    SEIZED,
    /** The liquidation account kept a position, and the mark price moved against it. */
    HOUSE_POSITION,
    /** The liquidation order lost more than the liquidated accounts had paid. */
    HOUSE_ORDER,
    BYSTANDER_LIQUIDATED,
    BYSTANDER_FUNDING,
    BYSTANDER_STOPPED,
    BOOKED_TWICE
}
