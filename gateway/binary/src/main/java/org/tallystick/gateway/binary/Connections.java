package org.tallystick.gateway.binary;

import io.netty.channel.socket.SocketChannel;
import java.time.Clock;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.slf4j.LoggerFactory;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.codecs.gateway.GatewayService;
import org.tallystick.codecs.gateway.GoodbyeReason;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.common.Buckets;
import org.tallystick.gateway.common.LoginLimits;
import org.tallystick.metrics.Metrics;

/** All connections of a gateway: which are admitted, and to which service. For the gateway's thread. */
final class Connections implements Connection.Owner {
    /** Connections before their logon, and after their Goodbye. */
    static final int MAX_PENDING = 1024;

    private static final int MAX_KNOWN_KEYS = 20_000;

    private final BinaryConfig config;
    private final List<Upstream> upstreams;
    private final List<Connection> all = new ArrayList<>();
    private final Seats<Connection> pending = new Seats<>(MAX_PENDING);
    private final Map<GatewayService, Seats<Connection>> seats = new EnumMap<>(GatewayService.class);
    private final ReaderTurns readers = new ReaderTurns();
    private final LoginLimits handshakes = new LoginLimits(Clock.systemUTC(), Integer.MAX_VALUE);
    private final LoginLimits signatures = new LoginLimits(Clock.systemUTC(), Integer.MAX_VALUE);

    /** Keys that have logged on. Each takes turns with all unknown keys together, which anybody can invent. */
    private final Set<VerifyingKey> knownKeys = new LinkedHashSet<>();

    private final long[] goodbyes = new long[GoodbyeReason.values().length];
    private final Buckets logLines = new Buckets(1, 20, Clock.systemUTC());

    Connections(BinaryConfig config, List<Upstream> upstreams) {
        this.config = config;
        this.upstreams = upstreams;
        EnumSet.complementOf(EnumSet.of(GatewayService.NULL_VAL))
                .forEach(service -> seats.put(service, new Seats<>(config.maxClients())));
    }

    void accept(SocketChannel channel) {
        Connection connection = new Connection(channel, this, config.timeout().toNanos());
        channel.pipeline().addLast(new TlsStart(connection, config.certificate(), handshakes), connection);
        all.add(connection);
        pend(connection, "new");
    }

    private void pend(Connection connection, Object group) {
        evict(pending.take(List.of(connection.origin, group), connection));
    }

    private void evict(Connection connection) {
        if (connection != null) {
            connection.goodbye(GoodbyeReason.NO_ROOM, "the gateway is full, and this address has the most connections");
            connection.abort();
        }
    }

    @Override
    public Service onHello(Connection connection, Hello hello) {
        Upstream upstream = upstreamOf(hello.shard());
        Goodbye fault = hello.fault();
        if (fault == null && upstream == null) {
            fault = Goodbye.rejected(
                    RejectReason.WRONG_SHARD,
                    "with --shard, or in Hello, name one of this gateway's shards: "
                            + upstreams.stream().map(Upstream::shard).toList());
        }
        // A logon finds out by itself.
        String oldSite = fault == null && hello.service() == GatewayService.PUBLIC_FEED ? upstream.siteRefusal() : null;
        fault = oldSite == null ? fault : new Goodbye(GoodbyeReason.UNAVAILABLE, oldSite);
        if (fault != null) {
            connection.goodbye(fault);
            return null;
        }
        if (hello.service() == GatewayService.PUBLIC_FEED) {
            return new FeedRelay(connection, upstream.feed, readers);
        }
        Object claim = knownKeys.contains(hello.key()) ? hello.key() : "unknown";
        pend(connection, claim);
        Proof proof = new Proof(connection, signatures, claim, upstream.takeovers);
        return hello.service() == GatewayService.ORDERS
                ? new OrderRelay(
                        connection,
                        upstream,
                        proof,
                        upstream.logons.add(List.of(connection.origin, claim, hello.key())))
                : new ViewRelay(connection, upstream.exchange, proof, readers);
    }

    private Upstream upstreamOf(int shard) {
        for (Upstream upstream : upstreams) {

            if (shard == ExchangeEndpoint.ANY_SHARD ? upstreams.size() == 1 : shard == upstream.shard()) {
                return upstream;
            }
        }
        return null;
    }

    @Override
    public boolean onLogon(Connection connection, String holder) {
        Hello hello = connection.hello();
        Seats<Connection> room = seats.get(hello.service());
        if (hello.service() == GatewayService.PUBLIC_FEED) {
            evict(room.take(List.of(holder), connection));
        } else if (room.tryTake(List.of(holder), connection)) {
            remember(hello.key());
        } else {
            connection.goodbye(GoodbyeReason.NO_ROOM, "the gateway has no room for another connection of yours");
            return false;
        }
        pending.free(connection);
        return true;
    }

    private void remember(VerifyingKey key) {
        knownKeys.remove(key);
        knownKeys.add(key);
        if (knownKeys.size() > MAX_KNOWN_KEYS) {
            knownKeys.remove(knownKeys.iterator().next());
        }
    }

    @Override
    public void onGoodbye(Connection connection, Goodbye why) {
        GoodbyeReason reason = why.reason();
        goodbyes[reason.ordinal()]++;
        if (reason != GoodbyeReason.FINISHED && reason != GoodbyeReason.SHUTDOWN && logLines.take(reason.name())) {
            VerifyingKey key =
                    connection.hello() == null ? null : connection.hello().key();
            config.log()
                    .accept("closed " + connection.origin + (key == null ? "" : ", key " + key.fingerprint()) + ": "
                            + why.text() + " (" + reason + ")");
        }
        if (free(connection)) {
            pend(connection, "leaving");
        }
    }

    private boolean free(Connection connection) {
        return pending.free(connection) || seats.values().stream().anyMatch(room -> room.free(connection));
    }

    int poll(long nowNs) {
        int work = 0;
        for (int i = all.size() - 1; i >= 0; i--) {
            Connection connection = all.get(i);
            try {
                work += connection.poll(nowNs);
            } catch (RuntimeException e) {
                LoggerFactory.getLogger(Connections.class).warn("cannot serve {}", connection.origin, e);
                connection.goodbye(GoodbyeReason.UNAVAILABLE, "the gateway cannot serve this connection");
            }
            if (connection.isLeaving() && connection.reap()) {
                free(connection);
                all.set(i, all.get(all.size() - 1));
                all.remove(all.size() - 1);
            }
        }
        return work + readers.poll(nowNs);
    }

    void checkTimers(long nowNs) {
        all.forEach(connection -> connection.checkTimers(nowNs));
    }

    /** Returns whether all clients have left. */
    boolean shutDown() {
        all.forEach(connection -> connection.goodbye(GoodbyeReason.SHUTDOWN, "the gateway is stopping"));
        return all.isEmpty();
    }

    void abortAll() {
        all.forEach(Connection::abort);
    }

    /** For any thread: it reads only counters. */
    void addTo(Metrics metrics) {
        seats.forEach((service, room) ->
                metrics.add("clients", "Connections that have logged on.", room.count(), "service", label(service)));
        metrics.add("clients_max", "The limit of each service.", config.maxClients())
                .add("pending_connections", "Connections before their logon, or after their Goodbye.", pending.count())
                .addEach(
                        "goodbyes_total",
                        "Connections that the gateway has ended.",
                        EnumSet.complementOf(EnumSet.of(GoodbyeReason.NULL_VAL)),
                        reason -> goodbyes[reason.ordinal()],
                        reason -> List.of("reason", label(reason)));
    }

    private static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
