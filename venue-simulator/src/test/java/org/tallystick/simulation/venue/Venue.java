package org.tallystick.simulation.venue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.SimulatedConnections;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.codecs.keys.KeyPrincipal;

/** What the parts of one run share: shards, clock, network and counts. */
public final class Venue {
    /** Participant 1, who is never closed. */
    public static final String OPERATOR = "OPERATOR";

    /** Traders 2 to 4, with the accounts 2 to 4 on both shards, who are never closed. */
    public static final List<String> REGULARS = List.of("ANN", "BOB", "CAT");

    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final long seed;
    private final Set<Fix> switchedOff;
    private final Dice tokens;
    private final SimulatedClock clock = new SimulatedClock();
    private final Counts counts = new Counts();
    private final Network network = new Network(counts);
    private final List<Shard> shards;

    public Venue(long seed, Set<Fix> switchedOff) {
        this.seed = seed;
        this.switchedOff = switchedOff;
        tokens = new Dice(seed);
        boolean hasBacklog = !switchedOff.contains(Fix.REPORT_BACKLOG);
        shards = List.of(new Shard(0, clock, hasBacklog), new Shard(1, clock, hasBacklog));
    }

    public long seed() {
        return seed;
    }

    public boolean has(Fix fix) {
        return !switchedOff.contains(fix);
    }

    public List<Shard> shards() {
        return shards;
    }

    public Shard other(Shard shard) {
        return shards.get(1 - shard.number());
    }

    public SimulatedClock clock() {
        return clock;
    }

    public Counts counts() {
        return counts;
    }

    public Network network() {
        return network;
    }

    /** Lets time pass. Of the timer's firings in it, only the last is played. */
    public void pass(Duration time) {
        clock.advance(time.toNanos());
        shards.forEach(Shard::fireTimer);
    }

    /** For real clients. Their messages move while they poll, and time passes while they idle. */
    public ExchangeEndpoint endpoint(Shard shard) {
        return endpoint(shard, 0);
    }

    /** The same for a client whose clock is so far ahead. */
    public ExchangeEndpoint endpoint(Shard shard, long clockErrorNs) {
        return new Endpoint(shard, clockErrorNs);
    }

    /** Both shards, as a client's shard file names them. */
    public List<org.tallystick.client.access.Shard> shardFile() {
        return shards.stream()
                .map(each -> new org.tallystick.client.access.Shard(each.number(), endpoint(each)))
                .toList();
    }

    private final class Endpoint implements ExchangeEndpoint, IdleStrategy {
        private final Shard shard;
        private final long clockErrorNs;

        Endpoint(Shard shard, long clockErrorNs) {
            this.clockErrorNs = clockErrorNs;
            this.shard = shard;
        }

        @Override
        public ExchangeConnection open(String principal, ConnectionListener listener) {
            KeyPrincipal key = KeyPrincipal.decode(
                    new UnsafeBuffer(principal.getBytes(StandardCharsets.US_ASCII)), 0, principal.length());
            // Each reading differs, so it becomes the id of the attachment, from which a key's token follows.
            EpochNanoClock wallClock = () -> {
                clock.advance(1);
                return clock.nanoTime() + clockErrorNs;
            };
            LongSupplier token = () -> key == null
                    ? tokens.nextLong()
                    : KeyPrincipal.attachmentToken(key.token(), clock.nanoTime() + clockErrorNs);
            return SimulatedConnections.open(
                    events -> network.link(shard, principal, events), this, clock, wallClock, token, listener);
        }

        @Override
        public ExchangeConnection connect(String principal, ConnectionListener listener) {
            ExchangeConnection connection = open(principal, listener);
            connection.poll();
            return connection;
        }

        @Override
        public int shard() {
            return shard.number();
        }

        @Override
        public ConnectionConfig connectionConfig(String principal) {
            return ConnectionConfig.of("unused", "0=unused:1", principal);
        }

        @Override
        public EventStreamConfig eventStreamConfig() {
            throw new UnsupportedOperationException("readers listen to the shard");
        }

        @Override
        public IdleStrategy idleStrategy() {
            return this;
        }

        @Override
        public void idle(int work) {
            clock.advance(work > 0 ? 0 : IDLE_NS);
        }

        @Override
        public void idle() {
            idle(0);
        }

        @Override
        public void reset() {
            // It has no back-off.
        }
    }
}
