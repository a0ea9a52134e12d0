package org.tallystick.engine.randomflows;

import java.util.HashMap;
import java.util.Map;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.VenueAccess;

/** Follows the bands from the events alone, as a reader of the stream does. No aggressor trades beyond their losing edge. */
final class BandAudit {
    private final Map<Integer, PriceProtection> protections = new HashMap<>();
    private final Map<Integer, Long> ticks = new HashMap<>();

    /** The bands of the present aggressor. */
    private long lower;

    private long upper;

    BandAudit(MarketTerms terms) {
        terms.listings().forEach(listing -> ticks.put(listing.id(), listing.tick()));
        terms.listings().forEach(listing -> protections.put(listing.id(), new PriceProtection(listing.tick())));
    }

    void note(Fields event) {
        if ("ProtectionSet".equals(event.message())) {
            PriceProtection protection = protections.get(event.id("instrumentId"));
            protection.anchored(false);
            protection.set(new PriceProtection.Settings(
                    event.number("collar", PriceProtection.ABSENT),
                    event.number("dynamicBand", PriceProtection.ABSENT),
                    event.number("staticBand", PriceProtection.ABSENT),
                    (int) event.number("minTicks", PriceProtection.ABSENT_INT),
                    PriceProtection.ABSENT_INT,
                    PriceProtection.ABSENT_INT));
            protection.references(
                    event.number("referencePrice", PriceProtection.ABSENT),
                    event.number("staticReferencePrice", PriceProtection.ABSENT));
        } else if (event.has("tickSize")
                && !event.number("tickSize").equals(ticks.put(event.id("instrumentId"), event.number("tickSize")))) {
            protections.put(event.id("instrumentId"), new PriceProtection(event.number("tickSize")));
        } else if ("ReferencePriceSet".equals(event.message())) {
            PriceProtection protection = protections.get(event.id("instrumentId"));
            protection.references(event.number("price"), event.number("price"));
            protection.anchored(event.has("anchored"));
        }
    }

    /** Takes a trade, and returns whether the bands allowed it. */
    boolean allows(Event.Trade trade, boolean isAggressorsFirst, int rulesVersion) {
        PriceProtection protection = protections.get(trade.instrumentId());
        if (trade.aggressor() == AggressorSide.NONE) {
            protection.auctioned(trade.price());
            return true;
        }
        if (isAggressorsFirst) {
            lower = protection.band(false);
            upper = protection.band(true);
        }
        protection.traded(trade.price());
        // Before version 7, only the liquidation account trades beyond the edge that favours it.
        boolean isBuy = trade.aggressor() == AggressorSide.BUY;
        boolean isOneSided = rulesVersion >= 7
                || rulesVersion >= 5 && (isBuy ? trade.buy() : trade.sell()).accountId() == VenueAccess.HOUSE;
        boolean mayBeLower = isOneSided && isBuy;
        boolean mayBeHigher = isOneSided && !isBuy;
        return lower == PriceProtection.ABSENT
                || (trade.price() >= lower || mayBeLower) && (trade.price() <= upper || mayBeHigher);
    }
}
