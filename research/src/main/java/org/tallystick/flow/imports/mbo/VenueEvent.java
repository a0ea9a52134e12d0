package org.tallystick.flow.imports.mbo;

import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * What a venue published for one instrument because of one request: trades, their fills, and the changes of the book.
 * The changes come last, although some of them happened before or between the fills.
 */
final class VenueEvent {
    /** Whether the flag that ends an event came with its last message, or after it. */
    boolean hasLastFlag;

    private final List<OrderMessage> messages = new ArrayList<>();
    /** For each order its first message that may not be done. Few events need it, so it is made on demand. */
    private Long2ObjectHashMap<OrderMessage> byOrder;

    void add(OrderMessage message) {
        messages.add(message);
    }

    int size() {
        return messages.size();
    }

    OrderMessage get(int index) {
        return messages.get(index);
    }

    OrderMessage last() {
        return messages.get(messages.size() - 1);
    }

    /** The fills that follow each other from an index on. */
    List<OrderMessage> fillsFrom(int index) {
        List<OrderMessage> fills = new ArrayList<>();
        for (int i = index; i < messages.size() && get(i).type == 'F' && !get(i).isDone; i++) {
            fills.add(get(i));
        }
        return fills;
    }

    /** The first message of an order that is not done, null if there is none. */
    OrderMessage next(long id) {
        if (byOrder == null) {
            link();
        }
        OrderMessage message = byOrder.get(id);
        while (message != null && message.isDone) {
            message = message.nextOfOrder;
        }
        if (message == null) {
            byOrder.remove(id);
        } else {
            byOrder.put(id, message);
        }
        return message;
    }

    private void link() {
        byOrder = new Long2ObjectHashMap<>();
        for (int i = messages.size() - 1; i >= 0; i--) {
            OrderMessage message = messages.get(i);
            if (message.type != 'T') {
                message.nextOfOrder = byOrder.put(message.id, message);
            }
        }
    }
}
