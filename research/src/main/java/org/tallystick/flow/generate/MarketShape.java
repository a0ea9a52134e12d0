package org.tallystick.flow.generate;

import org.tallystick.flow.InstrumentSpec;

/**
 * How the orders of one instrument behave.
 *
 * @param instrument the instrument
 * @param ticks size of the window of prices
 * @param middle the fair price at the beginning, in ticks; the middle of the window
 * @param resting how many orders rest once the book is built
 * @param half distance from the fair price, in ticks, at which there are half as many orders
 * @param walkEvery the fair price makes a step of one tick every so many rows
 * @param fall how many ticks the market falls, and rises again; 0: it does neither
 * @param weights shares of each {@link SimulatedTrader.Deed}, of 1000
 */
record MarketShape(
        InstrumentSpec instrument,
        int ticks,
        int middle,
        int resting,
        int half,
        int walkEvery,
        int fall,
        int[] weights) {

    /** The shares of a liquid share, and those of a market where most rows are replaces. */
    static final int[] EQUITY = {445, 80, 15, 5, 10, 340, 80, 15, 10};

    static final int[] REPRICE = {85, 15, 3, 1, 1, 75, 800, 10, 10};

    /** The only instrument of all profiles but one. */
    static final InstrumentSpec TALLY = InstrumentSpec.of("TALLY", 2, 5, 0, 10);

    /** A liquid share with any number of resting orders, spread over the more levels the more there are. */
    static MarketShape equity(String symbol, int resting) {
        int half = (int) Math.max(2, resting * 27L / 5000);
        int ticks = Math.max(256, Integer.highestOneBit(half * 96));
        InstrumentSpec instrument = InstrumentSpec.of(symbol, 2, 5, 0, 10);
        return new MarketShape(instrument, ticks, ticks, resting, half, 256, 0, EQUITY);
    }

    long price(int tick) {
        return (long) (middle - ticks / 2 + tick) * instrument.tickSize();
    }

    long quantity(long lots) {
        return lots * instrument.lotSize();
    }
}
