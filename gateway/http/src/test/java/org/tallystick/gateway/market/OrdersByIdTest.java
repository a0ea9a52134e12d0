package org.tallystick.gateway.market;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.market.KnownOrders.Known;
import org.tallystick.testing.Seeded;

final class OrdersByIdTest {
    @Test
    void shouldFindOrdersWhoseIdsShareABucket() {
        Seeded.run(5, random -> {
            OrdersById table = new OrdersById();
            Map<Long, Known> expected = new HashMap<>();
            for (int step = 0; step < 3_000; step++) {
                long orderId = random.nextInt(40) + ((long) random.nextInt(20) << 9);
                Known known = expected.remove(orderId);
                assertSame(known, table.get(orderId));
                if (known == null) {
                    known = new Known();
                    known.orderId = orderId;
                    table.add(known);
                    expected.put(orderId, known);
                } else {
                    table.remove(known);
                }
            }
            Map<Long, Known> all = new HashMap<>();
            table.forEach(known -> all.put(known.orderId, known));
            assertEquals(expected, all);
            assertEquals(expected.size(), table.size());
        });
    }
}
