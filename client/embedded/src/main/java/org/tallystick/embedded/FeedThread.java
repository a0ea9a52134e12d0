package org.tallystick.embedded;

import io.aeron.exceptions.AeronException;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.PublicFeedPublisher;
import org.tallystick.client.market.ReaderState;

/** Publishes the public feed of an embedded exchange over shared memory. */
final class FeedThread {
    /** A reader that does not read is left behind, and holds up no other. */
    static final String READER_CHANNEL = "aeron:ipc?tether=false";

    private static final String CHANNEL = "aeron:ipc?term-length=4m";

    private final EventStreamConfig events;
    private final Thread thread = new Thread(this::run, "exchange-feed");
    private volatile boolean isRunning = true;

    /** The configuration's idle strategy must not drive the node. */
    FeedThread(EventStreamConfig events) {
        this.events = events;
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        ReaderState state = new ReaderState();
        // Nobody starts from this state, so it need not keep the events of live orders.
        state.kept().takeOrders();
        try (MarketFeed feed = state.feed().connect(events);
                PublicFeedPublisher publisher =
                        new PublicFeedPublisher(state, events.aeronFolder(), CHANNEL, events.idle())) {
            while (isRunning) {
                events.idle().idle(feed.poll() + publish(publisher));
            }
        }
    }

    private static int publish(PublicFeedPublisher publisher) {
        try {
            return publisher.poll();
        } catch (AeronException e) {
            // A caller that drives the node may have left it alone for long. The next poll connects again.
            publisher.close();
            return 0;
        }
    }

    /** The thread may be waiting for the node, so the caller's idle strategy drives that meanwhile. */
    void stop(IdleStrategy idle) {
        isRunning = false;
        while (thread.isAlive()) {
            idle.idle();
        }
    }
}
