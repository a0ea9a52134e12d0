package org.tallystick.flow.imports.china;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.Importer;
import org.tallystick.flow.imports.internal.FileFaults;

/**
 * What 1 means in the columns of prices and of quantities. Tables that keep the whole numbers of a binary protocol have
 * other units than yuan and shares.
 *
 * @param price in yuan, a power of ten up to 1; null if the table must show it
 * @param qty in shares, likewise
 */
public record TickUnits(BigDecimal price, BigDecimal qty) {
    /** Nothing is said of the units. */
    public static final TickUnits UNSAID = new TickUnits(null, null);

    private static final long YUAN = RecordedTick.unit(0);
    private static final BigDecimal WIND_PRICE = new BigDecimal("0.0001");
    private static final TickUnits SHENZHEN = new TickUnits(WIND_PRICE, new BigDecimal("0.01"));
    private static final TickUnits SHANGHAI = new TickUnits(new BigDecimal("0.001"), new BigDecimal("0.001"));
    private static final long ROUND_LOT = 100;
    /** About twice the highest price that a share has had there. */
    private static final long NO_PRICE_IN_YUAN = 5000 * YUAN;
    /** A cheap fund in thousandths of a yuan looks like an expensive share. */
    private static final long DOUBTFUL_IN_YUAN = 100 * YUAN;

    public TickUnits {
        decimals(price);
        decimals(qty);
    }

    private static int decimals(BigDecimal unit) {
        return unit == null ? 0 : Importer.decimalsOfUnit(unit);
    }

    private static long divisor(BigDecimal unit) {
        return BigDecimal.TEN.pow(decimals(unit)).longValueExact();
    }

    /** Brings all rows to yuan and shares, and says so in the remarks. */
    void apply(List<RecordedTick> ticks, ChinaExchange exchange, boolean isWind, Path file, List<String> remarks)
            throws FlowFormatException {
        TickUnits units = price == null ? shown(ticks, exchange, isWind, file, remarks) : this;
        long priceDivisor = divisor(units.price);
        long qtyDivisor = divisor(units.qty);
        if (priceDivisor == 1 && qtyDivisor == 1) {
            return;
        }
        for (RecordedTick tick : ticks) {
            if (tick.qty % qtyDivisor != 0 || tick.price > 0 && tick.price % priceDivisor != 0) {
                throw FileFaults.of(
                        file,
                        "with " + units + ", the row numbered " + tick.index
                                + " has parts of a share, or a price with more than 4 decimals");
            }
            tick.price = tick.price > 0 ? tick.price / priceDivisor : tick.price;
            tick.qty /= qtyDivisor;
        }
        remarks.add("whole numbers, read as with " + units);
    }

    /** The units of a protocol count only if prices and quantities both show them: vendors also have units of their own. */
    private TickUnits shown(
            List<RecordedTick> ticks, ChinaExchange exchange, boolean isWind, Path file, List<String> remarks)
            throws FlowFormatException {
        long highest = ticks.stream().mapToLong(tick -> tick.price).max().orElse(0);
        if (ticks.stream().anyMatch(tick -> tick.price > 0 && tick.price % YUAN != 0) || highest < DOUBTFUL_IN_YUAN) {
            return this;
        }
        if (isWind) {
            return new TickUnits(WIND_PRICE, qty);
        }
        TickUnits protocol = exchange == ChinaExchange.SHENZHEN ? SHENZHEN : SHANGHAI;
        long share = divisor(protocol.qty);
        boolean isProtocol = qty == null
                ? ticks.stream().allMatch(tick -> tick.qty % share == 0)
                        && ticks.stream()
                                                .filter(tick -> tick.qty % (share * ROUND_LOT) == 0)
                                                .count()
                                        * 2
                                >= ticks.size()
                : divisor(qty) == share;
        if (highest < NO_PRICE_IN_YUAN) {
            remarks.add(
                    "all prices are whole numbers, read as yuan; the exchange's own whole numbers need " + protocol);
            return this;
        }
        if (!isProtocol) {
            throw FileFaults.of(
                    file,
                    "all prices are whole numbers, up to " + highest / YUAN + ": say their unit with --price-unit,"
                            + " and that of the quantities with --qty-unit. " + exchange + "'s protocol has " + protocol
                            + "; yuan and shares have 1");
        }
        return protocol;
    }

    @Override
    public String toString() {
        return "--price-unit " + (price == null ? "1" : price.toPlainString()) + " --qty-unit "
                + (qty == null ? "1" : qty.toPlainString());
    }
}
