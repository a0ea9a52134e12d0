package org.tallystick.engine;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.CommandFields;
import org.tallystick.codecs.CommandValidator;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.AccountDefinitionDecoder;
import org.tallystick.codecs.entry.AlertCancelRequestDecoder;
import org.tallystick.codecs.entry.HashRequestDecoder;
import org.tallystick.codecs.entry.MassQuoteDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.NewAlertDecoder;
import org.tallystick.codecs.entry.NewOrderBracketDecoder;
import org.tallystick.codecs.entry.NewOrderExtendedDecoder;
import org.tallystick.codecs.entry.NewOrderPairDecoder;
import org.tallystick.codecs.entry.NewOrderSingleDecoder;
import org.tallystick.codecs.entry.OrderCancelReplaceRequestDecoder;
import org.tallystick.codecs.entry.OrderCancelRequestDecoder;
import org.tallystick.codecs.entry.OrderChangeRequestDecoder;
import org.tallystick.codecs.entry.OrderEntryDecoder;
import org.tallystick.codecs.entry.OrderMassCancelRequestDecoder;
import org.tallystick.codecs.entry.OrderReduceRequestDecoder;
import org.tallystick.codecs.entry.OrderStatusRequestDecoder;
import org.tallystick.codecs.entry.ParticipantDefinitionDecoder;
import org.tallystick.codecs.internal.CommandHandler;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.alert.Alert;
import org.tallystick.engine.alert.Alerts;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.event.EventSink;
import org.tallystick.engine.event.TermsCodec;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.request.MassCancel;
import org.tallystick.engine.request.MassQuote;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.OrderChange;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.session.Accounts;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.Participants;
import org.tallystick.engine.session.Session;

/**
 * Decodes validated orders, quotes and alerts, decides who may ask for what, and calls the market. It sees every sequenced message
 * first, so that orders need no routing, and passes the others to the {@link CommandRouter}.
 */
final class CommandDispatcher {
    private final Exchange exchange;
    private final Participants participants;
    private final Accounts accounts;
    private final CommandRouter router;
    private final Alerts alerts;
    private final EventSink events;

    private final OrderReduceRequestDecoder reduceRequest = new OrderReduceRequestDecoder();
    private final OrderStatusRequestDecoder statusRequest = new OrderStatusRequestDecoder();
    private final OrderMassCancelRequestDecoder massCancelRequest = new OrderMassCancelRequestDecoder();

    private final NewOrderExtendedDecoder newOrderExtended = new NewOrderExtendedDecoder();
    private final NewOrderPairDecoder newOrderPair = new NewOrderPairDecoder();
    private final NewOrderBracketDecoder newOrderBracket = new NewOrderBracketDecoder();
    private final OrderChangeRequestDecoder changeRequest = new OrderChangeRequestDecoder();
    private final NewAlertDecoder newAlert = new NewAlertDecoder();
    private final AlertCancelRequestDecoder alertCancel = new AlertCancelRequestDecoder();
    private final MassQuoteDecoder massQuote = new MassQuoteDecoder();
    private final MassQuote quote = new MassQuote(MessageLimits.MAX_QUOTES);
    private final Alert alert = new Alert();
    private final NewOrder[] bySide = NewOrder.bySide();
    private final NewOrder extended = new NewOrder();
    private final NewOrder[] pair = {new NewOrder(), new NewOrder()};
    private final NewOrder[] bracket = {pair[0], pair[1], new NewOrder()};
    private final OrderChange change = new OrderChange();
    private final MassCancel massCancel = new MassCancel();

    CommandDispatcher(TradingVenue venue, CommandRouter router, EventSink events) {
        this.exchange = venue.exchange();
        this.participants = venue.participants();
        this.accounts = venue.accounts();
        this.router = router;
        this.alerts = venue.alerts();
        this.events = events;
    }

    /** A list tells the clock mode, so its sender cannot know it yet. Notes and tokens have no effect on the market. */
    static boolean needsNoTime(int templateId) {
        CommandHandler handler = CommandHandler.of(templateId);
        return handler == CommandHandler.LISTS || handler == CommandHandler.NOTES || handler == CommandHandler.TOKENS;
    }

    /** Whether a message can stand for a row of a flow. A flow's runner sends the others when it needs them. */
    static boolean canBeFlowRow(int templateId) {
        return !needsNoTime(templateId)
                && templateId != HashRequestDecoder.TEMPLATE_ID
                && templateId != ParticipantDefinitionDecoder.TEMPLATE_ID
                && templateId != AccountDefinitionDecoder.TEMPLATE_ID;
    }

