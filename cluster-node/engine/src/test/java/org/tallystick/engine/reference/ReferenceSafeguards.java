package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceContract.MILLION;
import static org.tallystick.engine.reference.ReferenceContract.big;

import java.util.HashMap;
import java.util.Map;
import org.tallystick.codecs.types.OutsidePrice;

/** The anchor of a derivative, its distances, its price guard and its budget: sections 4, 7 and 8 of {@code docs/reference/clearing.md}. */
final class ReferenceSafeguards {
    private static final long MILLISECOND_NS = 1_000_000;
    private static final long DAY_NS = 24 * 3_600 * ReferenceStep.SECOND_NS;

    /** Null under version 3, and before the first mark price. */
    Long anchor;

    Long maxJump;
    Long heldPrice;
    OutsidePrice heldKind;
    long budget;

    /** What was spent of the budget, by UTC day. */
    final Map<Long, Long> spent = new HashMap<>();

    private final ReferenceContract contract;
    private Long anchorNs;

    ReferenceSafeguards(ReferenceContract contract) {
        this.contract = contract;
    }

    void anchor(long price, long nowNs) {
        anchor = price;
        anchorNs = nowNs;
        clearHeld();
    }

    void clearHeld() {
        heldPrice = null;
        heldKind = null;
    }

    /** Only an index price takes the basis. */
    long anchorOf(OutsidePrice kind, long price) {
        long basisPpm =
                kind == OutsidePrice.INDEX ? contract.settlementTerms.number(ReferenceSettlementTerms.BASIS, 0) : 0;
        return price + Math.min(inWholeTicks(price, basisPpm, MILLION), Long.MAX_VALUE / tick() * tick() - price);
    }

    private long tick() {
        return contract.terms.number("tickSize");
    }

    long inWholeTicks(long price, long parts, long whole) {
        return big(price / tick()).multiply(big(parts)).divide(big(whole)).longValueExact() * tick();
    }

    long stepPpm() {
        long lowest = MILLION;
        for (Fields tier : contract.terms.group("tiers")) {
            lowest = Math.min(lowest, tier.number("maintenancePpm"));
        }
        return lowest;
    }

    long rangePpm() {
        return Math.min(stepPpm(), contract.houseRangePpm());
    }

    long step() {
        return inWholeTicks(contract.mark, stepPpm(), MILLION);
    }

    long range() {
        return inWholeTicks(contract.mark, rangePpm(), MILLION);
    }

    long band() {
        return inWholeTicks(anchor, rangePpm(), 3 * MILLION);
    }

    /** The nearest price that the band allows, if there is one. */
    long limitedToBand(long price) {
        return anchor == null || contract.index == null ? price : nearest(price, anchor, band());
    }

    /** The nearest price that the guard allows after another. */
    long limitedToGuard(long price, Long before) {
        return before == null || maxJump == null
                ? price
                : nearest(price, before, Math.max(tick(), inWholeTicks(before, maxJump, MILLION)));
    }

    private static long nearest(long price, long centre, long distance) {
        return centre + Math.max(-distance, Math.min(distance, price - centre));
    }

    boolean isStale(long nowNs) {
        Long maxAgeMs = contract.terms.number("maxPriceAgeMs");
        return heldPrice != null || anchor != null && maxAgeMs != null && nowNs - anchorNs > maxAgeMs * MILLISECOND_NS;
    }

    long spentToday(long nowNs) {
        return spent.getOrDefault(nowNs / DAY_NS, 0L);
    }

    void spend(long amount, long nowNs) {
        spent.merge(nowNs / DAY_NS, amount, Long::sum);
    }

    /** Adds its part to an entry of the list {@code CLEARING}. */
    Fields shownIn(Fields entry, long nowNs) {
        return entry.withAll(contract.settlementTerms)
                .with("anchorPrice", anchor)
                .with("anchorTime", anchorNs)
                .with("heldPrice", heldPrice)
                .with("heldKind", heldKind)
                .with("maxJump", maxJump)
                .with("maxPriceAgeMs", contract.terms.number("maxPriceAgeMs"))
                .with("budget", budget)
                .with("spentToday", spentToday(nowNs))
                .with("stale", !contract.expired && isStale(nowNs) ? 1 : 0);
    }
}
