package org.tallystick.gateway.market;

import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamReader;

/** Feeds a market from the event stream of a running exchange, on a thread of its own. */
public final class LiveMarket implements AutoCloseable {
    private static final long MIN_PARK_NS = 100_000;
    private static final long MAX_PARK_NS = 1_000_000;

    private final Worker worker;

    private LiveMarket(Supplier<EventStreamReader> reader, Consumer<RuntimeException> onFailure) {
        worker = new Worker("gateway-market", () -> read(reader), onFailure);
    }

    /**
     * Starts to follow.
     *
     * @param readers   makes a reader that begins after the market's last event
     * @param tap       sees every event before the market does
     * @param onFailure hears why the market stands still for good
     */
    public static LiveMarket follow(
            MarketState market,
            Function<EventHandler, EventStreamReader> readers,
            EventHandler tap,
            Consumer<RuntimeException> onFailure) {
        LiveMarket live = new LiveMarket(() -> readers.apply(market.input(tap)), onFailure);
        live.worker.start();
        return live;
    }

    private void read(Supplier<EventStreamReader> opening) {
        IdleStrategy idle = new BackoffIdleStrategy(0, 0, MIN_PARK_NS, MAX_PARK_NS);
        try (EventStreamReader reader = opening.get()) {
            while (!worker.isClosed()) {
                idle.idle(reader.poll());
            }
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