    /** Applies the sequenced message that the validator has accepted last. */
    void dispatch(Session session, CommandValidator message, DirectBuffer buffer, int offset) {
        switch (message.templateId()) {
            case NewOrderSingleDecoder.TEMPLATE_ID -> newOrder(session, message.fields());
            case OrderCancelRequestDecoder.TEMPLATE_ID -> cancel(session, message.fields());
            case OrderCancelReplaceRequestDecoder.TEMPLATE_ID -> replace(session, message.fields());
            default -> decode(session, message.templateId(), message.version(), message.blockLength(), buffer, offset);
        }
    }

    private void decode(
            Session session, int templateId, int version, int blockLength, DirectBuffer buffer, int offset) {
        int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        switch (templateId) {
            case OrderReduceRequestDecoder.TEMPLATE_ID ->
                reduce(session, reduceRequest.wrap(buffer, body, blockLength, version));
            case OrderStatusRequestDecoder.TEMPLATE_ID ->
                status(session, statusRequest.wrap(buffer, body, blockLength, version));
            case OrderMassCancelRequestDecoder.TEMPLATE_ID ->
                massCancel(session, massCancelRequest.wrap(buffer, body, blockLength, version));
            case NewOrderExtendedDecoder.TEMPLATE_ID -> {
                newOrderExtended.wrap(buffer, body, blockLength, version);
                read(session, newOrderExtended.accountId(), newOrderExtended.order(), 0, body, extended);
                enter(session, extended);
            }
            case NewOrderPairDecoder.TEMPLATE_ID ->
                pair(session, newOrderPair.wrap(buffer, body, blockLength, version));
            case NewOrderBracketDecoder.TEMPLATE_ID ->
                bracket(session, newOrderBracket.wrap(buffer, body, blockLength, version));
            case OrderChangeRequestDecoder.TEMPLATE_ID ->
                change(session, changeRequest.wrap(buffer, body, blockLength, version));
            default -> dispatchOther(session, templateId, version, blockLength, buffer, body);
        }
    }

    private void dispatchOther(
            Session session, int templateId, int version, int blockLength, DirectBuffer buffer, int body) {
        RejectReason reason = RejectReason.NONE;
        switch (templateId) {
            case NewAlertDecoder.TEMPLATE_ID ->
                reason = setAlert(session, newAlert.wrap(buffer, body, blockLength, version));
            case AlertCancelRequestDecoder.TEMPLATE_ID ->
                reason = cancelAlert(session, alertCancel.wrap(buffer, body, blockLength, version));
            case MassQuoteDecoder.TEMPLATE_ID -> {
                Problem problem = quote(session, massQuote.wrap(buffer, body, blockLength, version));
                if (problem != null) {
                    events.commandRejected(session.id(), templateId, EventSink.NO_ENTITY, problem);
                }
            }
            default -> reason = router.route(session, templateId, version, blockLength, buffer, body);
        }
        if (reason != RejectReason.NONE) {
            events.commandRejected(session.id(), templateId, EventSink.NO_ENTITY, reason);
        }
    }

    private Problem quote(Session session, MassQuoteDecoder message) {
        quote.sessionId = session.id();
        quote.accountId = message.accountId();
        quote.quoteId = message.quoteId();
        quote.flags = message.flags().getRaw();
        RejectReason reason = checkTrader(session, quote.accountId);
        MassQuoteDecoder.QuotesDecoder quotes = message.quotes();
        quote.count = quotes.count();
        if (reason != RejectReason.NONE || quote.count == 0 || quote.count > MessageLimits.MAX_QUOTES) {
            return reason == RejectReason.NONE ? new Problem(RejectReason.BAD_GROUP, "quotes") : Problem.of(reason);
        }
        for (int i = 0; i < quote.count; i++) {
            quote.instrumentIds[i] = quotes.next().instrumentId();
            quote.prices[2 * i] = quotes.bidPx();
            quote.quantities[2 * i] = quotes.bidQty();
            quote.prices[2 * i + 1] = quotes.askPx();
            quote.quantities[2 * i + 1] = quotes.askQty();
        }
        return exchange.quote(quote);
    }

    private RejectReason setAlert(Session session, NewAlertDecoder message) {
        alert.participantId = session.participantId();
        alert.sessionId = session.id();
        alert.accountId = message.accountId();
        alert.instrumentId = message.instrumentId();
        alert.price = message.price();
        alert.condition = message.condition();
        message.getNote(alert.note, 0);
        RejectReason reason = checkTrader(session, alert.accountId);
        return reason == RejectReason.NONE ? alerts.set(alert) : reason;
    }

