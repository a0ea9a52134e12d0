package org.tallystick.gateway.feed;

import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.market.ReaderState;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.events.AlertCancelledDecoder;
import org.tallystick.codecs.events.AlertSetDecoder;
import org.tallystick.codecs.events.AlertTriggeredDecoder;
import org.tallystick.codecs.events.GenesisAppliedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderEncoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeBustedEncoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TradeEncoder;
import org.tallystick.codecs.events.TradeSideDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.events.TransferBookedEncoder;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.AlertStateDecoder;
import org.tallystick.codecs.types.LedgerAccount;

/**
 * Decides who may see an event, and hides the other side in those that have two. An event that is not named here reaches no
 * participant, so a new kind of event is private until somebody decides otherwise.
 */
final class OwnEvent {
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int NOBODY = Name.NO_PARTICIPANT;

    /** Events about money that a participant's history keeps beside its reports. */
    private static final List<String> OF_ACCOUNT = List.of(
            "PositionChanged",
            "ClosedOut",
            "Deleveraged",
            "MarginCalled",
            "LossUnpaid",
            "HaircutApplied",
            "DebtChanged",
            "PositionExpired");

    private static final List<String> OF_MAKER = List.of("MmpSet", "MmpGroupSet", "MmpTriggered", "MmpReset");

    /** A rejected request may name the account of another participant, so the session decides. */
    private static final List<String> OF_SESSION = List.of(
            "OrderRejected", "OrderChangeRejected", "MassCancelCompleted", "MassCancelRejected", "MassCancelEnded");

    private static final List<String> OF_PARTICIPANT = List.of(
            "ParticipantDefined",
            "AccountDefined",
            "SessionCreated",
            "SessionRemoved",
            "FeeRatesSet",
            "ParticipantChanged",
            "ParticipantClosed",
            "AccountClosed",
            "FreezeChanged");

    private static final WireField[] ACCOUNTS = fields(OF_ACCOUNT, "accountId");
    private static final WireField[] MAKERS = fields(OF_MAKER, "accountId");
    private static final WireField[] SESSIONS = fields(OF_SESSION, "sessionId");
    private static final WireField[] PARTICIPANTS = fields(OF_PARTICIPANT, "participantId");

    private final Names names;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MessageHeaderEncoder copyHeader = new MessageHeaderEncoder();
    private final OrderView orders = new OrderView();
    private final TradeDecoder trade = new TradeDecoder();
    private final TradeBustedDecoder bust = new TradeBustedDecoder();
    private final TransferBookedDecoder transfer = new TransferBookedDecoder();
    private final TradeEncoder tradeCopy = new TradeEncoder();
    private final TransferBookedEncoder transferCopy = new TransferBookedEncoder();
    private final UnsafeBuffer event = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer copy = new UnsafeBuffer(new byte[EventStreamFormat.MAX_FRAME_LENGTH]);
    private final UnsafeBuffer copied = new UnsafeBuffer(0, 0);
    private int templateId;

    // Whose it is: of the buy and the sell, or of who pays and who is paid.
    private int first;
    private int second;

    OwnEvent(Names names) {
        this.names = names;
    }

    private static WireField[] fields(List<String> events, String field) {
        WireField[] byTemplate = new WireField[WireSchema.events().templates()];
        for (WireMessage message : WireSchema.events().messages()) {
            byTemplate[message.templateId()] = events.contains(message.name()) ? message.field(field) : null;
        }
        return byTemplate;
    }

    /** Looks at the next event, which stays valid until the one after it. */
    void wrap(int template, DirectBuffer buffer, int offset, int length) {
        templateId = template;
        event.wrap(buffer, offset, length);
        second = NOBODY;
        switch (template) {
            case TradeDecoder.TEMPLATE_ID ->
                ofAccounts(
                        trade.wrapAndApplyHeader(event, 0, header).buy().accountId(),
                        trade.sell().accountId());
            case TradeBustedDecoder.TEMPLATE_ID ->
                ofAccounts(bust.wrapAndApplyHeader(event, 0, header).buyAccountId(), bust.sellAccountId());
            case TransferBookedDecoder.TEMPLATE_ID ->
                ofAccounts(transfer.wrapAndApplyHeader(event, 0, header).fromAccountId(), transfer.toAccountId());
            case AlertSetDecoder.TEMPLATE_ID, AlertCancelledDecoder.TEMPLATE_ID, AlertTriggeredDecoder.TEMPLATE_ID -> {
                first = names.session(new AlertStateDecoder().wrap(event, BODY).sessionId())
                        .participantId();
            }
            default -> {
                first = ownerOfOther();
            }
        }
    }

    private void ofAccounts(int firstAccountId, int secondAccountId) {
        first = names.account(firstAccountId).participantId();
        second = names.account(secondAccountId).participantId();
    }

