package org.tallystick.codecs;

/**
 * A version of the rules. A log replays under the version that was in force, so code asks for a {@link Feature} and never
 * compares version numbers.
 *
 * @param version from 1; 0 has no feature
 */
public record Rules(int version) {
    /** The rules of a new exchange. */
    public static final Rules NEWEST = new Rules(MessageLimits.MAX_RULES_VERSION);

    private static final int NEWEST_SCHEMA_VERSION = 4;

    /** What a version changed. */
    public enum Feature {
        /** Stops, icebergs, pegs, expiry times, flags, links, text ids, and orders for one auction. */
        ORDER_TERMS(2),
        /** A market order may state its worst price. */
        MARKET_WITH_PROTECTION(2),
        /** A market order may wait for an uncross. */
        MARKET_ORDERS_IN_CALLS(2),
        SELF_TRADE_PREVENTION(2),
        /** An uncross is rejected while the day orders of its instrument expire. */
        UNCROSS_WAITS_FOR_EXPIRY(2),
        /** A connection may prove a key, and gets the roles of that key. */
        KEYS(2),
        /** Orders and reports may carry {@link TaggedTerms}. */
        TAGGED_TERMS(3),
        /** Quotas: the capacity limits that participants share keep a reserve. */
        SHARES(3),
        /** Limits, blocks, bands, schedules and mass quotes; the recent trades are kept for a bust. */
        CONTROLS(3),
        /** A message of the log may be a bundle of several. */
        BUNDLES(3),
        /** A session keeps the sequence numbers of a gateway. */
        GATEWAY_NUMBERS(3),
        /** The hashes of API tokens, and log-outs, are in the log. */
        TOKENS(3),
        /** Every account stays covered, liquidation is partial and ends in deleveraging, and reduce-only orders may rest. */
        SOLVENCY(4),
        /** The reference of a payment is kept after its response is forgotten. */
        LASTING_REFERENCES(4),
        /** An auction uncrosses at its scheduled end whatever follows, and a day may begin as the one before it closes. */
        SCHEDULED_ENDS(4),
        /** Plain commands may travel as rows, whose events may share a frame. */
        ROWS(4),
        /** A session keeps texts for its gateway, and the value that each of its orders has traded. */
        MEMOS(4),
        /** Definitions can be changed and removed. Capacity limits count what exists, and no longer limit ids. */
        CHANGES(4),
        /** An event gives a session's report number wherever reports without an event follow one that has an event. */
        COUNTED_REPORTS(5),
        /** All that one entry of the log causes shares one budget, and what exceeds it waits for the timer. */
        WORK_BUDGET(5),
        /** Refunds, funding periods, debts and a basis. Bands follow the anchor, and doubtful prices lock collateral. */
        FAIR_CLEARING(5),
        /** Stops survive bands, new ticks and partial liquidations. Reduce-only orders pass the minimum, and join auctions. */
        LASTING_STOPS(5),
        /** An entry of a mass quote that repeats an instrument, or has no valid id, rejects only itself. */
        SEPARATE_QUOTES(5),
        /** Market maker protection, and orders that cancel-on-disconnect leaves in place. */
        MAKER_PROTECTION(5),
        /** Reports name an order's entry in the public feed. */
        ENTRY_IDS(5),
        /** A bust and an operator's reference price replace the last trade price for auctions and stops. */
        CURRENT_PRICES(5),
        /** An order that is marked {@code mmp} or {@code keepOnDisconnect} may travel as a row. */
        MARKED_ROWS(5),
        /** Only what can trade sets an auction price, and cancels wait for an uncross in parts. */
        FIRM_AUCTIONS(6),
        /** Neither an iceberg's slices nor an order beyond a price band keeps an aggressor from the orders behind. */
        OPEN_BOOKS(6),
        /** A lock is as large as the risk, and the price guard passes ordinary final prices and funding rates. */
        MEASURED_GUARDS(6),
        /** Index prices keep the mark price of scheduled funding live, and move an operator's reference price along. */
        LIVE_PRICES(6),
        /** A price band limits only the aggressor's losing side. A trade beyond the other edge counts as one at that edge. */
        ONE_SIDED_BANDS(7),
        /** Neither a market order nor a triggered order trades beyond the collar. */
        COLLARED_MARKET_ORDERS(7),
        /** A market order ranks at its worst price in an uncross, and the last trade price is always a candidate. */
        SINGLE_PRICE_AUCTIONS(7),
        /** An operator's reference price lasts until the next anchor. */
        RESETTING_ANCHORS(7),
        /** A lock depends on neither the phase nor an open position, and reduce-only quotes count up to their position. */
        RISK_LOCKS(7),
        /** The price guard does not split a funding payment. */
        WHOLE_FUNDING(7),
        /** Fees and holds are rounded once for each order. */
        ORDER_FEES(7),
        /** The event and the reports of a bust state the refunded fees. */
        BUST_FEES(7),
        /** The log holds the time zone of a calendar. */
        CALENDAR_ZONES(7);

        private final int since;

        Feature(int since) {
            this.since = since;
        }
    }

    /** Whether these rules have a feature. */
    public boolean has(Feature feature) {
        return version >= feature.since;
    }

    /** Whether this release can follow them. */
    public boolean isKnown() {
        return version >= MessageLimits.MIN_RULES_VERSION && version <= MessageLimits.MAX_RULES_VERSION;
    }

    /** The newest version of the SBE schemas that these rules accept. Versions 1 to 5 of the rules each brought one. */
    public int schemaVersion() {
        return Math.min(version - 1, NEWEST_SCHEMA_VERSION);
    }
}
