package org.tallystick.flow.run;

import java.time.Duration;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;

/** An exchange of one node in this process, which lives as long as this. */
public final class EmbeddedAccess extends ExchangeAccess {

    public EmbeddedAccess(EmbeddedConfig config) {
        this(EmbeddedExchange.launch(config.threading(EmbeddedConfig.Threading.CALLER)));
    }

    private EmbeddedAccess(EmbeddedExchange exchange) {
        super("embedded", exchange.config().durability(), Duration.ofSeconds(30), exchange, exchange::close);
    }
}
