package org.tallystick.engine.market;

import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.EntryList;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.index.IdCounter;
import org.tallystick.engine.index.OrderIds;
import org.tallystick.engine.index.OrderNames;
import org.tallystick.engine.index.OwnedOrders;
import org.tallystick.engine.request.NewOrder;

/** All live orders: their records, their places, and every index that finds them. */
final class LiveOrders {
    private final Orders orders;
    private final OrderTerms terms;
    private final ListedInstruments instruments;
    private final OrderNames names;
    private final OrderIds byId;
    private final Expiries expiries;
    private final IdCounter ids = new IdCounter();
    private long maxOpenOrders;
    private PendingWork departures;

    LiveOrders(Orders orders, long indexSeed) {
        this.orders = orders;
        terms = orders.terms();
        instruments = new ListedInstruments(orders);
        names = new OrderNames(orders, indexSeed);
        byId = new OrderIds(orders, indexSeed);
        expiries = new Expiries(orders, instruments);
    }

    void begin(int shard, long maxOpenOrders) {
        ids.begin(shard);
        this.maxOpenOrders = maxOpenOrders;
    }

    /** Sets who must hear of live orders that end. */
    void departures(PendingWork departures) {
        this.departures = departures;
    }

    Orders orders() {
        return orders;
    }

    ListedInstruments instruments() {
        return instruments;
    }

    OrderNames names() {
        return names;
    }

    OrderIds byId() {
        return byId;
    }

    Expiries expiries() {
        return expiries;
    }

    /** Live order with this order id, or {@link Orders#NONE}. */
    int find(long orderId) {
        return byId.find(orderId);
    }

    OwnedOrders.Owners accounts() {
        return byId.accounts();
    }

    OwnedOrders.Owners sessions() {
        return byId.sessions();
    }

    IdCounter ids() {
        return ids;
    }

    /** Whether the bound of live orders, old names included, allows so many more. */
    boolean hasRoom(int count) {
        return (long) orders.liveCount() + names.aliasCount() + terms.texts().oldCount() + count <= maxOpenOrders;
    }

    /** Makes the record of an accepted order, without its terms; it has an id, but is not found until it is admitted. */
    int create(NewOrder request) {
        return record(request, ids.take());
    }

    int record(NewOrder request, long orderId) {
        int order = orders.allocate();
        orders.initialize(
                order,
                orderId,
                request.clOrdId,
                request.price,
                request.quantity,
                request.accountId,
                Orders.attributes(
                        request.instrumentId, request.side, request.ordType, request.timeInForce, request.flags),
                request.sessionId);
        return order;
    }

    /** Makes an order that is younger than all others known to every index. */
    void admit(int order) {
        names.add(order);
        enlist(order, orders.orderId(order), orders.hasTerms(order));
    }

    /** The part of admitting that goes by age. */
    void enlist(int order, long orderId, boolean hasTerms) {
        byId.add(order, orderId);
        if (hasTerms) {
            EntryList list = listOf(order);
            if (list != null) {
                list.add(order);
            }
            expiries.add(order);
        }
    }

    private EntryList listOf(int order) {
        return instruments
                .special(instruments.of(order))
                .listOf(orders.ordType(order), orders.timeInForce(order), terms.standing(order));
    }

    /** Puts an order at the back of the place that its standing says, without matching. */
    void rest(Instrument instrument, int order) {
        if (terms.standing(order) == Standing.ACTIVE) {
            instrument.book().rest(order);
        } else {
            instruments.special(instrument).waiting.add(order);
        }
    }

    /** Takes an order from its place, if it has one. */
    void leave(Instrument instrument, int order) {
        if (orders.isResting(order)) {
            departures.onLeavingBook(order);
            if (terms.standing(order) == Standing.ACTIVE) {
                instrument.book().remove(order);
            } else {
                instrument.special().waiting.remove(order);
            }
        }
    }

    /** Takes an order from its place in the book. */
    void leaveBook(Instrument instrument, int order) {
        departures.onLeavingBook(order);
        instrument.book().remove(order);
    }

    /** Frees an order that was not admitted. */
    void discard(int order) {
        orders.free(order);
    }

    void retire(int order) {
        departures.onRetire(order);
        names.remove(order);
        byId.remove(order);
        if (orders.hasTerms(order)) {
            unlist(order);
        }
        orders.free(order);
    }

    private void unlist(int order) {
        EntryList list = listOf(order);
        if (list != null) {
            list.remove(order);
        }
        expiries.remove(order);
    }

    long memoryBytes() {
        return orders.memoryBytes() + names.memoryBytes() + byId.memoryBytes();
    }
}
