package org.tallystick.gateway.binary;

import java.io.File;
import java.time.Clock;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.Takeovers;
import org.tallystick.client.transport.DriverClient;
import org.tallystick.client.transport.SiteCheck;

/** What the connections to one cluster share. */
final class Upstream implements AutoCloseable {
    /** A connection maps six term buffers, here and at the leader. */
    static final int TERM_LENGTH = 128 << 10;

    /** For the streams of the public feed. */
    private static final long SPARE_MEMORY = 24 << 20;

    /** A gateway that is not ready may get no logon that shows a change. */
    private static final long SITE_LIFETIME_NS = BinaryConfig.TIMEOUT.toNanos();

    final ExchangeEndpoint exchange;
    final Takeovers takeovers;
    final IdleStrategy idle;
    final DriverClient driver;
    final LogonQueue logons = new LogonQueue(Clock.systemUTC());
    final PublicFeed feed;
    private final File sharedMemory;
    private final int shards;
    private volatile SiteCheck lastSite = new SiteCheck(new Takeovers());
    private volatile long siteNs;

    int links;
    long messagesIn;
    long messagesOut;

    /** Whether the last logon found no leader, and when that was. */
    boolean isLeaderMissing;

    long missedNs;

    Upstream(ExchangeEndpoint exchange, IdleStrategy idle, int shards) {
        this.exchange = exchange;
        takeovers = exchange.takeovers();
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

    /** A member has stated its site. For any thread. */
    void onSite(SiteCheck checked) {
        siteNs = System.nanoTime();
        lastSite = checked;
    }

    /** Says that the site was lately found to be old or retired; otherwise null. */
    String siteObstacle() {
        return System.nanoTime() - siteNs < SITE_LIFETIME_NS ? lastSite.obstacle() : null;
    }

    /** The same, but null for a retired site, which may be read. */
    String siteRefusal() {
        return lastSite.refusal() == null ? null : siteObstacle();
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
