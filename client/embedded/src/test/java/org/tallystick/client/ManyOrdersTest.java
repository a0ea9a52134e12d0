package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;

/** Many orders through one trader: its thread allocates nothing, and the heap does not grow. */
@Tag("slow")
class ManyOrdersTest implements TraderListener {
    private static final int PARTS = 10;
    private static final long ORDERS = Long.getLong("tallystick.trader.orders", 100_000);

    private long ends;
    private long fills;

    @Test
    void shouldAllocateNothingForAnOrder() {
        var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (var exchange = EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY))) {
            MarketSetup.on(exchange)
                    .instrument("ABC")
                    .participant("FIRM", "a", "b")
                    .close();
            try (Trader trader = Trader.connect(exchange, TraderConfig.of("FIRM", "many"), this)) {
                // The pools grow to more than is under way later.
                send(trader, 20_000, 4_000);
                send(trader, 20_000, 1_000);
                ends = 0;
                fills = 0;
                long firstHeap = heap();
                long bytes = 0;
                for (int part = 0; part < PARTS; part++) {
                    long before = threads.getCurrentThreadAllocatedBytes();
                    send(trader, ORDERS / PARTS, 1_000);
                    bytes += threads.getCurrentThreadAllocatedBytes() - before;
                    System.out.printf(
                            "%,d orders, %,d fills: %,d bytes allocated, heap %,d KiB%n",
                            ends, fills, bytes, heap() >> 10);
                }

                assertEquals(ORDERS, ends);
                assertEquals(ORDERS / 4, fills);
                // The JVM allocates a little for loading and compiling; one object an order would be 16 bytes.
                assertTrue(bytes < ORDERS, bytes + " bytes");
                assertTrue(heap() - firstHeap < 4 << 20, "the heap has grown");
            }
        }
    }

    /** Of eight orders, two trade, one is replaced and cancelled, two are rejected, and three are sides of quotes. */
    private void send(Trader trader, long orders, int underWay) {
        long sent = ends;
        for (long last = ends + orders; ends < last; ) {
            assertTrue(trader.isReady());
            if (sent < last && sent - ends < underWay) {
                trader.order("ABC").sell(10).limit(100).send();
                trader.send(trader.order("ABC").account(2).buy(10).market(), this);
                long id = trader.order("ABC").buy(10).limit(90).text("resting").send();
                trader.change(id).limit(91).replace();
                trader.cancel(id);
                trader.order("ABC").buy(0).limit(90).send();
                trader.quote("ABC").bid(10, 80).ask(10, 120).send();
                trader.quote("ABC").bid(5, 80).send();
                trader.quote("ABC").send();
                trader.order("ABC").buy(0).limit(90).send();
                sent += 8;
            } else {
                trader.idle(trader.poll());
            }
        }
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getCollectionUsage() != null)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
    }

    @Override
    public void onFill(Dialog order, long price, long quantity) {
        fills++;
    }

    @Override
    public void onEnded(Dialog order) {
        ends++;
    }
}
