package org.tallystick.gateway.binary;

import java.time.Clock;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.transport.DriverClient;

/** What the connections to one cluster share. */
final class Upstream implements AutoCloseable {
    final ExchangeEndpoint exchange;
    final IdleStrategy idle;
    final DriverClient driver;
    final LogonQueue logons = new LogonQueue(Clock.systemUTC());
    final PublicFeed feed;
    long messagesIn;
    long messagesOut;

    /** Whether the last logon found no leader, and when that was. */
    boolean isLeaderMissing;

    long missedNs;

    Upstream(ExchangeEndpoint exchange, IdleStrategy idle, int shards) {
        this.exchange = exchange;
        this.idle = idle;
        driver = new DriverClient(exchange.connectionConfig("").aeronFolder(), "tallystick-binary", idle);
        feed = new PublicFeed(exchange, driver.share(), shards);
    }

    int poll(long nowNs) {
        if (driver.hasDied(nowNs)) {
            driver.close();
        }
        return logons.poll() + feed.poll(nowNs);
    }

    @Override
    public void close() {
        driver.close();
    }
}
