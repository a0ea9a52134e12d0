package org.tallystick.gateway.market;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.Doorbell;
import org.tallystick.base.Pulse;
import org.tallystick.base.WakingIdle;
import org.tallystick.client.EventHandler;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.gateway.common.Worker;

/** Feeds a market from the event stream of a running exchange, on a thread of its own. */
public final class LiveMarket implements AutoCloseable {
    private static final long LEAST_POLL_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long MOST_POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long LONGEST_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Worker worker;

    /**
     * Starts to follow.
     *
     * @param readers   makes a reader that begins after the market's last event
     * @param idle      of the exchange, whose media driver wakes the thread if it can
     * @param tap       sees every event before the market does
     * @param onFailure hears why the market stands still for good
     */
    public LiveMarket(
            MarketState market,
            Function<EventHandler, EventRecord.Cursor> readers,
            IdleStrategy idle,
            EventHandler tap,
            Consumer<RuntimeException> onFailure) {
        worker = new Worker(
                "gateway-market",
                () -> read(() -> readers.apply(market.input(tap)), idle, market.changes()),
                onFailure);
        worker.start();
    }

    private void read(Supplier<EventRecord.Cursor> opening, IdleStrategy idle, Doorbell changes) {
        long pollNs = LEAST_POLL_NS;
        try (EventRecord.Cursor reader = opening.get();
                Pulse pulse = Pulse.open()) {
            while (!worker.isClosed()) {
                pulse.beat(reader.isCaughtUp());
                if (reader.poll() > 0) {
                    changes.ring();
                    pollNs = LEAST_POLL_NS;
                } else {
                    WakingIdle.awaitDriver(idle, reader.isCaughtUp() ? LONGEST_SLEEP_NS : pollNs, pollNs);
                    pollNs = Math.min(MOST_POLL_NS, 2 * pollNs);
                }
            }
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
