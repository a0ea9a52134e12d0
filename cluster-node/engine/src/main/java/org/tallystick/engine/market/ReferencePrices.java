package org.tallystick.engine.market;

import org.tallystick.codecs.PriceProtection;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.Ledger;

/** Sets the prices around which collar and bands lie. Those of a derivative follow its anchor. */
final class ReferencePrices {
    private final Ledger ledger;
    private final ControlEvents events;

    ReferencePrices(Ledger ledger, ControlEvents events) {
        this.ledger = ledger;
        this.events = events;
    }

    void set(Instrument instrument, long price) {
        instrument.openProtection().references(price, price);
        restore(instrument);
        events.referencePriceSet(instrument, price);
        wakeStops(instrument);
    }

    /**
     * The ticks by which an operator's reference price lies above the anchor, or 0 if the next anchor ends that price. Call this
     * before the anchor changes.
     */
    long distance(Instrument instrument, boolean isForIndex) {
        PriceProtection protection = instrument.protection();
        if (protection == null || !ledger.keepsDistances() || protection.staticReference() == Instrument.NO_PRICE) {
            return 0;
        }
        ClearedInstrument cleared = instrument.cleared();
        long reference = cleared.ticks(protection.staticReference());
        boolean isOperators = protection.isAnchored()
                || isForIndex
                        && protection.staticReference() == instrument.given().price();
        if (!isOperators || reference == cleared.guard().anchor) {
            return 0;
        }
        // A new basis is meant to replace the distance, not to add to it.
        boolean isFromIndex = cleared.isProtected() && !cleared.guard().isMarkGiven;
        return reference - (isFromIndex ? cleared.withBasis(cleared.prices().index) : cleared.guard().anchor);
    }

    /** A derivative has accepted an index or a given mark price. {@code distance} is from {@link #distance}. */
    void onAnchor(Instrument instrument, long distance) {
        PriceProtection protection = instrument.protection();
        if (!ledger.isFair() || protection == null) {
            return;
        }
        ClearedInstrument cleared = instrument.cleared();
        long anchor = cleared.guard().anchor;
        boolean hasCaughtUp = distance == 0
                || Math.abs(cleared.ticks(protection.staticReference()) - anchor) <= Math.abs(distance) / 4;
        long price = cleared.price(hasCaughtUp ? anchor : cleared.worsen(anchor, distance > 0, Math.abs(distance)));
        if (protection.reference() != price
                || protection.staticReference() != price
                || protection.isAnchored() != isAnchored(instrument)) {
            set(instrument, price);
        }
    }

    /** Collar and bands were set or removed, or the rules were upgraded. */
    void onProtection(Instrument instrument) {
        PriceProtection protection = instrument.protection();
        if (protection != null
                && isAnchored(instrument)
                && !instrument.cleared().prices().isExpired) {
            boolean keepsPrice = ledger.keepsPricesLive() && protection.isAnchored();
            set(instrument, keepsPrice ? protection.staticReference() : anchorOf(instrument));
        } else {
            wakeStops(instrument);
        }
    }

    /** Derives what a snapshot does not hold. */
    void restore(Instrument instrument) {
        if (instrument.protection() != null) {
            instrument.protection().anchored(isAnchored(instrument));
        }
    }

    private static void wakeStops(Instrument instrument) {
        SpecialOrders special = instrument.special();
        if (special != null
                && (special.waiting.firstAtBand(true) != Orders.NONE
                        || special.waiting.firstAtBand(false) != Orders.NONE)) {
            instrument.touched();
        }
    }

    private boolean isAnchored(Instrument instrument) {
        return ledger.isFair()
                && instrument.isDerivative()
                && instrument.cleared().isProtected();
    }

    private static long anchorOf(Instrument instrument) {
        return instrument.cleared().price(instrument.cleared().guard().anchor);
    }
}
