package org.tallystick.client.clearing;

import java.math.BigDecimal;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.entry.ListedClearingDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.types.OutsidePrice;

/**
 * A snapshot of a derivative's safeguards: the check for stale prices, the price guard against jumps, and the
 * liquidation budget. Safeguards exist from version 4 of the rules on.
 *
 * @param anchor        the latest index price, with any basis, or operator's mark price; null before the first
 * @param anchorTimeNs  the anchor's engine time, in nanoseconds since the epoch; {@link Long#MIN_VALUE} if absent
 * @param maxPriceAgeMs the age above which the anchor is stale; {@link ClearingTerms#ABSENT} for no check
 * @param maxJump       the largest jump that the price guard accepts, in percent of the anchor; null without a guard
 * @param heldPrice     the price that the guard rejected last, until another price is accepted; otherwise null
 * @param heldKind      whether the held price is an index, mark or final price; null without a held price
 * @param budget        what the insurance funds may spend on liquidation orders in a UTC day, in the quote asset
 * @param spentToday    the part of the budget that is spent; 0 in a market feed whose key lacks the role {@code view}
 * @param isStale       whether the anchor is too old or a price is held; only orders that reduce a position are
 *                      accepted then
 */
public record Safeguards(
        BigDecimal anchor,
        long anchorTimeNs,
        int maxPriceAgeMs,
        BigDecimal maxJump,
        BigDecimal heldPrice,
        OutsidePrice heldKind,
        BigDecimal budget,
        BigDecimal spentToday,
        boolean isStale) {
    /**
     * The value for spot, and for every instrument under version 3 of the rules. Only here are {@link #budget} and
     * {@link #spentToday} null.
     */
    public static final Safeguards NONE =
            new Safeguards(null, Long.MIN_VALUE, ClearingTerms.ABSENT, null, null, null, null, null, false);

    static Safeguards of(ListedClearingDecoder listed, Contract contract, Asset quote) {
        if (!contract.terms().isDerivative() || !areIn(listed)) {
            return NONE;
        }
        return new Safeguards(
                ClearedInstrument.price(contract, listed.anchorPrice()),
                listed.anchorTime(),
                listed.maxPriceAgeMs(),
                percent(listed.maxJump()),
                ClearedInstrument.price(contract, listed.heldPrice()),
                listed.heldKind() == OutsidePrice.NULL_VAL ? null : listed.heldKind(),
                quote.amount(Math.max(0, listed.budget())),
                quote.amount(Math.max(0, listed.spentToday())),
                listed.stale() == 1);
    }

    static boolean areIn(ListedClearingDecoder listed) {
        return listed.actingVersion() >= ListedClearingDecoder.staleSinceVersion();
    }

    static BigDecimal percent(long digits) {
        return digits == Long.MIN_VALUE ? null : BigDecimal.valueOf(digits, FieldKind.DECIMALS);
    }

    static boolean isTooOld(long anchorTimeNs, int maxPriceAgeMs, long timeNs) {
        return anchorTimeNs != Long.MIN_VALUE
                && maxPriceAgeMs != ClearingTerms.ABSENT
                && timeNs - anchorTimeNs > TimeUnit.MILLISECONDS.toNanos(maxPriceAgeMs);
    }

    /** {@return whether the instrument has safeguards; false for {@link #NONE}} */
    public boolean isInForce() {
        return budget != null;
    }

    /**
     * {@return whether a price is held, or the anchor will be too old at a given time unless a new price comes first}
     * No event reports that an anchor has become too old.
     *
     * @param timeNs an engine time, in nanoseconds since the epoch
     */
    public boolean isStaleAt(long timeNs) {
        return heldPrice != null || isTooOld(anchorTimeNs, maxPriceAgeMs, timeNs);
    }
}
