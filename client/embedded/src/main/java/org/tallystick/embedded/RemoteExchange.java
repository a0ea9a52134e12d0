package org.tallystick.embedded;

import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.TimeoutException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.ExchangeFullException;
import org.tallystick.client.access.GatewayEndpoint;
import org.tallystick.client.access.Takeovers;
import org.tallystick.client.transport.FeedAddress;
import org.tallystick.client.transport.OwnAddress;
import org.tallystick.node.ClientDriver;
import org.tallystick.node.Member;
import org.tallystick.node.Threading;
import org.tallystick.node.driver.HostNames;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterException;
import org.tallystick.node.local.NodeStatus;

/**
 * A cluster in other processes, reached over UDP. By default it has a media driver of its own, which sleeps when idle; close it
 * after its connections and readers. Through {@linkplain #at(String) binary gateways} it uses TLS, and has no driver.
 */
public final class RemoteExchange implements ExchangeEndpoint, AutoCloseable {
    private static final int EGRESS_STREAM_ID = 102;
    private static final int NO_MEMBER = -1;

    /** Lets a sleeping driver send the closes of its connections, which would else have to time out. */
    private static final long LINGER_NS = 20_000_000;

    private static final long LOOKUP_PAUSE_NS = 1_000_000;

    private final List<Member> members;
    private final List<String> feeds;
    private final BooleanSupplier hasHistory;

    /** The member on this host, if the others are elsewhere; else {@link #NO_MEMBER}. Readers use it even while it leads. */
    private final int nearest;

    private final ClientKey key;
    private final Duration timeout;
    private final Threading threading;
    private final int shard;
    private final Takeovers takeovers = new Takeovers();
    private final ClientDriver driver;
    private final String aeronFolder;
    private final String responses;
    /** Null where the nodes are reached directly. */
    private final GatewayEndpoint gateways;

    private final AtomicBoolean isClosed = new AtomicBoolean();

    private RemoteExchange(Builder from) {
        members = from.members;
        feeds = from.feeds;
        hasHistory = from.hasHistory;
        nearest = from.nearest;
        key = from.keyFile == null ? from.key : ClientKey.read(from.keyFile);
        timeout = from.timeout;
        threading = from.threading;
        shard = from.shard;
        if (from.gateways != null) {
            HostNames.shortenJvmCache();
            GatewayEndpoint sleeping =
                    from.gateways.withKey(key).timeout(timeout).shard(shard);
            gateways = threading.sleepsUntilWoken() ? sleeping : sleeping.idle(this::idleStrategy);
            responses = null;
            driver = null;
            aeronFolder = null;
            return;
        }
        gateways = null;
        responses = from.address == null ? responses(members, shard) : "aeron:udp?endpoint=" + from.address + ":0";
        driver = from.aeronFolder == null ? launchDriver(from) : null;
        aeronFolder = driver == null ? from.aeronFolder : driver.folder();
    }

    /**
     * {@return the way to a cluster of this machine, with the development key in its folder}
     *
     * @param folder of {@code tally cluster start}
     * @throws IllegalStateException where it has no cluster, or too few of its nodes run
     */
    public static Builder at(Path folder) {
        String start = "'tally cluster start --dir " + folder + "'";
        LocalCluster cluster;
        try {
            cluster = LocalCluster.open(folder);
        } catch (LocalClusterException e) {
            throw new IllegalStateException(
                    e.getMessage() + (e.getCause() == null ? "; start one with " + start : ""), e);
        }
        if (cluster.isSpread()) {
            return at(cluster);
        }
        long running =
                cluster.glance().nodes().stream().filter(NodeStatus::isRunning).count();
        int all = cluster.nodes().size();
        if (running <= all / 2) {
            String state =
                    running == 0 ? "is stopped" : "has no majority, with " + running + " of " + all + " nodes running";
            throw new IllegalStateException(folder + ": the cluster " + state + "; start it with " + start);
        }
        return at(cluster);
    }

    /**
     * {@return the way to a cluster of this machine, running or not, with the development key in its folder}
     *
     * @param cluster any
     */
    public static Builder at(LocalCluster cluster) {
        Builder builder = at(cluster.members());
        Path file = cluster.folder().resolve(LocalCluster.DEVELOPMENT_KEY);
        builder.keyFile = Files.isReadable(file) ? file : null;
        ShardFile.numberOf(cluster.folder()).ifPresent(builder::shard);
        builder.hasHistory = () -> cluster.isSpread() || cluster.feed().hasHistory();
        if (cluster.isSpread() && !cluster.nodesHere().isEmpty()) {
            builder.nearest = cluster.nodesHere().get(0).id();
            builder.feeds = rotated(builder.feeds, builder.nearest);
        }
        return builder;
    }

