package org.tallystick.client.internal;

import java.time.Duration;
import java.util.function.Supplier;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventStreamListener;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.Takeovers;

/**
 * The events that running nodes hold.
 *
 * @param configs  gives each cursor its configuration, because an idle strategy serves one thread
 * @param listener is notified of the node that is read
 * @param seen     the takeovers that a node must have
 */
public record NodeEvents(Supplier<EventStreamConfig> configs, EventStreamListener listener, Takeovers seen)
        implements EventRecord {
    private static final Duration MOMENT = Duration.ofMillis(5);

    /**
     * The nodes of an exchange.
     *
     * @param exchange with a key that has the role {@code view}
     */
    public NodeEvents(ExchangeEndpoint exchange) {
        this(exchange::eventStreamConfig, new EventStreamListener() {}, exchange.takeovers());
    }

    @Override
    public Cursor read(Checkpoint from, EventHandler handler) {
        return new NodeCursor(new EventStreamReader(configs.get().checkpoint(from), handler, listener).takeovers(seen));
    }

    private record NodeCursor(EventStreamReader reader) implements Cursor {
        @Override
        public int poll(long untilSeq) {
            if (untilSeq == Long.MAX_VALUE) {
                return reader.poll();
            }
            reader.pollUntil(untilSeq, MOMENT);
            return 1;
        }

        @Override
        public long nextSeq() {
            return reader.nextSeq();
        }

        @Override
        public Checkpoint checkpoint() {
            return reader.checkpoint();
        }

        @Override
        public boolean isCaughtUp() {
            return reader.isCaughtUp();
        }

        @Override
        public void close() {
            reader.close();
        }
    }
}
