package org.tallystick.archive.verify;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderReplacedDecoder;
import org.tallystick.codecs.events.PositionChangedDecoder;
import org.tallystick.codecs.events.SiteStateChangedDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.codecs.types.TransferKind;

/** Checks that only an open site trades and settles, and that a retired one books no payment. */
final class SiteRules {
    SiteState state = SiteState.OPEN;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    void onEvent(int templateId, DirectBuffer buffer, int offset) {
        if (templateId == SiteStateChangedDecoder.TEMPLATE_ID) {
            change(new SiteStateChangedDecoder()
                    .wrapAndApplyHeader(buffer, offset, header)
                    .siteState());
        } else if (state != SiteState.OPEN) {
            String deed = switch (templateId) {
                case OrderAcceptedDecoder.TEMPLATE_ID, OrderReplacedDecoder.TEMPLATE_ID -> "accepts an order";
                case TradeDecoder.TEMPLATE_ID, TradeBustedDecoder.TEMPLATE_ID -> "trades";
                case MarkSetDecoder.TEMPLATE_ID, PositionChangedDecoder.TEMPLATE_ID -> "settles";
                case TransferBookedDecoder.TEMPLATE_ID ->
                    state == SiteState.RETIRED && isPayment(buffer, offset) ? "books a payment" : null;
                default -> null;
            };
            if (deed != null) {
                throw Imbalance.ofSite("a site that is " + state + " " + deed, "that only an open site does");
            }
        }
    }

    /** Orders still expire. That moves holds, and can free the money for a debt. */
    private boolean isPayment(DirectBuffer buffer, int offset) {
        TransferKind kind = new TransferBookedDecoder()
                .wrapAndApplyHeader(buffer, offset, header)
                .transferKind();
        return kind != TransferKind.HOLD && kind != TransferKind.RELEASE && kind != TransferKind.DEBT;
    }

    private void change(SiteState next) {
        if (state == SiteState.RETIRED && next != SiteState.CLOSED) {
            throw Imbalance.ofSite("a site that is RETIRED becomes " + next, "a new takeover first");
        }
        state = next;
    }
}
