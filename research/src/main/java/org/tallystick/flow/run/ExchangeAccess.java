package org.tallystick.flow.run;

import java.time.Duration;
import java.util.Locale;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.access.ExchangeEndpoint;

/** An exchange behind a log, wherever it runs: how a flow reaches it, and how its event stream is read. */
public abstract class ExchangeAccess implements AutoCloseable {
    final String mode;
    /** What an acknowledged command survives. */
    final String durability;
    /** How long an answer may take, elections and restarts of nodes included, before the exchange is given up. */
    final Duration patience;

    private final ExchangeEndpoint endpoint;
    private final Runnable closer;

    ExchangeAccess(String mode, Enum<?> durability, Duration patience, ExchangeEndpoint endpoint, Runnable closer) {
        this.mode = mode;
        this.durability = durability.name().toLowerCase(Locale.ROOT);
        this.patience = patience;
        this.endpoint = endpoint;
        this.closer = closer;
    }

    public ExchangeConnection connect(String principal, ConnectionListener listener) {
        return endpoint.connect(principal, listener);
    }

    /** Reads the event stream from its beginning. */
    public final EventStreamReader events(EventHandler handler) {
        return endpoint.events(handler);
    }

    /** What to call while waiting for the exchange. */
    public final IdleStrategy idleStrategy() {
        return endpoint.idleStrategy();
    }

    @Override
    public final void close() {
        closer.run();
    }
}
