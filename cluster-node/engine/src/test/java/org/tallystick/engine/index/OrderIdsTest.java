package org.tallystick.engine.index;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.tallystick.engine.book.Orders;
import org.tallystick.testing.Seeded;

/** Orders are found by id and by owner, whether they are in the ring or have outlived it, listed already or not. */
class OrderIdsTest {
    private static final int OWNERS = 3;

    @Test
    void shouldAgreeWithAMapOnRandomRequests() {
        Seeded.run(30, OrderIdsTest::compare);
    }

    private static void compare(Random random) {
        Orders orders = new Orders();
        OrderIds ids = new OrderIds(orders, random.nextLong(), Long.SIZE);
        TreeMap<Long, Integer> model = new TreeMap<>();
        long lastId = ((long) random.nextInt(4096) << IdCounter.COUNTER_BITS) + Integer.MAX_VALUE - 1_000;
        int most = 1 + random.nextInt(200);
        for (int step = 0; step < 3_000; step++) {
            if (model.size() < most && random.nextInt(3) > 0) {
                lastId += 1 + (random.nextInt(50) == 0 ? random.nextInt(2_000) : random.nextInt(2));
                int order = orders.allocate();
                orders.initialize(order, lastId, 1, 1, 1, random.nextInt(OWNERS), 0, random.nextInt(OWNERS));
                ids.add(order, lastId);
                model.put(lastId, order);
            } else if (!model.isEmpty()) {
                long id = List.copyOf(model.keySet()).get(random.nextInt(model.size()));
                int order = model.remove(id);
                assertEquals(order, ids.find(id));
                ids.remove(order);
                orders.free(order);
                assertEquals(Orders.NONE, ids.find(id));
            }
            long any = lastId + 500 - random.nextInt(2_000);
            assertEquals(model.getOrDefault(any, Orders.NONE), ids.find(any));
            if (random.nextInt(200) == 0) {
                int owner = random.nextInt(OWNERS);
                assertEquals(
                        model.values().stream()
                                .filter(order -> orders.accountId(order) == owner)
                                .toList(),
                        walk(ids.accounts(), owner));
                assertEquals(
                        model.values().stream()
                                .filter(order -> orders.sessionId(order) == owner)
                                .toList(),
                        walk(ids.sessions(), owner));
            }
        }
    }

    private static List<Integer> walk(OwnedOrders.Owners owners, int owner) {
        List<Integer> found = new ArrayList<>();
        for (int order = owners.first(owner); order != Orders.NONE; order = owners.next(order)) {
            found.add(order);
        }
        return found;
    }
}
