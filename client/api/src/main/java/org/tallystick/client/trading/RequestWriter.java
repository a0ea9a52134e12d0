package org.tallystick.client.trading;

import org.agrona.MutableDirectBuffer;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.order.QuoteBuilder;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.entry.MassCancelRequestDecoder;
import org.tallystick.codecs.entry.MassCancelRequestEncoder;
import org.tallystick.codecs.entry.MassQuoteDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.NewOrderBracketDecoder;
import org.tallystick.codecs.entry.NewOrderExtendedDecoder;
import org.tallystick.codecs.entry.NewOrderPairDecoder;
import org.tallystick.codecs.entry.NewOrderSingleDecoder;
import org.tallystick.codecs.entry.OrderCancelRequestDecoder;
import org.tallystick.codecs.entry.OrderChangeRequestDecoder;
import org.tallystick.codecs.entry.OrderEntryDecoder;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.Side;

/** Lets the builders write into a {@link PendingRequest}, opens its dialogs, and returns their id in place of a clientSeq. */
final class RequestWriter extends ExchangeCommands {
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    private final VenueSession venue;
    private final ExchangeSession session;
    private final Dialogs dialogs;
    private final RequestQueue queue;
    private final Callbacks callbacks;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NewOrderSingleDecoder single = new NewOrderSingleDecoder();
    private final NewOrderExtendedDecoder extended = new NewOrderExtendedDecoder();
    private final OrderEntryDecoder entry = new OrderEntryDecoder();
    private final OrderChangeRequestDecoder change = new OrderChangeRequestDecoder();
    private final MassQuoteDecoder quotes = new MassQuoteDecoder();
    private final MassCancelRequestEncoder massCancel = new MassCancelRequestEncoder();
    private PendingRequest next = new PendingRequest();
    private long lastNamingSeq;
    private long cancelledId;
    private long changedId;

    RequestWriter(VenueSession venue, ExchangeSession session, Callbacks callbacks) {
        this.venue = venue;
        this.session = session;
        this.callbacks = callbacks;
        dialogs = venue.dialogs;
        queue = venue.queue;
    }

    boolean cancelDialog(long id) {
        OrderDialog order = dialogs.standingFor(id);
        if (order == null) {
            callbacks.listener.onIgnored(id, null);
            return false;
        }
        cancelledId = order.id;
        return cancel(order.accountId, ABSENT, ABSENT, order.instrumentId) > 0;
    }

    ChangeBuilder changeDialog(long id) {
        OrderDialog order = dialogs.standingFor(id);
        changedId = order == null ? id : order.id;
        return order == null ? change(0) : change(order.instrumentId).account(order.accountId);
    }

    @Override
    protected boolean knowsDerivatives() {
        return true;
    }

    @Override
    protected int claim() {
        return 0;
    }

    @Override
    protected MutableDirectBuffer buffer() {
        return next.bytes;
    }

    @Override
    protected void begin(CommandHeaderEncoder command) {
        command.clientSeq(nextClientSeq()).sessionId(session.sessionId());
    }

    @Override
    public long nextClientSeq() {
        return Math.max(lastNamingSeq + 1, session.nextClientSeq());
    }

    /** 0 where a request is taken now. */
    @Override
    protected long refusal() {
        if (venue.failure() != null || venue.trader.loop.isClosed) {
            venue.trader.lastAway = venue;
            return ExchangeSession.CLOSED;
        }
        if (!venue.takesRequests()) {
            venue.trader.lastAway = venue;
            return ExchangeSession.NOT_CONNECTED;
        }
        return queue.isFull(false) ? ExchangeSession.BACK_PRESSURED : 0;
    }

