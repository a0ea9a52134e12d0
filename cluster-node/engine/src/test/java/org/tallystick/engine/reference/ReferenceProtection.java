package org.tallystick.engine.reference;

import java.math.BigInteger;
import org.tallystick.codecs.types.OutsidePrice;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Standing;

/** Collar and price bands of one instrument: section 6 of {@code docs/reference/protection.md}. */
final class ReferenceProtection {
    private static final BigInteger HUNDRED_PERCENT = BigInteger.valueOf(1_000_000);
    private static final Fields NOTHING = Fields.of("settings");

    /** The prices that may trade, edges included. */
    record Range(long lower, long upper) {
        boolean has(long price) {
            return price >= lower && price <= upper;
        }

        /** Whether a price is beyond the edge at which it is too good for a buy, or for a sell. */
        boolean favours(boolean buy, long price) {
            return buy ? price < lower : price > upper;
        }
    }

    /** As {@code ProtectionRequest} stated them, without the instrument. */
    Fields settings = NOTHING;

    Long reference;
    private Long staticReference;
    private boolean isAnchored;
    private final ReferenceInstrument instrument;

    ReferenceProtection(ReferenceInstrument instrument) {
        this.instrument = instrument;
    }

    void set(ReferenceMarket market, Fields command) {
        settings = command.renamed(NOTHING.message()).with("instrumentId", null);
        if (settings.equals(NOTHING)) {
            moveBoth(null);
            isAnchored = false;
        } else if (reference == null) {
            moveBoth(instrument.lastPriceOnTick());
        }
        announce(market);
    }

    /** Follows a new tick. */
    void roundReferences(ReferenceMarket market) {
        reference = instrument.listing.nearestPrice(reference);
        staticReference = instrument.listing.nearestPrice(staticReference);
        if (isOn()) {
            announce(market);
        }
    }

    /** A busted price no longer holds. */
    void recentre(ReferenceMarket market, Long busted, boolean isVoid) {
        boolean movesDynamic = busted.equals(reference);
        boolean movesStatic = isVoid && busted.equals(staticReference);
        if (isAnchored || busted.equals(instrument.lastPriceOnTick()) || !movesDynamic && !movesStatic) {
            return;
        }
        market.note(movesStatic ? RareCase.BUST_MOVES_STATIC_REFERENCE : RareCase.BUST_MOVES_REFERENCE);
        Long dynamic = movesDynamic ? instrument.lastPriceOnTick() : reference;
        Long fixed = movesStatic ? instrument.lastPriceOnTick() : staticReference;
        reference = dynamic == null ? fixed : dynamic;
        staticReference = fixed == null ? dynamic : fixed;
        instrument.touch();
        market.tell(shownIn("ProtectionSet"));
    }

    private void announce(ReferenceMarket market) {
        market.tell(shownIn("ProtectionSet"));
        anchor(market);
        wakeStops();
    }

    private boolean mustBeAnchored(ReferenceMarket market) {
        return market.isFair()
                && instrument.isDerivative()
                && instrument.contract.index != null
                && !instrument.isExpired();
    }

    /** After new settings, and in the upgrade. */
    void anchor(ReferenceMarket market) {
        if (isOn() && mustBeAnchored(market)) {
            setReferences(market, market.isFirm() && isAnchored ? reference : instrument.contract.safeguards.anchor);
        }
    }

    /** How far an operator's reference price is from the anchor, before a new index price or given mark applies. */
    long distance(ReferenceMarket market, boolean isIndex) {
        ReferenceContract contract = instrument.contract;
        Long anchor = contract.safeguards.anchor;
        if (market.rulesVersion != 6 || reference == null || anchor == null || anchor.equals(staticReference)) {
            return 0;
        }
        if (contract.index == null) {
            boolean isGiven = isIndex && staticReference.equals(instrument.givenPrice);
            return market.noteIf(isGiven, RareCase.DISTANCE_FROM_FIRST_INDEX) ? staticReference - anchor : 0;
        }
        long from = contract.isMarkGiven ? anchor : contract.safeguards.anchorOf(OutsidePrice.INDEX, contract.index);
        market.noteIf(from != anchor, RareCase.BASIS_COUNTS_AGAINST_DISTANCE);
        return staticReference - from;
    }

    private long atDistance(ReferenceMarket market, long anchor, long distance) {
        if (distance == 0
                || market.noteIf(
                        Math.abs(anchor - staticReference) <= Math.abs(distance) / 4, RareCase.DISTANCE_ENDS)) {
            return anchor;
        }
        market.note(RareCase.DISTANCE_KEPT);
        long highest = instrument.furthestStopPrice(true);
        return Math.max(instrument.tick, anchor + Math.min(distance, highest - anchor));
    }

