package org.tallystick.client.clearing;

import java.util.PrimitiveIterator;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.types.OutsidePrice;

/** The {@link Safeguards} of a derivative, as messages have them. */
final class ReplicaSafeguards {
    private static final long ABSENT = Long.MIN_VALUE;

    int maxPriceAgeMs = ClearingTerms.ABSENT;

    private long maxJump = ABSENT;
    private long budget;
    private long anchor = ABSENT;
    private long anchorTimeNs = ABSENT;
    private long heldPrice = ABSENT;
    private OutsidePrice heldKind = OutsidePrice.NULL_VAL;
    private long spent;
    private long spentDay;

    void onGuard(long percent) {
        maxJump = percent;
    }

    void onBudget(long amount) {
        budget = amount;
    }

    void onAnchor(long price, long timeNs) {
        anchor = price;
        anchorTimeNs = timeNs;
        onHeld(ABSENT, OutsidePrice.NULL_VAL);
    }

    void onHeld(long price, OutsidePrice kind) {
        heldPrice = price;
        heldKind = kind;
    }

    boolean holdsFinalPrice() {
        return heldKind == OutsidePrice.FINAL;
    }

    void holdAsFinalPrice() {
        heldKind = OutsidePrice.FINAL;
    }

    /** A new tick rounds both prices, and leaves the anchor as old as it was. */
    void onRounded(long anchorPrice, long held) {
        anchor = anchorPrice;
        heldPrice = held;
    }

    void onSpent(long spentToday, long timeNs) {
        spent = spentToday;
        spentDay = TimeUnit.NANOSECONDS.toDays(timeNs);
    }

    void onClockReset(long fromNs, long toNs) {
        if (anchorTimeNs > toNs) {
            anchorTimeNs = Math.max(0, anchorTimeNs - (fromNs - toNs));
        }
        spentDay = Math.min(spentDay, TimeUnit.NANOSECONDS.toDays(toNs));
    }

    Safeguards figures(Contract contract, Asset quote, boolean isExpired, long timeNs) {
        return new Safeguards(
                ClearedInstrument.price(contract, anchor),
                anchorTimeNs,
                maxPriceAgeMs,
                Safeguards.percent(maxJump),
                ClearedInstrument.price(contract, heldPrice),
                heldPrice == ABSENT ? null : heldKind,
                quote.amount(budget),
                quote.amount(spentDay == TimeUnit.NANOSECONDS.toDays(timeNs) ? spent : 0),
                !isExpired && (heldPrice != ABSENT || Safeguards.isTooOld(anchorTimeNs, maxPriceAgeMs, timeNs)));
    }

    /** The price age is saved with the other margin parameters. */
    void write(LongStream.Builder out, boolean withSpending) {
        out.add(maxJump).add(budget).add(anchor).add(anchorTimeNs);
        // The format saves FINAL with the settlement terms.
        out.add(heldPrice).add((holdsFinalPrice() ? OutsidePrice.MARK : heldKind).value());
        out.add(withSpending ? spent : 0).add(withSpending ? spentDay : 0);
    }

    void read(PrimitiveIterator.OfLong in) {
        maxJump = in.nextLong();
        budget = in.nextLong();
        onAnchor(in.nextLong(), in.nextLong());
        onHeld(in.nextLong(), OutsidePrice.get((short) in.nextLong()));
        spent = in.nextLong();
        spentDay = in.nextLong();
    }
}
