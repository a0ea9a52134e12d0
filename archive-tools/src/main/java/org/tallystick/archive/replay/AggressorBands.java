package org.tallystick.archive.replay;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderReplacedDecoder;
import org.tallystick.codecs.events.OrderRestatedDecoder;
import org.tallystick.codecs.events.ProtectionSetDecoder;
import org.tallystick.codecs.events.ReferencePriceSetDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TradeSideDecoder;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.engine.market.Instrument;

/** Follows the collar and price bands of one instrument through its events. An aggressor keeps the edges from before its first trade. */
public final class AggressorBands {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderRestatedDecoder restated = new OrderRestatedDecoder();
    private PriceProtection protection;

    /** The order that has traded and is not filled; 0 for none. */
    private long aggressor;

    private long lowerBand;
    private long upperBand;
    private long lowerCollar;
    private long upperCollar;

    /** For an instrument without protection so far. */
    public AggressorBands(long tickSize) {
        protection = new PriceProtection(tickSize);
    }

    /** Continues from an engine's instrument, which must have a protection. */
    public AggressorBands(Instrument instrument) {
        copy(instrument.protection(), instrument.definition().tickSize());
    }

    private void copy(PriceProtection from, long tickSize) {
        protection = new PriceProtection(tickSize);
        protection.set(from.settings());
        protection.references(from.reference(), from.staticReference());
        protection.anchored(from.isAnchored());
    }

    /** Takes an event of the instrument, other than a trade or an order's event. */
    public void onEvent(int templateId, DirectBuffer buffer, int offset) {
        if (templateId == ProtectionSetDecoder.TEMPLATE_ID) {
            ProtectionSetDecoder event = new ProtectionSetDecoder().wrapAndApplyHeader(buffer, offset, header);
            protection.set(PriceProtection.Settings.of(event));
            protection.references(event.referencePrice(), event.staticReferencePrice());
            protection.anchored(false);
        } else if (templateId == ReferencePriceSetDecoder.TEMPLATE_ID) {
            ReferencePriceSetDecoder event = new ReferencePriceSetDecoder().wrapAndApplyHeader(buffer, offset, header);
            protection.references(event.price(), event.price());
            protection.anchored(event.anchored() == 1);
        } else if (templateId == InstrumentAmendedDecoder.TEMPLATE_ID) {
            copy(
                    protection,
                    new InstrumentAmendedDecoder()
                            .wrapAndApplyHeader(buffer, offset, header)
                            .tickSize());
        }
    }

    /** Whether an order's event lets the order match as a new aggressor. */
    public boolean beginsToMatch(int templateId, DirectBuffer buffer, int offset) {
        if (templateId == OrderRestatedDecoder.TEMPLATE_ID) {
            short reason = restated.wrapAndApplyHeader(buffer, offset, header).reasonRaw();
            return reason == RestateReason.ACTIVATED.value() || reason == RestateReason.REPEGGED.value();
        }
        return templateId == OrderAcceptedDecoder.TEMPLATE_ID || templateId == OrderReplacedDecoder.TEMPLATE_ID;
    }

    /** The order whose edges are fixed; 0 for none. */
    public long aggressor() {
        return aggressor;
    }

    /** The next trade fixes new edges. */
    public void endAggressor() {
        aggressor = 0;
    }

    /** The order id of a trade's aggressor; 0 in an auction. */
    public static long aggressorOf(TradeDecoder trade) {
        return trade.aggressorRaw() == AggressorSide.NONE.value()
                ? 0
                : takerOf(trade).orderId();
    }

    private static TradeSideDecoder takerOf(TradeDecoder trade) {
        return trade.aggressorRaw() == AggressorSide.BUY.value() ? trade.buy() : trade.sell();
    }

    /** Takes a trade, and returns the price at which it counts: a band's edge if it is beyond that in the aggressor's favour. */
    public long onTrade(TradeDecoder trade, Rules rules) {
        long price = trade.price();
        long taker = aggressorOf(trade);
        if (taker == 0) {
            protection.auctioned(price);
            aggressor = 0;
            return price;
        }
        if (taker != aggressor) {
            fix(price);
        }
        aggressor = takerOf(trade).leavesQty() == 0 ? 0 : taker;
        if (rules.has(Rules.Feature.ONE_SIDED_BANDS) && lowerBand != PriceProtection.ABSENT) {
            price = trade.aggressorRaw() == AggressorSide.BUY.value()
                    ? Math.max(price, lowerBand)
                    : Math.min(price, upperBand);
        }
        protection.traded(price);
        return price;
    }

    /** Fixes the edges. Without a reference price, the bands lie around the best opposite price, which may be absent. */
    public void fix(long bestOpposite) {
        boolean hasReference = protection.reference() != PriceProtection.ABSENT;
        lowerBand = hasReference ? protection.band(false) : protection.bandAround(bestOpposite, false);
        upperBand = hasReference ? protection.band(true) : protection.bandAround(bestOpposite, true);
        lowerCollar = protection.collar(false);
        upperCollar = protection.collar(true);
    }

    /** A fixed edge of the bands, or {@link PriceProtection#ABSENT}. */
    public long band(boolean upper) {
        return upper ? upperBand : lowerBand;
    }

    /** A fixed edge of the collar, or {@link PriceProtection#ABSENT}. */
    public long collar(boolean upper) {
        return upper ? upperCollar : lowerCollar;
    }

    /** Whether trades leave the reference prices where they are. */
    public boolean isAnchored() {
        return protection.isAnchored();
    }
}
