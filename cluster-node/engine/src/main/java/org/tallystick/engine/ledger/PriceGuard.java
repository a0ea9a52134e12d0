package org.tallystick.engine.ledger;

import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.types.OutsidePrice;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.NewOrder;

/** The latest outside price of a derivative, and whether it can be trusted. Prices are in ticks; {@code SafeguardsRecord} and {@code GivenMarkRecord} say what each value means. */
public final class PriceGuard {
    public long anchor;
    public long anchorNs;
    public long held;
    public boolean isMarkGiven;
    public OutsidePrice heldKind = OutsidePrice.NULL_VAL;
    public long maxJump = NewOrder.ABSENT;
    public int maxAgeMs = ClearingTerms.ABSENT;

    private final EngineClock clock;

    PriceGuard(EngineClock clock) {
        this.clock = clock;
    }

    public boolean hasAnchor() {
        return anchor != ClearedInstrument.NO_TICKS;
    }

    public boolean isHolding() {
        return held != ClearedInstrument.NO_TICKS;
    }

    /** Whether only orders that fit a position pass. */
    public boolean isStale() {
        return isStaleAt(clock.nowNs);
    }

    public boolean isStaleAt(long nowNs) {
        return nowNs > freshUntilNs();
    }

    long freshUntilNs() {
        if (isHolding()) {
            return Long.MIN_VALUE;
        }
        return maxAgeMs == ClearingTerms.ABSENT || !hasAnchor()
                ? Long.MAX_VALUE
                : anchorNs + Math.min(maxAgeMs * ClearedInstrument.MILLISECOND_NS, Long.MAX_VALUE - anchorNs);
    }

    /** How far a price may get from another one, which may be missing, toward the one that is wanted. */
    public long furthest(long from, long wanted) {
        // A percentage with four decimals is a number of parts per million.
        return maxJump == NewOrder.ABSENT || from == ClearedInstrument.NO_TICKS
                ? wanted
                : within(wanted, from, Math.max(1, Contract.share(from, maxJump)));
    }

    static long within(long ticks, long centre, long distance) {
        return centre + Math.max(-distance, Math.min(ticks - centre, distance));
    }

    public void hold(OutsidePrice kind, long ticks) {
        heldKind = kind;
        held = ticks;
    }

    void accept(long ticks) {
        anchor = ticks;
        anchorNs = clock.nowNs;
        hold(OutsidePrice.NULL_VAL, ClearedInstrument.NO_TICKS);
    }

    /** An anchor from the future keeps its age, so that a stale one stays stale. */
    void setTimeBack(long fromNs) {
        if (anchorNs > clock.nowNs) {
            anchorNs = Math.max(0, anchorNs - (fromNs - clock.nowNs));
        }
    }
}
