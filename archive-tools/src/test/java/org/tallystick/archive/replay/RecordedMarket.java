package org.tallystick.archive.replay;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.entry.GenesisAckDecoder;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedConfig.Threading;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;
import org.tallystick.testing.Polling;

/**
 * An exchange of one node with the participants ALPHA, the operator, and BETA, each with an account and a session, and one
 * instrument that trades. What it records stays in its folder.
 */
public final class RecordedMarket implements ConnectionListener, AutoCloseable {
    public static final int INSTRUMENT = 1;
    public static final int ALPHA = 1;
    public static final int BETA = 2;
    private static final int TRADER = 1;
    private static final int ROUND = 25;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final EmbeddedExchange exchange;
    private final IdleStrategy idle;
    private final ExchangeConnection alphas;
    private ExchangeConnection betas;
    private final Hashes hashes = new Hashes();
    public final ExchangeSession alpha;
    public ExchangeSession beta;
    private long engineTimeNs = 1_700_000_000_000_000_000L;
    private ExchangeSession last;
    private boolean hasGenesis;

    /** Starts an exchange on a folder without a past. */
    public RecordedMarket(Path folder, ClockMode clock) {
        exchange = EmbeddedExchange.launch(EmbeddedConfig.defaults()
                .folder(folder)
                .durability(Durability.MEMORY)
                .threading(Threading.CALLER));
        idle = exchange.idleStrategy();
        alphas = exchange.connect("ALPHA", this);
        until(() -> alphas.sendGenesis(GenesisParameters.of(711, clock, "ALPHA")) > 0);
        until(() -> hasGenesis);
        alpha = attach(alphas, "ALPHA", "orders", hashes);
        send(alpha, () -> alpha.defineParticipant(BETA, "BETA", TRADER));
        send(alpha, () -> alpha.defineAccount(ALPHA, ALPHA, "house"));
        send(alpha, () -> alpha.defineAccount(BETA, BETA, ""));
        send(
                alpha,
                () -> alpha.defineInstrument(
                        INSTRUMENT, "ABC", "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 1_000_000_000L));
        send(alpha, () -> alpha.tradingPhase(INSTRUMENT, TradingPhase.CONTINUOUS));
        answered();
        betas = exchange.connect("BETA", this);
        beta = attach(betas, "BETA", "desk", new SessionListener() {});
    }

    /** A limit order of the participant, good till it is cancelled. */
    public void limit(int participant, long clOrdId, Side side, long price, long quantity) {
        ExchangeSession session = session(participant);
        send(
                session,
                () -> session.newOrder(
                        participant, clOrdId, INSTRUMENT, side, OrdType.LIMIT, TimeInForce.GTC, price, quantity, 0));
    }

    public void cancel(int participant, long clOrdId) {
        ExchangeSession session = session(participant);
        send(session, () -> session.cancel(participant, clOrdId, ExchangeSession.ABSENT, INSTRUMENT));
    }

    /** Cancels an order that only its id names, which is the number of orders so far. */
    public void cancelById(int participant, long orderId) {
        ExchangeSession session = session(participant);
        send(session, () -> session.cancel(participant, ExchangeSession.ABSENT, orderId, INSTRUMENT));
    }

    /** Both sides, trades, cancels and refusals, numbered from here on. */
    public RecordedMarket trade(long firstClOrdId, int count) {
        long end = firstClOrdId + count;
        for (long from = firstClOrdId; from < end; from += ROUND) {
            round(from, Math.min(end, from + ROUND));
        }
        answered();
        return this;
    }

    /** What one session sends at a stretch, since what changes sessions waits for answers. */
    private void round(long from, long to) {
        for (long id = from; id < to; id++) {
            limit(ALPHA, id, Side.BUY, 900 + id % 50, 10);
        }
        for (long id = from; id < to; id++) {
            limit(BETA, id, Side.SELL, 1_000 + id % 50, 10);
            if (id % 5 == 0) {
                limit(BETA, id + 1_000_000, Side.SELL, 900 + id % 50, 7);
            }
            if (id % 7 == 0) {
                limit(BETA, id, Side.BUY, 1_000, 0);
            }
        }
        for (long id = from; id < to; id++) {
            if (id % 3 == 0) {
                cancel(ALPHA, id);
            }
        }
    }

    public RecordedMarket snapshot() {
        assertTrue(exchange.takeSnapshot(TIMEOUT), "a snapshot was taken");
        return this;
    }

    /** Asks for the hashes, and waits until all that was sent is answered. */
    public RecordedMarket hash() {
        long before = hashes.count;
        send(alpha, alpha::hash);
        until(() -> hashes.count > before);
        return this;
    }

    public long marketHash() {
        return hashes.marketHash;
    }

    public EmbeddedExchange exchange() {
        return exchange;
    }

    public void answered() {
        until(() -> alpha.unacknowledged() == 0 && (beta == null || beta.unacknowledged() == 0));
    }

    @Override
    public void onGenesisAck(GenesisAckDecoder ack) {
        hasGenesis = true;
    }

    @Override
    public void close() {
        alphas.close();
        betas.close();
        exchange.close();
    }

    private ExchangeSession session(int participant) {
        return participant == ALPHA ? alpha : beta;
    }

    private ExchangeSession attach(
            ExchangeConnection connection, String participant, String name, SessionListener listener) {
        ExchangeSession session = connection.openSession(SessionConfig.of(participant, name), listener);
        assertTrue(connection.awaitEstablished(session), "established");
        return session;
    }

    /** In this order, also where the one before was another session's, on another connection. */
    private void send(ExchangeSession session, LongSupplier message) {
        if (session != last) {
            answered();
            last = session;
        }
        session.transactTimeNs(engineTimeNs += 1_000_000);
        until(() -> message.getAsLong() > 0);
    }

    private void until(BooleanSupplier condition) {
        Polling.await(condition, () -> idle.idle(alphas.poll() + (betas == null ? 0 : betas.poll())));
    }

    private static final class Hashes implements SessionListener {
        private long count;
        private long marketHash;

        @Override
        public void onHashReport(HashReportDecoder report) {
            count++;
            marketHash = report.marketHash();
        }
    }
}
