package org.tallystick.engine.market;

import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.book.OrderBook;
import org.tallystick.engine.book.OrderText;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.index.OrderIds;
import org.tallystick.engine.index.OrderNames;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.OrderChange;
import org.tallystick.engine.risk.MakerProtections;

/**
 * The short way of most requests: an ordinary limit order, and its cancel or move. An order or a move has passed the
 * {@link PreTradeChecks}. Where a method answers false nothing has changed, and {@link OrderChanges} carries the
 * request out. Both ways cause the same bytes.
 */
final class FrequentRequests {
    private final LiveOrders live;
    private final ListedInstruments instruments;
    private final Orders orders;
    private final OrderNames names;
    private final OrderIds byId;
    private final MakerProtections makers;
    private final Executions executions;
    private final MarketEvents events;
    private final OrderText noText = new OrderText();

    FrequentRequests(LiveOrders live, Executions executions, MarketEvents events) {
        this.live = live;
        this.instruments = live.instruments();
        this.orders = live.orders();
        this.names = live.names();
        this.byId = live.byId();
        this.makers = live.makers();
        this.executions = executions;
        this.events = events;
    }

    void enter(NewOrder request, Instrument instrument) {
        long price = request.price;
        long orderId = live.ids().take();
        int order = live.record(request, orderId);
        live.limits().entered(order);
        events.orderAccepted(order);
        live.recount(instrument, order);
        int side = request.side.ordinal();
        if (request.timeInForce == TimeInForce.IOC || instrument.book().isMarketable(side, price)) {
            executions.enter(instrument, order);
        } else {
            names.add(order, request.accountId, request.clOrdId);
            byId.add(order, orderId);
            if (request.flags != 0) {
                makers.onAdmitted(order);
            }
            instrument.book().rest(order, side, price);
        }
        instrument.touched();
    }

    boolean cancel(OrderChange request) {
        Instrument instrument = instruments.get(request.instrumentId);
        int order = names.find(request.accountId, request.origClOrdId);
        if (!isOrdinary(order, instrument)) {
            return false;
        }
        long open = orders.leavesQty(order);
        if (orders.flags(order) != 0) {
            makers.onRetired(order);
        }
        names.removePresent(order);
        byId.remove(order);

        instrument.book().remove(order);
        instrument.touched();
        orders.lowerLeaves(order, open);
        live.limits().cancelled(order, open);
        live.quotas().countOrder(order, -1);
        events.orderCancelled(order, open, CancelReason.REQUESTED);
        live.uncount(instrument, order);
        orders.freeRecord(order);
        return true;
    }

    boolean move(OrderChange request, int order, Instrument instrument) {
        long price = request.price;
        if (!request.isMove() || !isOrdinary(order, instrument)) {
            return false;
        }
        OrderBook book = instrument.book();
        int side = orders.sideIndex(order);
        long previousPrice = orders.price(order);
        long previousOpen = orders.leavesQty(order);
        boolean keepsQuantity = request.quantity == NewOrder.ABSENT;

        if (price == previousPrice || book.isMarketable(side, price) || !keepsQuantity && orders.cumQty(order) > 0) {
            return false;
        }
        book.remove(order);
        orders.reprice(order, price, keepsQuantity ? previousOpen : request.quantity);
        book.rest(order, side, price);
        instrument.touched();
        live.limits().replaced(order, previousOpen);
        events.orderReplaced(order, orders.clOrdId(order), previousPrice, previousOpen, false, noText);
        live.recount(instrument, order);
        return true;
    }

    private boolean isOrdinary(int order, Instrument instrument) {
        return order != Orders.NONE
                && instrument != null
                && orders.isOrdinary(order, instrument.id())
                && !live.isAwaited(order);
    }
}