    /**
     * {@return the way to any cluster}
     *
     * @param members its nodes in the order of their ids, see {@link Member#parse}
     */
    public static Builder at(List<Member> members) {
        return new Builder(members);
    }

    /**
     * {@return the way through binary gateways, which needs no media driver}
     *
     * @param gateways such as {@code tls://a:9880,b:9880}, see {@link GatewayEndpoint#at}
     * @throws IllegalArgumentException for a text that is no such address
     */
    public static Builder at(String gateways) {
        Builder builder = new Builder(List.of());
        builder.gateways = GatewayEndpoint.at(gateways);
        return builder;
    }

    private static ClientDriver launchDriver(Builder from) {
        return from.isDriven && from.threading.sleepsUntilWoken()
                ? ClientDriver.launchDrivenQuietly()
                : ClientDriver.launch(from.threading);
    }

    /** A shard whose names are unknown must not keep a client from the others, so its connections look them up. */
    private static String responses(List<Member> members, int shard) {
        HostNames.shortenJvmCache();
        if (shard != ANY_SHARD && !members.stream().allMatch(member -> HostNames.isAddress(member.host()))) {
            return OwnAddress.ON_THE_ROUTE;
        }
        OwnAddress own = new OwnAddress(members.stream().map(Member::ingress).toList());
        try {
            while (own.poll() == null) {
                LockSupport.parkNanos(LOOKUP_PAUSE_NS);
            }
            return own.poll();
        } catch (AeronException e) {
            if (shard != ANY_SHARD) {
                return OwnAddress.ON_THE_ROUTE;
            }
            throw new IllegalStateException(OwnAddress.unknown(members), new IOException(e));
        }
    }

    @Override
    public ConnectionConfig connectionConfig(String principal) {
        if (gateways != null) {
            return gateways.connectionConfig(principal);
        }
        return ConnectionConfig.of(aeronFolder, Member.ingressEndpoints(members), principal)
                .responsesTo(responses)
                .egressStreamId(EGRESS_STREAM_ID)
                .timeout(timeout)
                .idle(idleStrategy())
                .key(key)
                .shard(shard);
    }

    @Override
    public int shard() {
        return shard;
    }

    @Override
    public Takeovers takeovers() {
        return takeovers;
    }

    @Override
    public ExchangeConnection connect(String principal, ConnectionListener listener) {
        try {
            return ExchangeEndpoint.super.connect(principal, listener);
        } catch (ExchangeFullException e) {
            throw new IllegalStateException(e.getMessage(), e);
        } catch (TimeoutException e) {
            if (gateways != null) {
                throw new IllegalStateException(
                        "no logon at " + gateways + " within " + timeout.toMillis() / 1000.0 + " s"
                                + e.getMessage().replaceFirst("^[^:]*", ""),
                        e);
            }
            throw new IllegalStateException(
                    "no leader of " + members + " answered within " + timeout.toMillis() / 1000.0
                            + " s: is the cluster running, and can it reach this machine?",
                    e);
        }
    }

    @Override
    public EventStreamConfig eventStreamConfig() {
        if (gateways != null) {
            return gateways.eventStreamConfig();
        }
        List<String> archives = rotated(members, Math.max(0, nearest)).stream()
                .map(member -> "aeron:udp?endpoint=" + member.archive())
                .toList();
        EventStreamConfig config = EventStreamConfig.of(aeronFolder, archives)
                .responsesTo(responses)
                .feeds(feeds)
                .prefersFollowers(nearest == NO_MEMBER)
                .key(key);
        return hasQuietDriver() ? config.idle(idleStrategy()) : config;
    }

    @Override
    public boolean hasHistory() {
        return hasHistory.getAsBoolean();
    }

    private static <T> List<T> rotated(List<T> all, int first) {
        List<T> copy = new ArrayList<>(all);
        Collections.rotate(copy, -first);
        return List.copyOf(copy);
    }

    private boolean hasQuietDriver() {
        return driver != null && threading.sleepsUntilWoken();
    }

    @Override
    public IdleStrategy idleStrategy() {
        if (gateways != null && threading.sleepsUntilWoken()) {
            return gateways.idleStrategy();
        }
        if (hasQuietDriver()) {
            return driver.idleStrategy();
        }
        return threading == Threading.LOCAL
                ? new BackoffIdleStrategy(100, 100, 1_000, 100_000)
                : threading.newIdleStrategy();
    }

