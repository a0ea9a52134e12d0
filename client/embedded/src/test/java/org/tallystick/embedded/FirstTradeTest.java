package org.tallystick.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;

/** The first example of docs/clients/client.md. */
class FirstTradeTest {
    @Test
    void shouldTrade() {
        try (var exchange = EmbeddedExchange.launch(EmbeddedConfig.defaults());
                var market = MarketSetup.on(exchange).instrument("ABC")) {
            Trader alice = market.trader("ALICE");
            Trader bob = market.trader("BOB");
            alice.place(alice.order("ABC").sell(100).limit(10_05)).join();
            Dialog bought = bob.execute(bob.order("ABC").buy(60).market()).join();
            assertEquals(60, bought.filled());
        }
    }
}
