package org.tallystick.engine;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.entry.AccountDefinitionDecoder;
import org.tallystick.codecs.entry.AlertCancelRequestDecoder;
import org.tallystick.codecs.entry.AuctionIndicativeRequestDecoder;
import org.tallystick.codecs.entry.HashRequestDecoder;
import org.tallystick.codecs.entry.InstrumentDefinitionDecoder;
import org.tallystick.codecs.entry.KeyListRequestDecoder;
import org.tallystick.codecs.entry.KeyRegistrationDecoder;
import org.tallystick.codecs.entry.KeyRevocationDecoder;
import org.tallystick.codecs.entry.ListRequestDecoder;
import org.tallystick.codecs.entry.NewAlertDecoder;
import org.tallystick.codecs.entry.NewOrderBracketDecoder;
import org.tallystick.codecs.entry.NewOrderExtendedDecoder;
import org.tallystick.codecs.entry.NewOrderPairDecoder;
import org.tallystick.codecs.entry.NewOrderSingleDecoder;
import org.tallystick.codecs.entry.OrderCancelReplaceRequestDecoder;
import org.tallystick.codecs.entry.OrderCancelRequestDecoder;
import org.tallystick.codecs.entry.OrderChangeRequestDecoder;
import org.tallystick.codecs.entry.OrderMassCancelRequestDecoder;
import org.tallystick.codecs.entry.OrderReduceRequestDecoder;
import org.tallystick.codecs.entry.OrderStatusRequestDecoder;
import org.tallystick.codecs.entry.ParticipantDefinitionDecoder;
import org.tallystick.codecs.entry.RulesUpgradeDecoder;
import org.tallystick.codecs.entry.SelfTradeDefaultRequestDecoder;
import org.tallystick.codecs.entry.TradingPhaseRequestDecoder;
import org.tallystick.codecs.entry.UncrossRequestDecoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.ChangeKind;

/** Which roles of a key allow which request. Any one of them is enough; a request that is not here is allowed to none. */
final class RequiredRoles {
    private static final int CANCEL = KeyRole.TRADE.bit() | KeyRole.RISK.bit();

    private RequiredRoles() {}

    /** Whether some role bits allow a valid sequenced message whose fields begin at {@code body}. */
    static boolean allow(int roles, int templateId, DirectBuffer buffer, int body) {
        int like = templateId;
        if (templateId == OrderChangeRequestDecoder.TEMPLATE_ID) {
            like = switch (ChangeKind.get(buffer.getByte(body + OrderChangeRequestDecoder.kindEncodingOffset()))) {
                case CANCEL, REDUCE -> OrderCancelRequestDecoder.TEMPLATE_ID;
                case STATUS -> OrderStatusRequestDecoder.TEMPLATE_ID;
                default -> templateId;
            };
        }
        return (roles & of(like)) != 0;
    }

    static int of(int templateId) {
        return switch (templateId) {
            // No client can act without looking up what it acts on.
            case ListRequestDecoder.TEMPLATE_ID, KeyListRequestDecoder.TEMPLATE_ID -> KeyRole.ALL;
            case OrderStatusRequestDecoder.TEMPLATE_ID -> KeyRole.VIEW.bit() | CANCEL;
            case AuctionIndicativeRequestDecoder.TEMPLATE_ID ->
                KeyRole.VIEW.bit() | KeyRole.TRADE.bit() | KeyRole.MARKET.bit();
            case HashRequestDecoder.TEMPLATE_ID -> KeyRole.VIEW.bit();
            case NewOrderSingleDecoder.TEMPLATE_ID,
                    OrderCancelReplaceRequestDecoder.TEMPLATE_ID,
                    NewOrderExtendedDecoder.TEMPLATE_ID,
                    NewOrderPairDecoder.TEMPLATE_ID,
                    NewOrderBracketDecoder.TEMPLATE_ID,
                    OrderChangeRequestDecoder.TEMPLATE_ID,
                    NewAlertDecoder.TEMPLATE_ID,
                    AlertCancelRequestDecoder.TEMPLATE_ID -> KeyRole.TRADE.bit();
            case OrderCancelRequestDecoder.TEMPLATE_ID,
                    OrderReduceRequestDecoder.TEMPLATE_ID,
                    OrderMassCancelRequestDecoder.TEMPLATE_ID -> CANCEL;
            case SelfTradeDefaultRequestDecoder.TEMPLATE_ID -> KeyRole.RISK.bit();
            case InstrumentDefinitionDecoder.TEMPLATE_ID,
                    TradingPhaseRequestDecoder.TEMPLATE_ID,
                    UncrossRequestDecoder.TEMPLATE_ID -> KeyRole.MARKET.bit();
            case AccountDefinitionDecoder.TEMPLATE_ID -> KeyRole.MONEY.bit();
            case ParticipantDefinitionDecoder.TEMPLATE_ID,
                    KeyRegistrationDecoder.TEMPLATE_ID,
                    KeyRevocationDecoder.TEMPLATE_ID,
                    RulesUpgradeDecoder.TEMPLATE_ID -> KeyRole.ADMIN.bit();
            default -> 0;
        };
    }
}
