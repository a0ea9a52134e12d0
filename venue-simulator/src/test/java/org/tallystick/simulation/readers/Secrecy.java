package org.tallystick.simulation.readers;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.Long2LongHashMap;
import org.tallystick.client.market.LastTrade;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.codecs.events.AccountDefinedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.SessionCreatedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TradeSideDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.simulation.record.Promise;

/**
 * Judges what a participant is shown. It knows only who owns each id, and finds the ids of a message by the schema, so it shares
 * no rule with the feed, and covers a new event by itself.
 */
final class Secrecy {
    /** The viewer of the public feed. */
    static final int NOBODY = -1;

    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    private final Int2IntHashMap accounts = new Int2IntHashMap(0);
    private final Int2IntHashMap sessions = new Int2IntHashMap(0);
    private final Long2LongHashMap orders = new Long2LongHashMap(0);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    void learn(int templateId, DirectBuffer buffer, int offset) {
        if (templateId == AccountDefinedDecoder.TEMPLATE_ID) {
            AccountDefinedDecoder event = new AccountDefinedDecoder().wrapAndApplyHeader(buffer, offset, header);
            accounts.put(event.accountId(), event.participantId());
        } else if (templateId == SessionCreatedDecoder.TEMPLATE_ID) {
            SessionCreatedDecoder event = new SessionCreatedDecoder().wrapAndApplyHeader(buffer, offset, header);
            sessions.put(event.sessionId(), event.participantId());
        } else if (templateId == OrderAcceptedDecoder.TEMPLATE_ID) {
            OrderStateDecoder order = new OrderAcceptedDecoder()
                    .wrapAndApplyHeader(buffer, offset, header)
                    .order();
            if (ownerOf(order.accountId()) > 0) {
                orders.put(order.orderId(), ownerOf(order.accountId()));
            }
        }
    }

    /** 0 for an account of no participant. */
    int ownerOf(int accountId) {
        return accounts.get(accountId);
    }

    /**
     * An event or a report. The response to a rejected request or a mass cancel may repeat the ids that the viewer
     * sent.
     */
    void checkMessage(int viewer, WireMessage message, DirectBuffer buffer, int offset) {
        WireField execType = message.field("execType");
        boolean isEcho = message.name().contains("Reject")
                || message.name().contains("MassCancel")
                || execType != null && execType.number(buffer, offset + BODY) == ExecType.REJECTED.value();
        for (WireField field : isEcho ? List.of(message.field("sessionId")) : message.flatFields()) {
            long owner = field.offset() < WireMessage.blockLength(buffer, offset)
                    ? ownerIn(field, buffer, offset + BODY)
                    : 0;
            require(
                    owner <= 0 || owner == viewer,
                    viewer,
                    () -> message.name() + "." + field.name() + " of participant " + owner);
        }
        if ("Trade".equals(message.name())) {
            TradeDecoder trade = new TradeDecoder().wrapAndApplyHeader(buffer, offset, header);
            checkSide(viewer, trade.buy(), trade.buyFee(), trade.buyClOrdText());
            checkSide(viewer, trade.sell(), trade.sellFee(), trade.sellClOrdText());
        } else if ("TransferBooked".equals(message.name())) {
            TransferBookedDecoder transfer = new TransferBookedDecoder().wrapAndApplyHeader(buffer, offset, header);
            require(
                    (ownerOf(transfer.fromAccountId()) == viewer || transfer.fromBalance() == 0)
                            && (ownerOf(transfer.toAccountId()) == viewer || transfer.toBalance() == 0),
                    viewer,
                    () -> "the other balance of " + transfer);
        }
    }

    private long ownerIn(WireField field, DirectBuffer buffer, int body) {
        return switch (field.kind()) {
            case ACCOUNT -> ownerOf((int) field.number(buffer, body));
            case SESSION -> sessions.get((int) field.number(buffer, body));
            case ORDER -> orders.get(field.number(buffer, body));
            case PARTICIPANT -> field.number(buffer, body);
            default -> 0;
        };
    }

    private void checkSide(int viewer, TradeSideDecoder side, long fee, String text) {
        boolean isBlank =
                side.clOrdId() == 0 && side.leavesQty() == 0 && fee == TradeDecoder.buyFeeNullValue() && text.isEmpty();
        require(isBlank || ownerOf(side.accountId()) == viewer, viewer, () -> "the other side of a trade: " + side);
    }

    /** All that a view has made of its snapshots and updates. */
    void checkState(int viewer, MarketFeed view) {
        for (ReplicaOrder order : MarketText.orders(view)) {
            boolean isEntry = order.accountId() == ReplicaOrder.ANONYMOUS
                    && order.orderId() <= 0
                    && order.clOrdId() == 0
                    && order.cumQty() == 0
                    && order.terms() == null
                    && order.flags() == 0
                    && order.leavesQty() == order.displayedQty();
            require(isEntry || ownerOf(order.accountId()) == viewer, viewer, () -> "the order " + order.orderId());
        }
        List<Object> foreign = MarketText.owned(view, accountId -> isForeign(viewer, accountId));
        require(foreign.isEmpty(), viewer, foreign::toString);
        for (ReplicaBook book : view.market().books()) {
            for (LastTrade trade : book.lastTrades()) {
                require(
                        !isForeign(viewer, trade.buyAccountId()) && !isForeign(viewer, trade.sellAccountId()),
                        viewer,
                        trade::toString);
            }
        }
        accounts.forEachInt((accountId, owner) -> require(
                owner == viewer
                        || view.names().account(accountId).text() == null
                                && view.names().of(FieldKind.PARTICIPANT, owner).text() == null
                                && !view.ledger().isFrozen(accountId),
                viewer,
                () -> "account " + accountId + " of participant " + owner));
    }

    /** A response of the HTTP gateway. */
    void checkJson(int viewer, JsonNode answer) {
        for (JsonNode id : answer.findValues("orderID")) {
            long owner = orders.get(id.asLong());
            require(owner == 0 || owner == viewer, viewer, () -> "the order " + id + " in " + answer);
        }
        require(
                viewer != NOBODY || answer.findValue("account") == null && answer.findValue("participant") == null,
                viewer,
                answer::toString);
    }

    private boolean isForeign(int viewer, int accountId) {
        return ownerOf(accountId) > 0 && ownerOf(accountId) != viewer;
    }

    private static void require(boolean isAllowed, int viewer, Supplier<String> what) {
        Promise.HIDDEN_STAYS_HIDDEN.require(
                isAllowed, () -> (viewer == NOBODY ? "everybody" : "participant " + viewer) + " sees " + what.get());
    }
}
