package org.tallystick.flow.paper;

import java.math.BigDecimal;

/**
 * How far strategies have moved an instrument's book. It compares the best prices of the recorded orders with those of the
 * recording. The distance of a step is the larger one of bid and ask. A side that only one book has differs without a distance.
 *
 * @param symbol of the instrument
 * @param steps how often the books were compared
 * @param differing at how many steps they differed
 * @param maxDistance the largest distance, as a price
 * @param meanDistance over all steps
 */
public record Drift(String symbol, long steps, long differing, BigDecimal maxDistance, BigDecimal meanDistance) {}
