package org.tallystick.client;

import java.time.Duration;
import java.util.Random;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.Dialog;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.TradingPhase;

/** A {@link LossyExchange} as an endpoint for one trader at a time, with the instrument ABC and the accounts a and b. */
final class LossyVenue implements ExchangeEndpoint, IdleStrategy {
    final MarketFeed feed = new MarketFeed();
    final LossyExchange exchange;

    /** Another session on the trader's connection. */
    ExchangeSession other;

    private long nowNs = 1_000_000;

    LossyVenue(Random random, long ringBytes, int rulesVersion) {
        exchange = new LossyExchange(new FrameReader(feed.input())::onFrame, random);
        ExchangeConnection connection = open("operator", new ConnectionListener() {});
        connection.sendGenesis(new GenesisParameters(
                1,
                0,
                rulesVersion,
                ClockMode.LOG,
                Dialog.ABSENT,
                "operator",
                100_000,
                1_000,
                1_000,
                1_000,
                ringBytes,
                1 << 24,
                10,
                10,
                10,
                10,
                1_000));
        connection.awaitEstablished(other);
        other.defineAccount(1, 1, "a");
        other.defineAccount(2, 1, "b");
        other.defineInstrument(1, "ABC", "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 1_000_000);
        other.tradingPhase(1, TradingPhase.CONTINUOUS);
        while (other.unacknowledged() > 0) {
            idle(connection.poll());
        }
    }

    @Override
    public ExchangeConnection open(String principal, ConnectionListener listener) {
        ExchangeConnection connection =
                new ExchangeConnection(exchange::listen, Duration.ofSeconds(10), this, () -> nowNs, listener);
        exchange.connect();
        other = connection.openSession(SessionConfig.of(principal, "other"), new SessionListener() {});
        other.defaultAccount(2);
        return connection;
    }

    @Override
    public ConnectionConfig connectionConfig(String principal) {
        throw new UnsupportedOperationException();
    }

    @Override
    public EventStreamConfig eventStreamConfig() {
        throw new UnsupportedOperationException();
    }

    @Override
    public int shard() {
        return 0;
    }

    @Override
    public IdleStrategy idleStrategy() {
        return this;
    }

    @Override
    public void idle(int work) {
        idle();
    }

    @Override
    public void idle() {
        nowNs += 10_000_000;
    }

    @Override
    public void reset() {}

    void skip(Duration time) {
        nowNs += time.toNanos();
    }
}
