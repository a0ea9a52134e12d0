package org.tallystick.flow;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.function.Consumer;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.InstrumentKind;

/**
 * An instrument or an asset as an instruments file defines it. Prices are in units of {@code 10^-priceDecimals}, quantities in units
 * of {@code 10^-qtyDecimals}.
 *
 * @param symbol of 1 to 24 printable ASCII characters
 * @param name free text, may be empty
 * @param kind of instrument
 * @param priceDecimals 0 to 18
 * @param tickSize every price is a multiple of it, 1 or more
 * @param qtyDecimals 0 to 18
 * @param lotSize every quantity is a multiple of it, 1 or more
 * @param minQty least quantity of an order, 1 or more
 * @param maxQty greatest quantity of an order, not below {@code minQty}
 * @param priceBandPct in hundredths of a per cent, or {@link FlowRow#ABSENT}
 * @param clearing null unless its trades move money. The ids of its assets are their indexes in {@link Instruments} plus 1
 * @param isAsset whether it is an asset, of which only the symbol and {@code qtyDecimals} count
 * @param maxPriceAgeMs of a derivative: the age above which its prices are stale, or {@link ClearingTerms#ABSENT}
 * @param multiplier what a quantity of 1 gains if the price rises by 1; that of {@code clearing} where there is one
 * @param currency of its prices, may be empty. It is a label: only {@code clearing} moves money
 */
public record InstrumentSpec(
        String symbol,
        String name,
        InstrumentKind kind,
        int priceDecimals,
        long tickSize,
        int qtyDecimals,
        long lotSize,
        long minQty,
        long maxQty,
        long priceBandPct,
        ClearingTerms clearing,
        boolean isAsset,
        int maxPriceAgeMs,
        BigDecimal multiplier,
        String currency) {

    public static final int BAND_DECIMALS = 2;

    public InstrumentSpec {
        Objects.requireNonNull(symbol);
        Objects.requireNonNull(name);
        Objects.requireNonNull(kind);
        check(priceDecimals >= 0 && priceDecimals <= DecimalText.MAX_DECIMALS, "priceDecimals", priceDecimals);
        check(qtyDecimals >= 0 && qtyDecimals <= DecimalText.MAX_DECIMALS, "qtyDecimals", qtyDecimals);
        check(tickSize > 0, "tickSize", tickSize);
        check(lotSize > 0, "lotSize", lotSize);
        check(minQty > 0, "minQty", minQty);
        check(maxQty >= minQty, "maxQty", maxQty);
        check(priceBandPct == FlowRow.ABSENT || priceBandPct > 0, "priceBandPct", priceBandPct);
        check(
                maxPriceAgeMs == ClearingTerms.ABSENT
                        || maxPriceAgeMs >= 0 && clearing != null && clearing.isDerivative(),
                "maxPriceAgeMs",
                maxPriceAgeMs);
        Objects.requireNonNull(currency);
        multiplier = (clearing == null ? multiplier : clearing.multiplier()).stripTrailingZeros();
        multiplier = multiplier.setScale(Math.max(0, multiplier.scale()));
        check(clearing != null || multiplier.signum() > 0, "multiplier", multiplier.longValue());
    }

    /** A spot instrument with only the values that a file must state. */
    public static InstrumentSpec of(String symbol, int priceDecimals, long tickSize, int qtyDecimals, long lotSize) {
        return new InstrumentSpec(
                symbol,
                "",
                InstrumentKind.SPOT,
                priceDecimals,
                tickSize,
                qtyDecimals,
                lotSize,
                lotSize,
                greatestMultiple(lotSize),
                FlowRow.ABSENT,
                null,
                false,
                ClearingTerms.ABSENT,
                BigDecimal.ONE,
                "");
    }

    /** An asset whose smallest unit has so many decimals. */
    public static InstrumentSpec asset(String symbol, int decimals) {
        return new InstrumentSpec(
                symbol,
                "",
                InstrumentKind.SPOT,
                0,
                1,
                decimals,
                1,
                1,
                Long.MAX_VALUE,
                FlowRow.ABSENT,
                null,
                true,
                ClearingTerms.ABSENT,
                BigDecimal.ONE,
                "");
    }

    /** The same instrument with these terms of clearing, or with none for null. */
    public InstrumentSpec cleared(ClearingTerms terms) {
        return cleared(terms, ClearingTerms.ABSENT);
    }

    /** The same with a price age, which only a derivative can have. */
    public InstrumentSpec cleared(ClearingTerms terms, int priceAgeMs) {
        return with(builder -> {
            builder.clearing = terms;
            builder.maxPriceAgeMs = priceAgeMs;
            builder.multiplier = clearing == null ? multiplier : BigDecimal.ONE;
        });
    }

    /** The same instrument with another name, kind and price band. */
    public InstrumentSpec described(String newName, InstrumentKind newKind, long bandPct) {
        return with(builder -> {
            builder.name = newName;
            builder.kind = newKind;
            builder.priceBandPct = bandPct;
        });
    }

    /** The same instrument with other sizes. */
    public InstrumentSpec sized(long tick, long lot, long least, long most) {
        return with(builder -> {
            builder.tickSize = tick;
            builder.lotSize = lot;
            builder.minQty = least;
            builder.maxQty = most;
        });
    }

    /** The same instrument with a currency and, unless it is cleared, a multiplier. */
    public InstrumentSpec valued(BigDecimal newMultiplier, String newCurrency) {
        return with(builder -> {
            builder.multiplier = newMultiplier;
            builder.currency = newCurrency;
        });
    }

    /** Whether its prices become stale with age. */
    public boolean hasPriceAge() {
        return maxPriceAgeMs != ClearingTerms.ABSENT;
    }

    /** Its word in the column {@code kind}. */
    public String kindWord() {
        if (isAsset) {
            return "ASSET";
        }
        return clearing == null ? kind.name() : clearing.kind().name();
    }

    /**
     * The same rules in the form that the exchange takes: least and greatest quantity are multiples of the lot. All orders
     * that the instruments file allows are still allowed.
     */
    public InstrumentSpec inWholeLots() {
        return sized(tickSize, lotSize, (minQty - 1) / lotSize * lotSize + lotSize, maxQty / lotSize * lotSize);
    }

    /** The greatest quantity there is. */
    static long greatestMultiple(long lotSize) {
        return lotSize > 0 ? Long.MAX_VALUE / lotSize * lotSize : 0;
    }

    private static void check(boolean isRight, String what, long value) {
        if (!isRight) {
            throw new IllegalArgumentException(what + " is out of range: " + value);
        }
    }

    private InstrumentSpec with(Consumer<Builder> change) {
        Builder builder = new Builder();
        change.accept(builder);
        return builder.build();
    }

    /** The components that can be changed, starting from this record's values. */
    private final class Builder {
        private String name = name();
        private InstrumentKind kind = kind();
        private long tickSize = tickSize();
        private long lotSize = lotSize();
        private long minQty = minQty();
        private long maxQty = maxQty();
        private long priceBandPct = priceBandPct();
        private ClearingTerms clearing = clearing();
        private int maxPriceAgeMs = maxPriceAgeMs();
        private BigDecimal multiplier = multiplier();
        private String currency = currency();

        InstrumentSpec build() {
            return new InstrumentSpec(
                    symbol,
                    name,
                    kind,
                    priceDecimals,
                    tickSize,
                    qtyDecimals,
                    lotSize,
                    minQty,
                    maxQty,
                    priceBandPct,
                    clearing,
                    isAsset,
                    maxPriceAgeMs,
                    multiplier,
                    currency);
        }
    }
}
