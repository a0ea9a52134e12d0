package org.tallystick.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReaderState;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;
import org.tallystick.testing.Polling;

/** A feed process saves a snapshot of many chunks without a copy in the heap. */
@Tag("slow")
final class LargeSnapshotTest {
    private static final int ORDERS = 5_000;

    @Test
    void shouldSaveSendAndLoadTheSameBytesWithoutHoldingThem(@TempDir Path folder) throws IOException {
        ReaderState state = restingOrders();
        byte[] expected = state.save();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (FeedFolder files = new FeedFolder(folder, line -> {})) {
            files.beginHistory(1);
            try (FileChannel sent = files.spool(state)) {
                assertArrayEquals(
                        expected, Channels.newInputStream(sent.position(0)).readAllBytes());
            }
            long before = threads.getCurrentThreadAllocatedBytes();
            files.save(() -> {}, state::save, () -> {});
            long allocated = threads.getCurrentThreadAllocatedBytes() - before;
            files.awaitSaved();

            assertTrue(allocated < expected.length, allocated + " bytes for " + expected.length);
            assertArrayEquals(expected, Files.readAllBytes(folder.resolve(FeedFolder.STATE)));
            ReaderState loaded = files.load();
            assertEquals(ORDERS, loaded.feed().market().openOrders());
            assertArrayEquals(expected, loaded.save());
        }
    }

    private static ReaderState restingOrders() {
        ReaderState state = new ReaderState();
        try (EmbeddedExchange embedded =
                        EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY));
                Venue venue = new Venue(embedded.withKey(embedded.developmentKey()), 1);
                MarketFeed feed = state.feed().connect(venue.exchange.eventStreamConfig())) {
            BlockingClient<IllegalStateException> firm = venue.firms.get(0);
            for (int i = 1; i <= ORDERS; i++) {
                OrderBuilder order = firm.session()
                        .order(Venue.SPOT)
                        .account(1)
                        .buy(1)
                        .limit(i)
                        .text(i % 10 == 0 ? "order-" + i : "");
                Polling.await(() -> "room for an order", () -> order.send() >= 0, venue::poll);
            }
            Polling.await(() -> "all orders", () -> feed.market().openOrders() == ORDERS, () -> {
                feed.poll();
                venue.poll();
            });
        }
        return state;
    }
}
