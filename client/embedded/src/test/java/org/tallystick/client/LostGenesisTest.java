package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.entry.GenesisAckDecoder;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.testing.Seeded;

/** A genesis that is sent once arrives, and gets one answer, whatever an election or a lost connection takes. */
class LostGenesisTest implements ConnectionListener {
    private static final GenesisParameters GENESIS = GenesisParameters.of(1, ClockMode.LOG, "operator");

    private final List<String> answers = new ArrayList<>();
    private final LossyExchange exchange =
            new LossyExchange((buffer, offset, length) -> {}, new Random(Seeded.seed(1)));
    private long nowNs = 1_000_000;
    private final ExchangeConnection connection = new ExchangeConnection(
            exchange::listen, Duration.ofSeconds(10), NoOpIdleStrategy.INSTANCE, () -> nowNs, this);

    @BeforeEach
    void connect() {
        exchange.connect();
    }

    @Test
    void shouldSendItToTheNextLeaderBeforeASessionAsksAgain() {
        exchange.dropIngress(() -> connection.sendGenesis(GENESIS));
        ExchangeSession session = connection.openSession(SessionConfig.of("operator", "s"), new SessionListener() {});
        exchange.loseLeader();
        passAMinute();
        exchange.newLeader();
        passAMinute();

        assertEquals(List.of("taken"), answers);
        assertTrue(session.isEstablished());
    }

    @Test
    void shouldSendItOnTheNextConnection() {
        exchange.dropIngress(() -> connection.sendGenesis(GENESIS));
        exchange.disconnect();
        exchange.connect();
        passAMinute();

        assertEquals(List.of("taken"), answers);
    }

    @Test
    void shouldSayThatItExistsWhereOnlyTheAnswerWasLost() {
        connection.sendGenesis(GENESIS);
        exchange.loss(1);
        passAMinute();
        exchange.loss(0);
        exchange.newLeader();
        passAMinute();

        assertEquals(List.of("GENESIS_EXISTS"), answers);
    }

    @Test
    void shouldKeepTheRefusalOfItsOwnCopyFromTheListener() {
        connection.sendGenesis(GENESIS);
        exchange.newLeader();
        passAMinute();

        assertEquals(1, refusedCopies(), "both have arrived");
        assertEquals(List.of("taken"), answers);

        connection.sendGenesis(GENESIS);
        passAMinute();

        assertEquals(List.of("taken", "GENESIS_EXISTS"), answers);
    }

    @Test
    void shouldSendNoCopyOnceItIsAnswered() {
        connection.sendGenesis(GENESIS);
        passAMinute();
        exchange.newLeader();
        passAMinute();

        assertEquals(0, refusedCopies());
    }

    private long refusedCopies() {
        return exchange.engine().counts().rejects(RejectReason.GENESIS_EXISTS);
    }

    private void passAMinute() {
        for (int i = 0; i < 600; i++) {
            nowNs += TimeUnit.MILLISECONDS.toNanos(100);
            connection.poll();
        }
    }

    @Override
    public void onGenesisAck(GenesisAckDecoder ack) {
        answers.add("taken");
    }

    @Override
    public void onConnectionMessageReject(MessageRejectDecoder reject) {
        answers.add(reject.reason().name());
    }
}
