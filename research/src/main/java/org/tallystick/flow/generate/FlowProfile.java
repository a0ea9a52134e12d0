package org.tallystick.flow.generate;

import org.tallystick.base.Phrases;
import org.tallystick.flow.InstrumentSpec;

/** A kind of flow to generate. */
public enum FlowProfile {
    /** A liquid share in continuous trading: about 5,000 orders on 400 price levels. */
    EQUITY(
            "a liquid share in continuous trading, about 5,000 orders on 400 levels",
            new MarketShape(MarketShape.TALLY, 1 << 12, 3600, 5000, 27, 256, 0, MarketShape.EQUITY)),
    /** Four of five rows are replaces, of about 1,000 orders on 600 levels. */
    REPRICE(
            "80 % replaces, about 1,000 orders on 600 levels",
            new MarketShape(MarketShape.TALLY, 1 << 13, 18_000, 1000, 130, 256, 0, MarketShape.REPRICE)),
    /** 200,000 orders on about 18,000 levels; the first rows build the book. */
    DEEP(
            "200,000 orders on about 18,000 levels, built by the first 220,000 rows",
            new MarketShape(MarketShape.TALLY, 1 << 16, 50_000, 200_000, 1386, 64, 0, MarketShape.EQUITY)),
    /** A market that falls by 2,000 ticks and rises again, again and again, with orders that sweep many levels. */
    CRASH(
            "falls by a quarter and rises again every 200,000 rows, sweeping many levels",
            new MarketShape(MarketShape.TALLY, 1 << 13, 8000, 5000, 27, 256, 2000, MarketShape.EQUITY)),
    /** As {@link #EQUITY}, with ids drawn from 63 bits. */
    RANDOM_IDS("as equity, with order ids drawn at random from 63 bits", EQUITY.shapes),
    /** A whole day of four instruments with different decimals, ticks and lots: all phases, both auctions, a halt. */
    AUCTION_DAY(
            "a whole day of four instruments: all phases, both auctions, a halt",
            shape(InstrumentSpec.of("ASH", 2, 1, 0, 1), 4200, 1500, 20, 256),
            shape(InstrumentSpec.of("BIRCH", 2, 5, 0, 100), 3100, 1000, 15, 256),
            shape(InstrumentSpec.of("CEDAR", 4, 25, 0, 1000), 5000, 500, 10, 512),
            shape(InstrumentSpec.of("DOGWOOD", 1, 5, 6, 100), 61_000, 800, 25, 128)),
    /** A whole day of two instruments and named accounts, with every order type and time in force. */
    ALL_TYPES(
            "a whole day of two instruments and named accounts, with every order type",
            shape(InstrumentSpec.of("ELM", 2, 1, 0, 1), 5000, 400, 5, 64),
            shape(InstrumentSpec.of("FIR", 3, 5, 2, 10), 8000, 200, 4, 32)),

    /** A crash in a perpetual with margined accounts: liquidations, deleveraging, and a recovery. */
    LIQUIDATION("a crash in a perpetual: liquidations, deleveraging, and a recovery"),

    /** A perpetual falls for 20 minutes beside a book that refills. The flow ends then, whatever the count of rows. */
    ORDINARY_FALL("a perpetual with 2,000 leveraged accounts falls for 20 minutes");

    final MarketShape[] shapes;
    private final String description;

    FlowProfile(String description, MarketShape... shapes) {
        this.description = description;
        this.shapes = shapes;
    }

    private static MarketShape shape(InstrumentSpec instrument, int middle, int resting, int half, int walkEvery) {
        return new MarketShape(instrument, 1 << 12, middle, resting, half, walkEvery, 0, MarketShape.EQUITY);
    }

    public String label() {
        return Phrases.word(this);
    }

    @Override
    public String toString() {
        return label();
    }

    public String description() {
        return description;
    }

    /** Whether it goes through all phases, and not only continuous trading. */
    public boolean isWholeDay() {
        return this == AUCTION_DAY || this == ALL_TYPES;
    }

    /** Whether it has only orders for a book in continuous trading, without money. */
    public boolean isPlainBook() {
        return !isWholeDay() && this != LIQUIDATION && this != ORDINARY_FALL;
    }

    public long minCount() {
        if (this == LIQUIDATION) {
            return 1000;
        }
        return isWholeDay() ? 100 : 1;
    }
}
