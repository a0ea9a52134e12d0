package org.tallystick.engine.market;

import org.tallystick.codecs.PriceProtection;
import org.tallystick.engine.book.Orders;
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

    /** A derivative has accepted an index or a given mark price. */
    void onAnchor(Instrument instrument) {
        PriceProtection protection = instrument.protection();
        long anchor = anchorOf(instrument);
        if (ledger.isFair()
                && protection != null
                && (protection.reference() != anchor
                        || protection.staticReference() != anchor
                        || protection.isAnchored() != isAnchored(instrument))) {
            set(instrument, anchor);
        }
    }

    /** Collar and bands were set or removed, or the rules were upgraded. */
    void onProtection(Instrument instrument) {
        if (instrument.protection() != null
                && isAnchored(instrument)
                && !instrument.cleared().prices().isExpired) {
            set(instrument, anchorOf(instrument));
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