    private RejectReason cancelAlert(Session session, AlertCancelRequestDecoder message) {
        RejectReason reason = checkTrader(session, message.accountId());
        boolean isAnyAccount = reason == RejectReason.UNKNOWN_ACCOUNT
                && message.accountId() == AlertCancelRequestDecoder.accountIdNullValue();
        return reason == RejectReason.NONE || isAnyAccount
                ? alerts.cancel(session.participantId(), message.accountId(), message.alertId())
                : reason;
    }

    private void newOrder(Session session, CommandFields message) {
        NewOrder newOrder = bySide[message.uint8(NewOrderSingleDecoder.sideEncodingOffset()) - Side.BUY.value()];
        newOrder.sessionId = session.id();
        newOrder.accountId = message.int32(NewOrderSingleDecoder.accountIdEncodingOffset());
        newOrder.clOrdId = message.int64(NewOrderSingleDecoder.clOrdIdEncodingOffset());
        newOrder.price = message.int64(NewOrderSingleDecoder.priceEncodingOffset());
        newOrder.quantity = message.int64(NewOrderSingleDecoder.orderQtyEncodingOffset());
        newOrder.rejectField = null;
        newOrder.terms.clear();
        long stopPrice = message.int64(NewOrderSingleDecoder.stopPxEncodingOffset());
        long displayQty = message.int64(NewOrderSingleDecoder.displayQtyEncodingOffset());
        long expireTime = message.int64(NewOrderSingleDecoder.expireTimeEncodingOffset());
        if (stopPrice != NewOrder.ABSENT || displayQty != NewOrder.ABSENT || expireTime != NewOrder.ABSENT) {
            newOrder.terms
                    .set(Term.STOP_PRICE, stopPrice)
                    .set(Term.DISPLAY_QTY, displayQty)
                    .set(Term.EXPIRE_TIME, expireTime);
        }
        newOrder.instrumentId = message.int32(NewOrderSingleDecoder.instrumentIdEncodingOffset());
        newOrder.kind(
                OrdType.get((byte) message.uint8(NewOrderSingleDecoder.ordTypeEncodingOffset())),
                TimeInForce.get((byte) message.uint8(NewOrderSingleDecoder.timeInForceEncodingOffset())));
        newOrder.flags = message.uint8(NewOrderSingleDecoder.flagsEncodingOffset());
        enter(session, newOrder);
    }

    private void enter(Session session, NewOrder newOrder) {
        RejectReason reason = checkTrader(session, newOrder.accountId);
        if (reason == RejectReason.NONE) {
            exchange.newOrder(newOrder);
        } else {
            events.orderRejected(newOrder, reason);
        }
    }

    /** Reads one leg of the message whose block begins at {@code body}. */
    private static void read(Session session, int accountId, OrderEntryDecoder from, int leg, int body, NewOrder into) {
        into.sessionId = session.id();
        into.accountId = accountId;
        into.clOrdId = from.clOrdId();
        into.price = from.price();
        into.quantity = from.orderQty();
        into.instrumentId = from.instrumentId();
        into.side = from.side();
        into.ordType = from.ordType();
        into.timeInForce = from.timeInForce();
        into.flags = from.flags().getRaw();
        into.rejectField = null;
        TermsCodec.read(from, into.terms);
        into.terms.tagged.read(from.buffer(), body - MessageHeaderDecoder.ENCODED_LENGTH, leg);
    }

    private void pair(Session session, NewOrderPairDecoder message) {
        read(session, message.accountId(), message.first(), 0, message.offset(), pair[0]);
        read(session, message.accountId(), message.second(), 1, message.offset(), pair[1]);
        enter(session, pair);
    }

    private void bracket(Session session, NewOrderBracketDecoder message) {
        read(session, message.accountId(), message.parent(), 0, message.offset(), bracket[0]);
        read(session, message.accountId(), message.takeProfit(), 1, message.offset(), bracket[1]);
        read(session, message.accountId(), message.stopLoss(), 2, message.offset(), bracket[2]);
        enter(session, bracket);
    }

    private void enter(Session session, NewOrder[] linked) {
        RejectReason reason = checkTrader(session, linked[0].accountId);
        if (reason == RejectReason.NONE) {
            exchange.newLinkedOrders(linked);
        } else {
            for (NewOrder order : linked) {
                events.orderRejected(order, reason);
            }
        }
    }

    private void change(Session session, OrderChangeRequestDecoder message) {
        begin(session, message.accountId(), message.origClOrdId(), message.orderId(), message.instrumentId());
        message.getOrigClOrdText(change.origText.bytes(), 0);
        change.origText.filled();
        change.quantity = message.orderQty();
        ChangeKind kind = message.kind();
        if (kind == ChangeKind.REPLACE) {
            change.clOrdId = message.clOrdId();
            change.price = message.price();
            change.stopPrice = message.stopPx();
            change.assumedCumQty = message.assumedCumQty();
            change.quantityMeaning = message.quantityMeaning();
            message.getClOrdText(change.text.bytes(), 0);
            change.text.filled();
        }
        if (mayChange(session, kind)) {
            switch (kind) {
                case CANCEL -> exchange.cancel(change);
                case REPLACE -> exchange.replace(change);
                case REDUCE -> exchange.reduce(change);
                default -> exchange.status(change);
            }
        }
    }