    private int ownerOfOther() {
        if (OrderView.isIn(templateId)) {
            return names.account(orders.of(templateId, event, 0).accountId()).participantId();
        }
        if (isIn(ACCOUNTS)) {
            return names.account(id(ACCOUNTS)).participantId();
        }
        if (isIn(MAKERS)) {
            return names.account(id(MAKERS)).participantId();
        }
        if (isIn(SESSIONS)) {
            return names.session(id(SESSIONS)).participantId();
        }
        return isIn(PARTICIPANTS) ? id(PARTICIPANTS) : NOBODY;
    }

    private boolean isIn(WireField... fields) {
        return templateId < fields.length && fields[templateId] != null;
    }

    private int id(WireField... fields) {
        return (int) fields[templateId].number(event, BODY);
    }

    boolean isForAll() {
        return templateId == TradeDecoder.TEMPLATE_ID
                || templateId == TradeBustedDecoder.TEMPLATE_ID
                || templateId == GenesisAppliedDecoder.TEMPLATE_ID
                || ReaderState.isPublic(templateId);
    }

    static boolean isOfMoney(int template) {
        return template == TransferBookedDecoder.TEMPLATE_ID
                || template < ACCOUNTS.length && ACCOUNTS[template] != null;
    }

    /** A participant whose event it is; negative for none. */
    int owner() {
        return first;
    }

    /** Another one; negative for none. */
    int otherOwner() {
        return second == first ? NOBODY : second;
    }

    /** The event for somebody who may see it, until the next call. */
    DirectBuffer bytesFor(int participantId) {
        return switch (templateId) {
            case TradeDecoder.TEMPLATE_ID -> tradeFor(first == participantId, second == participantId);
            case TradeBustedDecoder.TEMPLATE_ID -> bustFor(first == participantId, second == participantId);
            case TransferBookedDecoder.TEMPLATE_ID -> transferFor(first == participantId, second == participantId);
            default -> event;
        };
    }

    /** Always the longest form, since the length would reveal whether a side has a text id or pays a fee. */
    private DirectBuffer tradeFor(boolean hasBuy, boolean hasSell) {
        copy.setMemory(0, BODY + TradeEncoder.BLOCK_LENGTH, (byte) 0);
        tradeCopy
                .wrapAndApplyHeader(copy, 0, copyHeader)
                .tradeId(trade.tradeId())
                .instrumentId(trade.instrumentId());
        copyHeader.version(TaggedTerms.VERSION);
        tradeCopy.price(trade.price()).quantity(trade.quantity()).aggressor(trade.aggressor());
        tradeCopy.selfTrade((short) (hasBuy && hasSell && trade.selfTrade() == 1 ? 1 : 0));
        tradeCopy
                .buyFee(hasBuy ? trade.buyFee() : TradeEncoder.buyFeeNullValue())
                .buy()
                .accountId(ReplicaOrder.ANONYMOUS);
        tradeCopy
                .sellFee(hasSell ? trade.sellFee() : TradeEncoder.sellFeeNullValue())
                .sell()
                .accountId(ReplicaOrder.ANONYMOUS);
        if (hasBuy) {
            copySide(TradeEncoder.buyEncodingOffset(), TradeEncoder.buyClOrdTextEncodingOffset());
        }
        if (hasSell) {
            copySide(TradeEncoder.sellEncodingOffset(), TradeEncoder.sellClOrdTextEncodingOffset());
        }
        return copied(BODY + TradeEncoder.BLOCK_LENGTH);
    }

    private void copySide(int side, int text) {
        copy.putBytes(BODY + side, event, BODY + side, TradeSideDecoder.ENCODED_LENGTH);
        if (BODY + text < event.capacity()) {
            copy.putBytes(BODY + text, event, BODY + text, TradeEncoder.buyClOrdTextLength());
        }
    }

    private DirectBuffer bustFor(boolean hasBuy, boolean hasSell) {
        copy.putBytes(0, event, 0, event.capacity());
        TradeBustedEncoder hidden = new TradeBustedEncoder().wrap(copy, BODY);
        // Under older rules, the fees lie beyond the end of the event.
        if (!hasBuy) {
            hidden.buyOrderId(0).buyClOrdId(0).buyAccountId(ReplicaOrder.ANONYMOUS);
            hidden.buyFee(TradeBustedEncoder.buyFeeNullValue());
        }
        if (!hasSell) {
            hidden.sellOrderId(0).sellClOrdId(0).sellAccountId(ReplicaOrder.ANONYMOUS);
            hidden.sellFee(TradeBustedEncoder.sellFeeNullValue());
        }
        return copied(event.capacity());
    }

    /** The other end of a transfer becomes the outside, whether it is an account, the fees or an insurance fund. */
    private DirectBuffer transferFor(boolean pays, boolean isPaid) {
        copy.putBytes(0, event, 0, event.capacity());
        transferCopy.wrap(copy, BODY);
        if (!pays) {
            transferCopy.fromLedger(LedgerAccount.OUTSIDE).fromAccountId(0).fromBalance(0);
        }
        if (!isPaid) {
            transferCopy.toLedger(LedgerAccount.OUTSIDE).toAccountId(0).toBalance(0);
        }
        return copied(event.capacity());
    }

    private DirectBuffer copied(int length) {
        copied.wrap(copy, 0, length);
        return copied;
    }
}