    /** {@return the nodes, in the order of their ids; none through gateways} */
    public List<Member> members() {
        return members;
    }

    /** {@return the key of connections and readers, or null} */
    public ClientKey key() {
        return key;
    }

    /** {@return the folder of the media driver; null through gateways} */
    public String aeronFolder() {
        return aeronFolder;
    }

    @Override
    public void close() {
        if (driver != null && !isClosed.getAndSet(true)) {
            IdleStrategy idle = idleStrategy();
            long beganNs = System.nanoTime();
            while (System.nanoTime() - beganNs < LINGER_NS) {
                idle.idle();
            }
            driver.close();
        }
    }

    /** How a cluster is reached. */
    public static final class Builder {
        private final List<Member> members;
        private List<String> feeds;
        private BooleanSupplier hasHistory = () -> true;
        private int nearest = NO_MEMBER;
        private Path keyFile;
        private ClientKey key;
        private Duration timeout = Duration.ofSeconds(10);
        private Threading threading = Threading.AUTO;
        private String aeronFolder;
        private String address;
        private int shard = ANY_SHARD;
        private boolean isDriven;
        private GatewayEndpoint gateways;

        private Builder(List<Member> members) {
            this.members = List.copyOf(members);
            feeds = members.stream()
                    .filter(Member::hasFeedPort)
                    .map(Member::feed)
                    .toList();
        }

        /**
         * {@return this, with other feed processes}
         *
         * @param addresses {@code host:port} of each; by default, nine above each member's first port
         * @throws IllegalArgumentException for a text that is no such address
         */
        public Builder feeds(List<String> addresses) {
            addresses.forEach(FeedAddress::check);
            feeds = List.copyOf(addresses);
            hasHistory = () -> true;
            return this;
        }

        /**
         * {@return this, trusting only these certificates in place of the system's}
         *
         * @param pemFile of the gateways' issuers, or of the gateways themselves
         * @throws IllegalArgumentException where it has no certificate, or the address is not {@code tls://}
         */
        public Builder trust(Path pemFile) {
            gateways = gateways().trust(pemFile);
            return this;
        }

        /**
         * {@return this, refusing a gateway that leads to another cluster}
         *
         * @param id in the cluster's genesis; 0 for any
         * @throws IllegalArgumentException where the nodes are reached directly
         */
        public Builder clusterId(long id) {
            gateways = gateways().clusterId(id);
            return this;
        }

        private GatewayEndpoint gateways() {
            if (gateways == null) {
                throw new IllegalArgumentException("this setting is for binary gateways, such as tls://HOST:9880");
            }
            return gateways;
        }

        /**
         * {@return this, with another key}
         *
         * @param value null for names alone
         */
        public Builder key(ClientKey value) {
            key = value;
            keyFile = null;
            return this;
        }

        /**
         * {@return this, with another limit for connecting and for attaching a session}
         *
         * @param value 10 s by default
         */
        public Builder timeout(Duration value) {
            timeout = value;
            return this;
        }

        /**
         * {@return this, with another way to wait}
         *
         * @param value {@code AUTO}, the default, and {@code QUIET} sleep until a message comes, for 4 ms at most; {@code LOCAL} keeps a core busy
         */
        public Builder threading(Threading value) {
            threading = value;
            return this;
        }

        /**
         * Saves the thread of a quiet media driver, and a hand-over for each message. The driver then works only within the
         * {@linkplain RemoteExchange#idleStrategy idle strategies}, so a loop must call one after every poll, and never pause
         * for seconds. Other kinds of threading keep their thread.
         *
         * @return this
         */
        public Builder driven() {
            isDriven = true;
            return this;
        }

        /**
         * {@return this, with a media driver that runs already}
         *
         * @param folder     of the driver
         * @param ownAddress at which the nodes reach it; null for the one on the route to them
         */
        public Builder driver(String folder, String ownAddress) {
            aeronFolder = folder;
            address = ownAddress;
            return this;
        }

        /**
         * {@return this, with connections that refuse a cluster of another shard}
         *
         * @param number that the genesis has, or gets
         */
        public Builder shard(int number) {
            shard = number;
            return this;
        }

        /** {@return the endpoint; nothing is connected yet} */
        public RemoteExchange open() {
            return new RemoteExchange(this);
        }
    }
}
