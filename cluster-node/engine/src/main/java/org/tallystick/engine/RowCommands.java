package org.tallystick.engine;

import java.util.function.IntConsumer;
import org.tallystick.codecs.bundle.internal.RowReader;
import org.tallystick.codecs.bundle.internal.RowShape;
import org.tallystick.codecs.entry.NewOrderSingleDecoder;
import org.tallystick.codecs.entry.RowKind;
import org.tallystick.codecs.entry.RowOptionsDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.event.FrameEncoder;
import org.tallystick.engine.event.RowFrames;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.OrderChange;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.Session;

/**
 * The fast path of rows: their sender is checked once, and each goes straight to the market. It rejects nothing. Rows that it
 * does not admit are expanded, and judged as messages.
 */
final class RowCommands {
    /** Whoever may enter an order may also change one. */
    private static final int ROLES = RequiredRoles.of(NewOrderSingleDecoder.TEMPLATE_ID);

    // Codes are ordered by kind, and new orders come first.
    private static final int FIRST_CANCEL = RowKind.CANCEL.value() << Byte.SIZE;
    private static final int FIRST_REPLACE = RowKind.REPLACE.value() << Byte.SIZE;
    private static final int FIRST_REDUCE = RowKind.REDUCE.value() << Byte.SIZE;

    private final TradingVenue venue;
    private final Exchange exchange;
    private final FrameEncoder events;
    private final EgressSink egress;
    private final IntConsumer onReport;

    // A request for each shape, so that a row stores only its values.
    private final NewOrder[] newOrders = new NewOrder[RowShape.CODES];
    private final OrderChange[] changes = new OrderChange[RowShape.CODES];

    private long firstPosition;

    RowCommands(TradingVenue venue, FrameEncoder events, EgressSink egress) {
        this.events = events;
        this.egress = egress;
        onReport = egress::onReportsReady;

        this.venue = venue;
        exchange = venue.exchange();
        for (int code = 0; code < RowShape.CODES; code++) {
            RowShape shape = RowShape.of(code);
            if (shape != null && shape.isNewOrder()) {
                newOrders[code] = newOrderOf(shape);
            } else if (shape != null) {
                changes[code] = changeOf(shape);
            }
        }
    }

    private static NewOrder newOrderOf(RowShape shape) {
        NewOrder order = new NewOrder();
        order.side = shape.side();
        order.kind(OrdType.LIMIT, shape.timeInForce());
        order.flags = shape.flags();
        return order;
    }

    private static OrderChange changeOf(RowShape shape) {
        OrderChange change = new OrderChange();
        change.clOrdId = NewOrder.ABSENT;
        change.assumedCumQty = NewOrder.ABSENT;
        change.quantityMeaning = shape.quantityMeaning();
        return change;
    }

    /** Uses up the numbers of all rows if each would reach the market as a message. Otherwise nothing changes. */
    boolean admit(long connectionId, RowReader rows) {
        Session session = venue.sessions().get(rows.sessionId());
        return session != null
                && exchange.blocks().isSiteOpen()
                && rows.areFieldsGood()
                && venue.genesis().clockMode() == ClockMode.LOG
                && mayTrade(session, rows)
                && venue.sessions().acceptAll(connectionId, session, rows.token(), rows.firstClientSeq(), rows.count());
    }

    private boolean mayTrade(Session session, RowReader rows) {
        int participantId = session.participantId();
        for (int row = 0; row < rows.count(); row++) {
            if (venue.accounts().ownerOf(rows.accountId(row)) != participantId) {
                return false;
            }
        }
        return (session.roles() & ROLES) != 0 && venue.participants().hasRole(participantId, Participant.TRADER);
    }

    /** The transaction of the first admitted row has begun. */
    void begin(RowReader rows, long entryPosition) {
        firstPosition = entryPosition - (rows.count() - 1);
        BundlePrefetch.run(rows, exchange.prefetch());
        events.rows().begin(venue.sessions().joinsFrames(), rows.sessionId(), onReport);
    }

    /** Applies the next rows, each as a transaction. */
    void apply(RowReader rows, int from, int to, Transaction transaction) {
        RowFrames frames = events.rows();
        int sessionId = rows.sessionId();
        long firstClientSeq = rows.firstClientSeq();
        for (int row = from; row < to; row++) {
            transaction.logPosition = firstPosition + row;
            transaction.causedBy(sessionId, firstClientSeq + row);
            exchange.advance(transaction.engineTimeNs);
            transaction.dueEventSeq = events.eventSeq();
            dispatch(rows, row);
            venue.settle();
            frames.endTransaction();
            egress.onBundledCommand();
        }
        if (to == rows.count()) {
            frames.end();
        }
    }

    /** The kind is mostly mispredicted. So the branches depend on the row alone, and its values are read before them. */
    private void dispatch(RowReader rows, int row) {
        int code = rows.code(row);
        int sessionId = rows.sessionId();
        int accountId = rows.accountId(row);
        int instrumentId = rows.instrumentId(row);
        long id = rows.id(row);
        long price = rows.price(row);
        long quantity = rows.quantity(row);
        if (code < FIRST_CANCEL) {
            NewOrder order = newOrders[code];
            order.sessionId = sessionId;
            order.accountId = accountId;
            order.instrumentId = instrumentId;
            order.clOrdId = id;
            order.price = price;
            order.quantity = quantity;
            order.rejectField = null;
            exchange.newOrder(order);
        } else {
            OrderChange change = changes[code];
            change.sessionId = sessionId;
            change.accountId = accountId;
            change.instrumentId = instrumentId;
            change.price = price;
            change.quantity = quantity;
            change(code, id, change);
        }
    }

    private void change(int code, long id, OrderChange change) {
        boolean isByOrderId = RowOptionsDecoder.byOrderId((byte) code);
        change.origClOrdId = isByOrderId ? NewOrder.ABSENT : id;
        change.orderId = isByOrderId ? id : NewOrder.ABSENT;
        change.rejectField = null;
        change.found = Orders.NONE;
        if (code < FIRST_REPLACE) {
            exchange.cancel(change);
        } else if (code < FIRST_REDUCE) {
            exchange.replace(change);
        } else {
            exchange.reduce(change);
        }
    }
}
