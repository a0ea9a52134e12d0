package org.tallystick.gateway.market;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.tallystick.gateway.market.KnownOrders.Known;

/**
 * A hash table of orders, chained through the orders. The exchange numbers orders consecutively, so an id is its own hash. That
 * keeps the recent orders in the CPU cache, where a mixed hash would miss it for every event.
 */
final class OrdersById {
    private Known[] buckets = new Known[64];
    private int size;

    int size() {
        return size;
    }

    /** Null if there is none. */
    Known get(long orderId) {
        Known known = buckets[bucketOf(orderId)];
        while (known != null && known.orderId != orderId) {
            known = known.nextInBucket;
        }
        return known;
    }

    void add(Known known) {
        if (++size > buckets.length / 2) {
            Known[] former = buckets;
            buckets = new Known[2 * former.length];
            forEach(former, this::link);
        }
        link(known);
    }

    private void link(Known known) {
        int bucket = bucketOf(known.orderId);
        known.nextInBucket = buckets[bucket];
        buckets[bucket] = known;
    }

    void remove(Known known) {
        int bucket = bucketOf(known.orderId);
        Known before = buckets[bucket];
        if (before.equals(known)) {
            buckets[bucket] = known.nextInBucket;
        } else {
            while (!before.nextInBucket.equals(known)) {
                before = before.nextInBucket;
            }
            before.nextInBucket = known.nextInBucket;
        }
        known.nextInBucket = null;
        size--;
    }

    void forEach(Consumer<Known> action) {
        forEach(buckets, action);
    }

    private static void forEach(Known[] table, Consumer<Known> action) {
        for (Known first : table) {
            Known each = first;
            while (each != null) {
                // The action may link the order elsewhere.
                Known next = each.nextInBucket;
                action.accept(each);
                each = next;
            }
        }
    }

    /** The ids of the orders in so many buckets, spread over the table. */
    LongStream sample(int count) {
        long stride = buckets.length / count | 1;
        return IntStream.range(0, count)
                .mapToObj(i -> buckets[bucketOf(i * stride)])
                .filter(Objects::nonNull)
                .mapToLong(known -> known.orderId);
    }

    private int bucketOf(long orderId) {
        return (int) orderId & buckets.length - 1;
    }
}
