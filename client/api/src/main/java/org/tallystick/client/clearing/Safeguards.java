package org.tallystick.client.clearing;

import java.math.BigDecimal;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.entry.ListedClearingDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.types.OutsidePrice;

/**
 * What protects a derivative under version 4 of the rules, as it stands at one moment.
 *
 * @param anchor        the latest index, with any basis, or given mark; null before the first
 * @param anchorTimeNs  its engine time; {@link Long#MIN_VALUE} without one
 * @param maxPriceAgeMs age above which the anchor is stale; {@link ClearingTerms#ABSENT} for no check
 * @param maxJump       the price guard, in percent of the anchor; null without one
 * @param heldPrice     what the guard rejected last, until another price is accepted; else null
 * @param heldKind      whether that was an index, a mark or a final price; else null
 * @param budget        what the insurance fund may spend on liquidation orders in a UTC day, in the quote asset
 * @param spentToday    of that budget; 0 in a feed without the role {@code view}
 * @param isStale       whether only orders that reduce a position are accepted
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
    /** Of spot, and of every instrument under version 3 of the rules. Only here are budget and spending null. */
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

    /** {@return false for {@link #NONE}} */
    public boolean isInForce() {
        return budget != null;
    }

    /**
     * {@return whether prices are stale at a time, unless another comes first} No event says that an anchor has become too old.
     *
     * @param timeNs engine time
     */
    public boolean isStaleAt(long timeNs) {
        return heldPrice != null || isTooOld(anchorTimeNs, maxPriceAgeMs, timeNs);
    }
}
