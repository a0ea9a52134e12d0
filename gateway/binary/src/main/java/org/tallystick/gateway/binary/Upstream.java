package org.tallystick.gateway.binary;

import java.io.File;
import java.time.Clock;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.transport.DriverClient;

/** What the connections to one cluster share. */
final class Upstream implements AutoCloseable {
    /** A connection maps six term buffers, here and at the leader. */
    static final int TERM_LENGTH = 128 << 10;

    /** For the streams of the public feed. */
    private static final long SPARE_MEMORY = 24 << 20;

    final ExchangeEndpoint exchange;
    final IdleStrategy idle;
    final DriverClient driver;
    final LogonQueue logons = new LogonQueue(Clock.systemUTC());
    final PublicFeed feed;
    private final File sharedMemory;
    private final int shards;
    int links;
    long messagesIn;
    long messagesOut;

    /** Whether the last logon found no leader, and when that was. */
    boolean isLeaderMissing;

    long missedNs;

    Upstream(ExchangeEndpoint exchange, IdleStrategy idle, int shards) {
        this.exchange = exchange;
        this.idle = idle;
        this.shards = shards;
        sharedMemory = new File(exchange.connectionConfig("").aeronFolder());
        driver = new DriverClient(sharedMemory.getPath(), "tallystick-binary", idle);
        feed = new PublicFeed(exchange, driver.share(), shards);
    }

    /** Aeron's files are sparse, and a write to a full file system would end the process. */
    boolean hasMemoryForLink() {
        return sharedMemory.getUsableSpace() / shards >= SPARE_MEMORY + (links + 1L) * 6 * TERM_LENGTH;
    }

    /** A cluster that the gateway was given without a number is shard 0. */
    int shard() {
        return Math.max(0, exchange.shard());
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
