package org.tallystick.engine.market;

/** The work of the scans for pegs and trailing stops, which no event shows. */
public final class ScanCounts {
    /** An order is visited when it is entered, before and after it moves, and once without effect if its owner's turn ends. */
    public static final int VISITS_OF_AN_EVENT = 4;

    private ScanCounts() {}

    /** The pegs and trailing stops that have been examined in an instrument. */
    public static long visits(Instrument instrument) {
        SpecialOrders special = instrument.special();
        return special == null ? 0 : special.pegs.visits() + special.trailingStops.visits();
    }
}
