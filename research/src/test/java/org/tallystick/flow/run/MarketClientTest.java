package org.tallystick.flow.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.tallystick.client.SessionListener;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.node.Durability;

final class MarketClientTest {
    @Test
    void shouldSayWhyItWaitedInVain() throws IOException {
        try (EmbeddedAccess exchange =
                new EmbeddedAccess(EmbeddedConfig.defaults().durability(Durability.MEMORY))) {
            MarketClient client = new MarketClient(exchange, MarketClient.PARTICIPANT);
            try (client) {
                client.open("S", 1, new SessionListener() {});
            }

            IOException failure = assertThrows(IOException.class, () -> client.await("it trades", () -> false));

            assertEquals("timed out waiting until it trades: the connection has ended", failure.getMessage());
        }
    }
}
