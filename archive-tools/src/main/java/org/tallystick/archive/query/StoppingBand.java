package org.tallystick.archive.query;

import org.agrona.DirectBuffer;
import org.tallystick.archive.replay.AggressorBands;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.ProtectionSetDecoder;
import org.tallystick.codecs.events.ReferencePriceSetDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.engine.market.Instrument;

/**
 * The price band and the collar that stopped an order. They are fixed before the order's first trade, and earlier
 * orders of the transaction may have moved them, so they are worked out from the events before the one that reports the stop.
 */
final class StoppingBand implements EventHandler {
    private final AggressorBands bands;
    private final int instrumentId;
    private final long stopSeq;
    private final Rules rules;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final ProtectionSetDecoder protection = new ProtectionSetDecoder();
    private final ReferencePriceSetDecoder reference = new ReferencePriceSetDecoder();
    private final OrderView orders = new OrderView();

    private StoppingBand(Instrument instrument, long stopSeq, Rules rules) {
        bands = new AggressorBands(instrument);
        instrumentId = instrument.id();
        this.stopSeq = stopSeq;
        this.rules = rules;
    }

    /** The instrument is as it was before the transaction. */
    static StoppingBand of(NodeSource node, EventPlace stop, Instrument instrument, Rules rules) {
        StoppingBand band = new StoppingBand(instrument, stop.seq(), rules);
        try (EventReader reader = new EventReader(node, band)) {
            reader.seekLogPosition(stop.logPosition());
            reader.readThrough(stop.seq() - 1);
        }
        if (band.bands.aggressor() == 0) {
            band.bands.fix(PriceProtection.ABSENT);
        }
        return band;
    }

    /** The edges of the band as text; null if no reference price determines them. */
    String band(Name instrument) {
        return text(bands.band(false), bands.band(true), instrument);
    }

    /** The same for the collar. */
    String collar(Name instrument) {
        return text(bands.collar(false), bands.collar(true), instrument);
    }

    private static String text(long lower, long upper, Name instrument) {
        return lower == PriceProtection.ABSENT ? null : instrument.price(lower) + " to " + instrument.price(upper);
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (seq >= stopSeq) {
            return;
        }
        if (templateId == TradeDecoder.TEMPLATE_ID) {
            if (trade.wrapAndApplyHeader(buffer, offset, header).instrumentId() == instrumentId) {
                bands.onTrade(trade, rules);
            }
        } else if (movesBands(templateId, buffer, offset)) {
            bands.onEvent(templateId, buffer, offset);
        } else if (bands.beginsToMatch(templateId, buffer, offset)) {
            OrderStateDecoder order = orders.of(templateId, buffer, offset);
            if (order.instrumentId() == instrumentId && order.orderId() != bands.aggressor()) {
                bands.endAggressor();
            }
        }
    }

    /** A new anchor moves them before its settlement cycle trades, and a bust before the stops that it triggers. */
    private boolean movesBands(int templateId, DirectBuffer buffer, int offset) {
        return templateId == ReferencePriceSetDecoder.TEMPLATE_ID
                        && reference.wrapAndApplyHeader(buffer, offset, header).instrumentId() == instrumentId
                || templateId == ProtectionSetDecoder.TEMPLATE_ID
                        && protection.wrapAndApplyHeader(buffer, offset, header).instrumentId() == instrumentId;
    }
}