    @Override
    protected long send(int offset, int length) {
        next.bytes.checkLimit(length);
        next.length = length;
        next.orders = 0;
        next.change = null;
        int templateId = header.wrap(next.bytes, 0).templateId();
        next.templateId = templateId;
        if (templateId == OrderCancelRequestDecoder.TEMPLATE_ID) {
            return sendChange(cancelledId, ChangeKind.CANCEL);
        }
        if (templateId == OrderChangeRequestDecoder.TEMPLATE_ID) {
            return sendChange(
                    changedId, change.wrapAndApplyHeader(next.bytes, 0, header).kind());
        }
        // Like a cancel, a mass cancel waits for a lost connection, and gets into a queue that is full of orders.
        boolean isHeld = templateId == MassCancelRequestDecoder.TEMPLATE_ID
                && refusal() != ExchangeSession.CLOSED
                && venue.hasBeenReady()
                && !queue.isFull(true);
        if (refusal() < 0 && !isHeld) {
            return refusal();
        }
        switch (templateId) {
            case NewOrderSingleDecoder.TEMPLATE_ID -> {
                single.wrapAndApplyHeader(next.bytes, 0, header);
                open(
                        single.accountId(),
                        single.clOrdId(),
                        single.instrumentId(),
                        single.side(),
                        single.price(),
                        single.orderQty());
            }
            case NewOrderExtendedDecoder.TEMPLATE_ID -> openEntries(1);
            case NewOrderPairDecoder.TEMPLATE_ID -> openEntries(2);
            case NewOrderBracketDecoder.TEMPLATE_ID -> openEntries(3);
            case MassQuoteDecoder.TEMPLATE_ID -> openSides();
            case MassCancelRequestDecoder.TEMPLATE_ID -> {
                next.id = dialogs.newId();
                massCancel.wrap(next.bytes, BODY).massCancelId(next.id);
            }
            default -> next.id = dialogs.newId();
        }
        return submit();
    }

    private void openEntries(int count) {
        int first = extended.wrap(next.bytes, BODY, NewOrderExtendedDecoder.BLOCK_LENGTH, 0)
                .order()
                .offset();
        for (int i = 0; i < count; i++) {
            entry.wrap(next.bytes, first + i * OrderEntryDecoder.ENCODED_LENGTH);
            open(
                    extended.accountId(),
                    entry.clOrdId(),
                    entry.instrumentId(),
                    entry.side(),
                    entry.price(),
                    entry.orderQty());
        }
    }

    private void openSides() {
        long clOrdId = quotes.wrapAndApplyHeader(next.bytes, 0, header).quoteId();
        for (MassQuoteDecoder.QuotesDecoder quote : quotes.quotes()) {
            openSide(clOrdId++, quote.instrumentId(), Side.BUY, quote.bidPx(), quote.bidQty());
            openSide(clOrdId++, quote.instrumentId(), Side.SELL, quote.askPx(), quote.askQty());
        }
        if (next.orders == 0) {
            next.id = dialogs.newId();
        }
    }

    private void openSide(long clOrdId, int instrumentId, Side side, long price, long quantity) {
        if (QuoteBuilder.isSide(quantity)) {
            OrderDialog order = open(quotes.accountId(), clOrdId, instrumentId, side, price, quantity);
            order.isQuote = true;
            // An older order with another name may be kept in its place, so a change waits for the answer.
            order.hasUniqueName = false;
        }
    }

    private OrderDialog open(int accountId, long clOrdId, int instrumentId, Side side, long price, long quantity) {
        OrderDialog order = dialogs.open(accountId, clOrdId, instrumentId, side, price, quantity);
        if (next.orders == 0) {
            lastNamingSeq = nextClientSeq();
            next.namingSeq = lastNamingSeq;
            next.id = order.id;
        }
        order.hasUniqueName = clOrdId == OrderBuilder.givenId(session.sessionId(), lastNamingSeq) + next.orders;
        order.listener = venue.trader.orderListener;
        next.orders++;
        return order;
    }

    private long sendChange(long id, ChangeKind kind) {
        OrderDialog order = dialogs.get(id);
        if (order == null || order.isOver || order.isCancelPending || venue.failure() != null) {
            callbacks.listener.onIgnored(id, order);
            return Trader.IGNORED;
        }
        // A cancel is always taken: an order has one at most, which bounds them.
        if (kind != ChangeKind.CANCEL && refusal() < 0) {
            return refusal();
        }
        order.isCancelPending = kind == ChangeKind.CANCEL;
        order.lastChange = next;
        next.id = id;
        next.change = kind;
        return submit();
    }

    private long submit() {
        long id = next.id;
        venue.trader.loop.requests++;
        queue.add(next, venue.maySend());
        next = queue.spare();
        return id;
    }
}
