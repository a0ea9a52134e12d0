package org.tallystick.gateway.feed;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.client.internal.NodeEvents;
import org.tallystick.client.internal.WholeRecord;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.transport.FeedAddress;
import org.tallystick.codecs.keys.VerifyingKey;

/**
 * How a feed process is run.
 *
 * @param exchange      the exchange, with a key that has the role {@code view}
 * @param folder        of its snapshots and its history; one process at a time
 * @param address       {@code host:port} at which readers reach it, over TCP and for the public feed
 * @param channel       Aeron channel of the public feed
 * @param isOpen        whether anybody may have the whole market, as at nodes that require no keys
 * @param bootstrapKeys public keys that see everything until they are registered or revoked
 * @param keep          how long it keeps past reports; null means forever
 * @param isFromPeer    whether a new folder starts from another feed process's snapshot, and so lacks the history
 *                      before that
 * @param log           takes what an operator should know
 * @param backup has the events that the nodes have purged; null for none
 */
public record FeedConfig(
        ExchangeEndpoint exchange,
        Path folder,
        String address,
        String channel,
        boolean isOpen,
        Set<VerifyingKey> bootstrapKeys,
        Duration keep,
        boolean isFromPeer,
        Consumer<String> log,
        EventRecord backup) {

    public FeedConfig {
        FeedAddress.check(address);
        if (keep != null && (keep.isNegative() || keep.isZero())) {
            throw new IllegalArgumentException("the history retention must be positive");
        }
        if (isOpen && !FeedAddress.isLoopback(address)) {
            throw new IllegalArgumentException(address + " is not loopback, so readers need keys");
        }
        // Without a channel, the public feed goes to all who subscribe at the address.
        channel = channel == null
                ? "aeron:udp?control=" + address + "|control-mode=dynamic|fc=max|term-length=4m"
                : channel;
        bootstrapKeys = Set.copyOf(bootstrapKeys);
    }

    /** Gives an unconnected feed events from backup and nodes, until it has caught up to at least an event, or has enough. */
    void read(MarketFeed feed, long leastSeq, BooleanSupplier hasEnough) {
        IdleStrategy idle = exchange.idleStrategy();
        try (EventRecord.Cursor events =
                new WholeRecord(new NodeEvents(exchange), backup, log).read(feed.checkpoint(), feed.input())) {
            while (!(events.isCaughtUp() && feed.seq() >= leastSeq) && !hasEnough.getAsBoolean()) {
                idle.idle(events.poll());
            }
        }
    }

    public static Builder of(ExchangeEndpoint exchange, Path folder, String address) {
        return new Builder(exchange, folder, address);
    }

    /** Has the defaults. */
    public static final class Builder {
        private final ExchangeEndpoint exchange;
        private final Path folder;
        private final String address;
        private final Set<VerifyingKey> bootstrapKeys = new HashSet<>();
        private String channel;
        private boolean isOpen;
        private Duration keep;
        private boolean isFromPeer = true;
        private Consumer<String> log = System.err::println;
        private EventRecord backup;

        private Builder(ExchangeEndpoint exchange, Path folder, String address) {
            this.exchange = exchange;
            this.folder = folder;
            this.address = address;
        }

        public Builder channel(String value) {
            channel = value;
            return this;
        }

        public Builder open(boolean value) {
            isOpen = value;
            return this;
        }

        public Builder trust(VerifyingKey bootstrapKey) {
            bootstrapKeys.add(bootstrapKey);
            return this;
        }

        public Builder keep(Duration value) {
            keep = value;
            return this;
        }

        public Builder fromPeer(boolean value) {
            isFromPeer = value;
            return this;
        }

        public Builder log(Consumer<String> value) {
            log = value;
            return this;
        }

        public Builder backup(EventRecord value) {
            backup = value;
            return this;
        }

        public FeedConfig build() {
            return new FeedConfig(
                    exchange, folder, address, channel, isOpen, bootstrapKeys, keep, isFromPeer, log, backup);
        }
    }
}
