package org.tallystick.gateway.market;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.tallystick.gateway.market.KnownOrders.Known;

/** The live orders of one participant, in the order of acceptance, which is that of their ids. The orders link each other. */
final class OpenOrders {
    private Known first;
    private Known last;
    private int size;

    int size() {
        return size;
    }

    void add(Known order) {
        order.previous = last;
        if (last == null) {
            first = order;
        } else {
            last.next = order;
        }
        last = order;
        size++;
    }

    void remove(Known order) {
        if (order.previous == null) {
            first = order.next;
        } else {
            order.previous.next = order.next;
        }
        if (order.next == null) {
            last = order.previous;
        } else {
            order.next.previous = order.previous;
        }
        order.previous = null;
        order.next = null;
        size--;
    }

    /** The first orders that match. */
    List<OrderInfo> first(int limit, Predicate<OrderInfo> filter) {
        List<OrderInfo> found = new ArrayList<>();
        for (Known each = first; each != null && found.size() < limit; each = each.next) {
            if (filter.test(each.order)) {
                found.add(each.order);
            }
        }
        return found;
    }
}
