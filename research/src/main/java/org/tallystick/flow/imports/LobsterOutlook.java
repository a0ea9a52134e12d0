package org.tallystick.flow.imports;

import java.io.IOException;
import java.nio.file.Path;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.LongHashSet;
import org.tallystick.codecs.types.Side;

/**
 * What the rest of a LOBSTER message file says about its orders. An order that a later message names is alive, with at
 * least the quantity that these messages take off.
 */
final class LobsterOutlook {
    /** Ids tell the order of arrival if at most one in so many is smaller than the one before. */
    private static final int ADDED_FOR_ONE_FALL = 100;

    private final Long2LongHashMap named = new Long2LongHashMap(0);
    private final Long2ObjectHashMap<UnseenOrders> unseen = new Long2ObjectHashMap<>();
    /** Ids of all new orders of the file. */
    private final LongArrayList added = new LongArrayList();

    private final boolean areIdsRising;

    /** The rows of the file, with its fillers. */
    final long rows;
    /** How many of the new orders have been passed. */
    private int addedBefore;

    /** Ids of orders of one price that the file names without having added them. */
    private static final class UnseenOrders {
        final LongArrayList ids = new LongArrayList();
        /** Those in front of it have ended. */
        int first;
    }

    /** Reads a whole message file in advance. */
    LobsterOutlook(Path file) throws IOException {
        LongHashSet known = new LongHashSet();
        try (LobsterMessages messages = new LobsterMessages(file)) {
            while (messages.next()) {
                if (messages.type == LobsterMessages.NEW) {
                    known.add(messages.orderId);
                    added.addLong(messages.orderId);
                } else if (messages.isOfOrder()) {
                    if (known.add(messages.orderId)) {
                        unseen.computeIfAbsent(key(messages.side, messages.price), key -> new UnseenOrders())
                                .ids
                                .addLong(messages.orderId);
                    }
                    long sum = named.get(messages.orderId) + messages.size;
                    named.put(messages.orderId, sum < 0 ? Long.MAX_VALUE : sum);
                }
            }
            rows = messages.row();
        }
        areIdsRising = areRising(added);
        if (areIdsRising) {
            unseen.values().forEach(orders -> orders.ids.sort(null));
        }
    }

    private static boolean areRising(LongArrayList ids) {
        long falls = 0;
        for (int i = 1; i < ids.size(); i++) {
            falls += ids.getLong(i) < ids.getLong(i - 1) ? 1 : 0;
        }
        return falls * ADDED_FOR_ONE_FALL <= ids.size();
    }

    private static long key(Side side, long price) {
        return side == Side.BUY ? price : -price;
    }

    /** The quantity that messages still to come take off an order, 0 if none names it. */
    long named(long orderId) {
        return named.get(orderId);
    }

    /**
     * Orders of a price that the file does not add, but still names, the most certain first. Where ids rise, those above
     * the next new order's have not arrived yet, and the others stand in the queue by their ids.
     */
    LongArrayList unseen(Side side, long price) {
        LongArrayList alive = new LongArrayList();
        UnseenOrders orders = unseen.get(key(side, price));
        if (orders != null) {
            while (orders.first < orders.ids.size() && named(orders.ids.getLong(orders.first)) == 0) {
                orders.first++;
            }
            long end = areIdsRising && addedBefore < added.size() ? added.getLong(addedBefore) : Long.MAX_VALUE;
            for (int i = orders.first; i < orders.ids.size() && orders.ids.getLong(i) < end; i++) {
                if (named(orders.ids.getLong(i)) > 0) {
                    alive.addLong(orders.ids.getLong(i));
                }
            }
        }
        return alive;
    }

    /** Goes on behind a message. */
    void pass(LobsterMessages message) {
        if (message.type == LobsterMessages.NEW) {
            addedBefore++;
        } else if (message.isOfOrder()) {
            long left = named(message.orderId) - message.size;
            if (left > 0) {
                named.put(message.orderId, left);
            } else {
                named.remove(message.orderId);
            }
        }
    }
}
