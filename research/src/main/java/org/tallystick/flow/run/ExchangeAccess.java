package org.tallystick.flow.run;

import java.time.Duration;
import java.util.Locale;
import java.util.function.Supplier;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.ExchangeConnection;

/** An exchange behind a log, wherever it runs: how a flow reaches it, and how its event stream is read. */
public abstract class ExchangeAccess implements AutoCloseable {
    final String mode;
    /** What an acknowledged command survives. */
    final String durability;
    /** How long an answer may take, elections and restarts of nodes included, before the exchange is given up. */
    final Duration patience;

    private final Supplier<IdleStrategy> idle;

    ExchangeAccess(String mode, Enum<?> durability, Duration patience, Supplier<IdleStrategy> idle) {
        this.mode = mode;
        this.durability = durability.name().toLowerCase(Locale.ROOT);
        this.patience = patience;
        this.idle = idle;
    }

    public abstract ExchangeConnection connect(String principal, ConnectionListener listener);

    /** Reads the event stream from its beginning. */
    public abstract EventStreamReader events(EventHandler handler);

    /** What to call while waiting for the exchange. */
    public final IdleStrategy idleStrategy() {
        return idle.get();
    }

    @Override
    public abstract void close();
}
