package org.tallystick.flow.run;

import java.time.Duration;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;

/** An exchange of one node in this process, which lives as long as this. */
public final class EmbeddedAccess extends ExchangeAccess {
    private final EmbeddedExchange exchange;

    public EmbeddedAccess(EmbeddedConfig config) {
        this(EmbeddedExchange.launch(config.threading(EmbeddedConfig.Threading.CALLER)));
    }

    private EmbeddedAccess(EmbeddedExchange exchange) {
        super("embedded", exchange.config().durability(), Duration.ofSeconds(30), exchange::idleStrategy);
        this.exchange = exchange;
    }

    @Override
    public ExchangeConnection connect(String principal, ConnectionListener listener) {
        return exchange.connect(principal, listener);
    }

    @Override
    public EventStreamReader events(EventHandler handler) {
        return exchange.events(handler);
    }

    @Override
    public void close() {
        exchange.close();
    }
}