    /** The derivative has a new anchor. */
    void followAnchor(ReferenceMarket market, long distance) {
        if (!market.isFair() || !isOn()) {
            return;
        }
        Long price = atDistance(market, instrument.contract.safeguards.anchor, distance);
        if (!(price.equals(reference) && price.equals(staticReference) && isAnchored == mustBeAnchored(market))) {
            market.note(RareCase.BANDS_FOLLOW_ANCHOR);
            setReferences(market, price);
        }
    }

    void setReferences(ReferenceMarket market, long price) {
        moveBoth(price);
        isAnchored = mustBeAnchored(market);
        market.tell(Fields.of("ReferencePriceSet")
                .with("instrumentId", instrument.id)
                .with("price", price)
                .with("anchored", isAnchored ? 1 : null));
        wakeStops();
    }

    private void wakeStops() {
        if (!instrument.queue(Standing.AT_BAND).isEmpty()) {
            instrument.touch();
        }
    }

    boolean hasBand() {
        return settings.has("dynamicBand") || settings.has("staticBand");
    }

    /** Whether a stop that meets this best price need not wait at a band. */
    boolean letsThrough(ReferenceMarket market, boolean buy, long price) {
        Long collar = market.isVersion7() ? collar(buy) : null;
        if (collar != null && (buy ? price > collar : price < collar)) {
            return false;
        }
        return !hasBand()
                || bands(price, 1).has(price)
                || market.noteIf(
                        market.isFirm() && bands(price, 1).favours(buy, price), RareCase.STOP_MEETS_ORDER_BEYOND_BAND);
    }

    private void moveBoth(Long price) {
        reference = price;
        staticReference = price;
    }

    boolean isOn() {
        return reference != null || !settings.equals(NOTHING);
    }

    void traded(long price, boolean inAuction) {
        if (isOn() && !isAnchored) {
            staticReference = inAuction || reference == null ? price : staticReference;
            reference = price;
        }
    }

    private Range around(Long price, String setting, int widths) {
        if (price == null || !settings.has(setting)) {
            return null;
        }
        BigInteger ticks = instrument.ticksOf(price);
        BigInteger width = ticks.abs()
                .multiply(BigInteger.valueOf(settings.number(setting)))
                .divide(HUNDRED_PERCENT)
                .max(BigInteger.valueOf(settings.number("minTicks", 1)))
                .multiply(BigInteger.valueOf(widths));
        BigInteger most = instrument.ticksOf(Long.MAX_VALUE);
        return new Range(
                ticks.subtract(width).max(most.negate()).longValue() * instrument.tick,
                ticks.add(width).min(most).longValue() * instrument.tick);
    }

    /** What both bands allow, or null. Without a reference price they lie around the substitute, if there is one. */
    Range bands(Long substitute, int widths) {
        Range dynamic = around(reference == null ? substitute : reference, "dynamicBand", widths);
        Range fixed = around(reference == null ? substitute : staticReference, "staticBand", widths);
        if (dynamic == null || fixed == null) {
            return dynamic == null ? fixed : dynamic;
        }
        return new Range(Math.max(dynamic.lower, fixed.lower), Math.min(dynamic.upper, fixed.upper));
    }

    /** The highest price of a buy, or the lowest of a sell; null without a collar or a reference price. */
    Long collar(boolean buy) {
        Range collar = around(reference, "collar", 1);
        return collar == null ? null : Long.valueOf(buy ? collar.upper : collar.lower);
    }

    /** The last trade of an aggressor has counted at the edge of a band. */
    void announceEdge(ReferenceMarket market) {
        market.tell(Fields.of("CurrentPriceSet")
                .with("instrumentId", instrument.id)
                .with("price", instrument.currentPrice)
                .with("traded", 1));
        if (!isAnchored) {
            market.tell(shownIn("ProtectionSet"));
        }
    }

    void checkCollar(ReferenceOrder order) {
        Range collar = around(reference, "collar", 1);
        boolean entersBook = order.standing == Standing.ACTIVE || order.standing == Standing.AWAITING_AUCTION;
        if (collar != null && order.price != null && entersBook) {
            long edge = order.isBuy() ? collar.upper : collar.lower;
            if (order.price != edge && order.accepts(edge)) {
                throw new ReferenceChecks.FailedCheck(
                        RejectReason.PRICE_COLLAR, null, Fields.of("refusal").with("collarPrice", edge));
            }
        }
    }

    private Fields shownIn(String message) {
        return settings.renamed(message)
                .with("instrumentId", instrument.id)
                .with("referencePrice", reference)
                .with("staticReferencePrice", staticReference);
    }

    /** Its part of an entry of the list {@code PROTECTIONS}. */
    Fields listed() {
        Range bands = bands(null, 1);
        Range collar = around(reference, "collar", 1);
        return shownIn("ListedProtection")
                .with("lowerBand", bands == null ? null : bands.lower)
                .with("upperBand", bands == null ? null : bands.upper)
                .with("lowerCollar", collar == null ? null : collar.lower)
                .with("upperCollar", collar == null ? null : collar.upper);
    }
}
