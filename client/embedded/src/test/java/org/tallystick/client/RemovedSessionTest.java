package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.junit.jupiter.api.Test;
import org.tallystick.client.transport.ClusterLink;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.testing.Seeded;

/** A client whose session was removed while it was disconnected. */
class RemovedSessionTest implements SessionListener {
    private final LossyExchange exchange =
            new LossyExchange((buffer, offset, length) -> {}, new Random(Seeded.seed(1)));
    private final List<RejectReason> refusals = new ArrayList<>();
    private long nowNs = 1_000_000;
    private ClusterLink.Listener firstListener;
    private final ExchangeConnection connection = connection(listener -> {
        firstListener = listener;
    });

    private ExchangeConnection connection(Consumer<ClusterLink.Listener> listeners) {
        return new ExchangeConnection(
                listener -> {
                    listeners.accept(listener);
                    return exchange.listen(listener);
                },
                Duration.ofSeconds(10),
                NoOpIdleStrategy.INSTANCE,
                () -> nowNs,
                new ConnectionListener() {});
    }

    @Test
    void shouldTellItsUserAndSendNothingAgain() {
        exchange.connect();
        connection.sendGenesis(GenesisParameters.of(1, ClockMode.LOG, "operator"));
        ExchangeSession session = connection.openSession(SessionConfig.of("operator", "s"), this);
        passTenSeconds(connection);
        assertTrue(session.isEstablished());
        // The recreated session expects this very number, so only its id tells the two apart.
        exchange.dropIngress(() -> assertEquals(1, session.defineAccount(1, 1, "lost")));
        exchange.disconnect();
        exchange.closeOldConnections();
        removeFromElsewhere(session.sessionId());

        exchange.listen(firstListener);
        exchange.connect();
        passTenSeconds(connection);

        assertEquals(List.of(RejectReason.BAD_SEQUENCE), refusals);
        assertTrue(session.isEnded());
        assertEquals(0, exchange.engine().venue().accounts().count());
        ExchangeSession anew = connection.openSession(SessionConfig.of("operator", "s"), this);
        passTenSeconds(connection);
        assertTrue(anew.isEstablished());
    }

    private void removeFromElsewhere(int sessionId) {
        ExchangeConnection other = connection(listener -> {});
        exchange.connect();
        ExchangeSession admin = other.openSession(SessionConfig.of("operator", "admin"), this);
        passTenSeconds(other);
        admin.command(OperatorCommand.of("SessionRemovalRequest")
                .set("participantId", 1)
                .set("targetSessionId", sessionId));
        passTenSeconds(other);
        exchange.disconnect();
    }

    private void passTenSeconds(ExchangeConnection polled) {
        for (int i = 0; i < 100; i++) {
            nowNs += TimeUnit.MILLISECONDS.toNanos(100);
            polled.poll();
        }
    }

    @Override
    public void onRefused(RejectReason reason) {
        refusals.add(reason);
    }
}
