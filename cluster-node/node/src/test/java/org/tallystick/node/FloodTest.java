package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.session.Participant;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.testing.TestNode;

/** A real node and real clients, of which one sends far more than its limit. */
@Timeout(120)
class FloodTest {
    private static final String FLOODER = "FLOOD";
    private static final int ID = 2;

    /** Their budget needs over two minutes for half of them, which is longer than the test may take. */
    private static final int ORDERS = 8_000;

    @TempDir
    Path folder;

    @Test
    void shouldHoldAFloodBeforeTheLogWhileOthersTradeAndPassTheFloodersKill() {
        try (NodeWithClients exchange =
                new NodeWithClients(TestNode.start(folder).open())) {
            ExchangeSession operator = exchange.attach(SessionConfig.of(NodeWithClients.OPERATOR, "limits"));
            exchange.send(() -> operator.defineParticipant(ID, FLOODER, Participant.TRADER));
            exchange.send(() -> operator.defineAccount(ID, ID, ""));
            exchange.send(() -> operator.command(OperatorCommand.of("LimitRequest")
                    .set("participantId", ID)
                    .set("limitKind", LimitKind.MESSAGE_RATE.value())
                    .set("limitValue", "1")));
            exchange.await(() -> operator.unacknowledged() == 0);
            exchange.node.snapshot();
        }
        // The leader must learn the limit from a snapshot too.
        try (NodeWithClients exchange =
                new NodeWithClients(TestNode.start(folder).join())) {
            exchange.await(() -> exchange.count(NodeCounter.MESSAGES_WAITING) == 0);
            floodAndKill(
                    exchange, exchange.attach(SessionConfig.of(FLOODER, "flood").maxUnacknowledged(16_384)));
        }
    }

    private static void floodAndKill(NodeWithClients exchange, ExchangeSession flooder) {
        for (int i = 0; i < ORDERS; i++) {
            exchange.send(() -> flooder.order(1).account(ID).buy(1).limit(1).send());
        }
        exchange.await(() -> exchange.count(NodeCounter.MESSAGES_WAITING) > ORDERS / 2);

        exchange.node.bid(1, 100);

        assertTrue(flooder.unacknowledged() > ORDERS / 2, "the other's orders have overtaken the flood");
        assertTrue(exchange.count(NodeCounter.COMMANDS) < ORDERS / 2, "the flood is not in the log");

        exchange.send(() -> flooder.command(OperatorCommand.of("KillRequest").set("participantId", ID)));
        exchange.await(() -> flooder.unacknowledged() == 0 && exchange.count(NodeCounter.OWNERS_KILLED) == 1);
        exchange.await(() -> exchange.rejects(RejectReason.LIMIT_EXCEEDED) > ORDERS / 2);

        assertEquals(100, exchange.count(NodeCounter.LIVE_ORDERS));
        assertTrue(flooder.isEstablished());
        assertTrue(exchange.count(NodeCounter.MESSAGES_DELAYED) > ORDERS / 2);
        assertEquals(0, exchange.count(NodeCounter.MESSAGES_SHED));
        assertEquals(0, exchange.count(NodeCounter.DUPLICATES));
    }
}
