package org.tallystick.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.node.Durability;
import org.tallystick.testing.Polling;

/** Connections that the engine keeps out do not take the places of the node. */
@Timeout(60)
class RefusedConnectionsTest {
    private static final int LEFT_OPEN = 8;

    @Test
    void shouldCloseTheOldestAndStillAdmitAnOperator() {
        try (EmbeddedExchange exchange =
                EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY))) {
            ExchangeConnection operator = exchange.connect("operator", new ConnectionListener() {});
            GenesisParameters oneConnection = new GenesisParameters(
                    1,
                    0,
                    3,
                    ClockMode.LOG,
                    ExchangeCommands.ABSENT,
                    "operator",
                    10,
                    10,
                    10,
                    10,
                    1 << 16,
                    1 << 20,
                    1,
                    1,
                    1,
                    9,
                    1);
            Polling.await(() -> operator.sendGenesis(oneConnection) > 0);
            assertTrue(attaches(operator, "first"));

            List<Integer> closed = new ArrayList<>();
            List<ExchangeConnection> refused = IntStream.rangeClosed(0, LEFT_OPEN)
                    .mapToObj(number -> exchange.connect("stranger", new ConnectionListener() {
                        @Override
                        public void onDisconnected(String detail) {
                            closed.add(number);
                        }
                    }))
                    .toList();
            Polling.await(() -> {
                refused.forEach(ExchangeConnection::poll);
                return !closed.isEmpty();
            });

            assertEquals(0, closed.get(0));
            assertTrue(attaches(exchange.connect("operator", new ConnectionListener() {}), "second"));
        }
    }

    private static boolean attaches(ExchangeConnection connection, String session) {
        return connection.awaitEstablished(
                connection.openSession(SessionConfig.of("operator", session), new SessionListener() {}));
    }
}
