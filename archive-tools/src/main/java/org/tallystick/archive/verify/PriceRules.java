package org.tallystick.archive.verify;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.valueOf;

import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.PriceHeldDecoder;
import org.tallystick.codecs.snapshot.SafeguardsRecordDecoder;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.OutsidePrice;

/** Follows the anchor and the price guard of one derivative, and checks its prices against them. Prices are in ticks. */
final class PriceRules {
    /** False again after expiry. */
    boolean hasIndex;

    /** Negative without a check. */
    int maxPriceAgeMs = -1;

    /** Whether a mark price was given since the last index price, under rules that keep marks live. */
    boolean isMarkGiven;

    private final Valuation valuation;
    private final Predicate<Rules.Feature> inForce;
    private long anchor = Valuation.NONE;
    private long anchorNs;
    private long held = Valuation.NONE;
    private OutsidePrice heldKind;

    /** In parts per million; negative without a guard. */
    private long maxJump = -1;

    /** Whether the last index price may compute a mark price. */
    private boolean isMarkLive;

    PriceRules(Valuation valuation, Predicate<Rules.Feature> inForce) {
        this.valuation = valuation;
        this.inForce = inForce;
    }

    void guard(long maxJumpPpm) {
        maxJump = maxJumpPpm;
    }

    boolean isGuarded() {
        return maxJump >= 0;
    }

    long anchor() {
        return anchor;
    }

    long held() {
        return held;
    }

    void restore(SafeguardsRecordDecoder saved) {
        maxJump = saved.maxJump();
        maxPriceAgeMs = saved.maxPriceAgeMs();
        anchor = valuation.ticks(saved.anchorPrice());
        anchorNs = saved.anchorTime();
        held = valuation.ticks(saved.heldPrice());
        heldKind = saved.heldKind();
    }

    void onAmended(InstrumentAmendedDecoder event, long oldTick) {
        valuation.mark = valuation.rounded("the mark", valuation.mark * oldTick, event.markPrice());
        anchor = valuation.rounded("the anchor", anchor * oldTick, event.anchorPrice());
        held = valuation.rounded("the held price", held * oldTick, event.heldPrice());
    }

    void onIndex(long price, boolean isContinuous, long nowNs) {
        onOutsidePrice(OutsidePrice.INDEX, price, nowNs);
        isMarkLive = inForce.test(Rules.Feature.LIVE_PRICES)
                && isContinuous
                && !isMarkGiven
                && !valuation.hasMarkInterval
                && valuation.terms.fundingIntervalMs() > 0;
        isMarkGiven = false;
    }

    /** An index, a given mark or a guarded final price was accepted. */
    void onOutsidePrice(OutsidePrice kind, long price, long nowNs) {
        boolean mayBeConfirmed = held != Valuation.NONE && kind == heldKind && !jumps(held, price);
        long next = anchorOf(kind, price);
        if (mustHold(kind, price) && !mayBeConfirmed) {
            throw Imbalance.ofRule(
                    "the price jumps from " + valuation.price(anchor) + " to " + valuation.price(next),
                    "that the price guard holds it first");
        }
        anchor = next;
        anchorNs = nowNs;
        held = Valuation.NONE;
    }

    private boolean mustHold(OutsidePrice kind, long price) {
        return jumps(anchor, anchorOf(kind, price)) && !isFinalNearMark(kind, price);
    }

    private boolean isFinalNearMark(OutsidePrice kind, long price) {
        return kind == OutsidePrice.FINAL
                && inForce.test(Rules.Feature.MEASURED_GUARDS)
                && !jumps(valuation.mark, price);
    }

    private long anchorOf(OutsidePrice kind, long price) {
        return kind == OutsidePrice.INDEX ? valuation.withBasis(price) : price;
    }

    void onHeld(PriceHeldDecoder event) {
        held = valuation.ticks(event.price());
        heldKind = event.heldKind();
        expect("the anchor", valuation.ticks(event.anchorPrice()), anchor);
        if (!mustHold(heldKind, held)) {
            long near = isFinalNearMark(heldKind, held) ? valuation.mark : anchor;
            throw Imbalance.ofRule(
                    "the price " + valuation.price(held) + " is held",
                    "that the price guard accepts it after " + valuation.price(near));
        }
    }

    private boolean jumps(long from, long to) {
        return isGuarded()
                && from != Valuation.NONE
                && valueOf(Math.abs(to - from))
                                .compareTo(Valuation.share(from, maxJump).max(ONE))
                        > 0;
    }

    /** The valuation still has the mark before this one. */
    void onMark(MarkKind kind, long mark, long nowNs) {
        switch (kind) {
            case GIVEN -> {
                onOutsidePrice(OutsidePrice.MARK, mark, nowNs);
                isMarkGiven = inForce.test(Rules.Feature.LIVE_PRICES);
            }
            case UPGRADE -> {
                expect("the mark", mark, valuation.mark);
                onOutsidePrice(OutsidePrice.MARK, mark, nowNs);
            }
            case FINAL -> {
                // The band does not apply, and the guard only from version 5 of the rules.
            }
            case COMPUTED, TIMED -> checkBand(mark);
            default ->
                expect("the mark", mark, withinBand(kind == MarkKind.INDEX && isMarkLive ? mark : valuation.mark));
        }
    }

    void checkBand(long mark) {
        if (withinBand(mark) != mark) {
            throw Imbalance.ofRule(
                    "the mark " + valuation.price(mark) + " of " + valuation.symbol + " is outside its band",
                    "at most " + valuation.price(valuation.band(anchor)) + " from " + valuation.price(anchor));
        }
    }

    private long withinBand(long mark) {
        if (!hasIndex || anchor == Valuation.NONE) {
            return mark;
        }
        long band = valuation.band(anchor);
        return anchor + Math.max(-band, Math.min(band, mark - anchor));
    }

    boolean isStale(long nowNs) {
        return held != Valuation.NONE
                || maxPriceAgeMs >= 0 && nowNs - anchorNs > TimeUnit.MILLISECONDS.toNanos(maxPriceAgeMs);
    }

    private void expect(String what, long stated, long due) {
        Imbalance.expect(what, stated, due, valuation::price);
    }

    /** An anchor from the future keeps its age. */
    void onClockReset(long fromNs, long toNs) {
        if (anchorNs > toNs) {
            anchorNs -= fromNs - toNs;
        }
    }
}
