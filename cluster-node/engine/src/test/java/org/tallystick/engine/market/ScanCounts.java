package org.tallystick.engine.market;

/** The work of the scans for pegs and trailing stops, which no event shows. */
public final class ScanCounts {
    /** An order that moves has its section visited before and after, and one that ends may have two merged. */
    public static final int VISITS_OF_AN_EVENT = 3 * Followers.SECTION_SIZE;

    private ScanCounts() {}

    /** The pegs and trailing stops that have been examined in an instrument. */
    public static long visits(Instrument instrument) {
        SpecialOrders special = instrument.special();
        return special == null ? 0 : special.pegs.visits() + special.trailingStops.visits();
    }

    /** Those that it has now. */
    public static long followers(Instrument instrument) {
        SpecialOrders special = instrument.special();
        return special == null ? 0 : special.pegs.size() + special.trailingStops.size();
    }
}