    private void cancel(Session session, CommandFields message) {
        begin(
                session,
                message.int32(OrderCancelRequestDecoder.accountIdEncodingOffset()),
                message.int64(OrderCancelRequestDecoder.origClOrdIdEncodingOffset()),
                message.int64(OrderCancelRequestDecoder.orderIdEncodingOffset()),
                message.int32(OrderCancelRequestDecoder.instrumentIdEncodingOffset()));
        if (mayChange(session, ChangeKind.CANCEL)) {
            exchange.cancel(change);
        }
    }

    private void replace(Session session, CommandFields message) {
        begin(
                session,
                message.int32(OrderCancelReplaceRequestDecoder.accountIdEncodingOffset()),
                message.int64(OrderCancelReplaceRequestDecoder.origClOrdIdEncodingOffset()),
                message.int64(OrderCancelReplaceRequestDecoder.orderIdEncodingOffset()),
                message.int32(OrderCancelReplaceRequestDecoder.instrumentIdEncodingOffset()));
        change.clOrdId = message.int64(OrderCancelReplaceRequestDecoder.clOrdIdEncodingOffset());
        change.price = message.int64(OrderCancelReplaceRequestDecoder.priceEncodingOffset());
        change.quantity = message.int64(OrderCancelReplaceRequestDecoder.orderQtyEncodingOffset());
        change.assumedCumQty = message.int64(OrderCancelReplaceRequestDecoder.assumedCumQtyEncodingOffset());
        change.quantityMeaning = QuantityMeaning.get(
                (short) message.uint8(OrderCancelReplaceRequestDecoder.quantityMeaningEncodingOffset()));
        if (mayChange(session, ChangeKind.REPLACE)) {
            exchange.replace(change);
        }
    }

    private void reduce(Session session, OrderReduceRequestDecoder message) {
        begin(session, message.accountId(), message.origClOrdId(), message.orderId(), message.instrumentId());
        change.quantity = message.reduceQty();
        if (mayChange(session, ChangeKind.REDUCE)) {
            exchange.reduce(change);
        }
    }

    private void status(Session session, OrderStatusRequestDecoder message) {
        begin(session, message.accountId(), message.origClOrdId(), message.orderId(), message.instrumentId());
        if (mayChange(session, ChangeKind.STATUS)) {
            exchange.status(change);
        }
    }

    private void begin(Session session, int accountId, long origClOrdId, long orderId, int instrumentId) {
        change.sessionId = session.id();
        change.accountId = accountId;
        change.instrumentId = instrumentId;
        change.origClOrdId = origClOrdId;
        change.orderId = orderId;
        change.clOrdId = NewOrder.ABSENT;
        change.stopPrice = NewOrder.ABSENT;
        change.rejectField = null;
        change.found = Orders.NONE;
        change.origText.clear();
        change.text.clear();
    }

    private boolean mayChange(Session session, ChangeKind kind) {
        RejectReason reason = checkTrader(session, change.accountId);
        if (reason == RejectReason.NONE
                && change.origClOrdId == NewOrder.ABSENT
                && change.orderId == NewOrder.ABSENT
                && change.origText.isEmpty()) {
            reason = RejectReason.MISSING_FIELD;
        }
        if (reason != RejectReason.NONE) {
            events.orderChangeRejected(change, kind, reason);
        }
        return reason == RejectReason.NONE;
    }

    private void massCancel(Session session, OrderMassCancelRequestDecoder message) {
        massCancel.sessionId = session.id();
        massCancel.accountId = message.accountId();
        massCancel.massCancelId = message.massCancelId();
        massCancel.instrumentId = message.instrumentId();
        massCancel.side = message.side() == Side.NULL_VAL ? null : message.side();
        RejectReason reason = checkTrader(session, massCancel.accountId);
        if (reason == RejectReason.NONE) {
            exchange.massCancel(massCancel);
        } else {
            events.massCancelRejected(massCancel, reason);
        }
    }

    private RejectReason checkTrader(Session session, int accountId) {
        if (!participants.hasRole(session.participantId(), Participant.TRADER)) {
            return RejectReason.NOT_AUTHORIZED;
        }
        int owner = accounts.ownerOf(accountId);
        if (owner == 0) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        return owner == session.participantId() ? RejectReason.NONE : RejectReason.NOT_OWNER;
    }
}
