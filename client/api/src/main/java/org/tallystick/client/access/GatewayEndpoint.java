package org.tallystick.client.access;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.transport.GatewayAddress;
import org.tallystick.client.transport.SocketIdle;
import org.tallystick.client.transport.TlsClient;

/**
 * The endpoint of an exchange behind binary gateways, reached over TLS. The endpoint needs no Aeron media driver, and
 * holds nothing that has to be closed. Connections and market data feeds try the gateways in the given order, and move
 * to the next when one fails. The settings are immutable: each method that changes one returns a copy.
 *
 * <pre>{@code
 * ExchangeEndpoint exchange = GatewayEndpoint.at("tls://a:9880,b:9880").trust(caFile).withKey(ClientKey.read(keyFile));
 * }</pre>
 *
 * <p>Gateways serve order entry, the public feed and a participant's private view, but not the event stream.
 */
public final class GatewayEndpoint implements ExchangeEndpoint {
    private final GatewayAddress address;
    private final ClientKey key;
    private final Duration timeout;
    private final Takeovers takeovers;
    private final Supplier<IdleStrategy> idle;

    private GatewayEndpoint(
            GatewayAddress address, ClientKey key, Duration timeout, Supplier<IdleStrategy> idle, Takeovers takeovers) {
        this.takeovers = takeovers;
        this.address = address;
        this.key = key;
        this.timeout = timeout;
        this.idle = idle;
    }

    /**
     * {@return an endpoint for the given gateways} Does not connect yet.
     *
     * @param gateways the addresses in order of preference, such as {@code tls://a:9880,b,[::1]:9881}. The default port
     *                 is 9880, and {@code tcp://} means no encryption
     * @throws IllegalArgumentException if the text is not such a list
     */
    public static GatewayEndpoint at(String gateways) {
        return new GatewayEndpoint(
                GatewayAddress.parse(gateways), null, Duration.ofSeconds(10), SocketIdle::new, new Takeovers());
    }

    /**
     * {@return a copy that trusts only the certificates in a file, in place of Java's trust store}
     *
     * @param pemFile the PEM certificates of the gateways or of the issuers; read again for each new connection or feed
     * @throws IllegalArgumentException if the file is unreadable or has no certificate, or the address is
     *     {@code tcp://}
     */
    public GatewayEndpoint trust(Path pemFile) {
        if (!address.isTls()) {
            throw new IllegalArgumentException(
                    address + " is not encrypted, and has no certificate to check; use tls://");
        }
        TlsClient.trust(pemFile);
        return with(pemFile, address.clusterId(), address.shard());
    }

    /**
     * {@return a copy that refuses a gateway of any other cluster}
     *
     * @param id the cluster id in the genesis; 0, the default, accepts any cluster
     */
    public GatewayEndpoint clusterId(long id) {
        return with(address.trust(), id, address.shard());
    }

    /**
     * {@return a copy that connects to one shard behind the gateways}
     *
     * @param number the shard number, or {@link #ANY_SHARD} for gateways that serve a single cluster
     */
    public GatewayEndpoint shard(int number) {
        return with(address.trust(), address.clusterId(), number);
    }

    private GatewayEndpoint with(Path trust, long clusterId, int shard) {
        return new GatewayEndpoint(address.with(trust, clusterId, shard), key, timeout, idle, takeovers);
    }

    /**
     * {@return a copy with another time limit for connecting and for attaching a session}
     *
     * @param limit 10 s by default
     */
    public GatewayEndpoint timeout(Duration limit) {
        return new GatewayEndpoint(address, key, limit, idle, takeovers);
    }

    /**
     * {@return a copy with another idle strategy for threads that wait}
     *
     * @param strategies creates one for each thread; the default sleeps until a socket is readable, for 4 ms at most
     */
    public GatewayEndpoint idle(Supplier<IdleStrategy> strategies) {
        return new GatewayEndpoint(address, key, timeout, strategies, takeovers);
    }

    @Override
    public GatewayEndpoint withKey(ClientKey newKey) {
        return new GatewayEndpoint(address, newKey, timeout, idle, takeovers);
    }

    @Override
    public ConnectionConfig connectionConfig(String principal) {
        return ConnectionConfig.of("", null, principal)
                .ingressChannel(address.channel())
                .responsesTo("")
                .egressStreamId(0)
                .timeout(timeout)
                .idle(idleStrategy())
                .key(key)
                .shard(shard());
    }

    @Override
    public EventStreamConfig eventStreamConfig() {
        return EventStreamConfig.of("", List.of(address.channel()))
                .feeds(address.hosts())
                .key(key)
                .idle(idleStrategy());
    }

    @Override
    public int shard() {
        return address.shard();
    }

    @Override
    public Takeovers takeovers() {
        return takeovers;
    }

    @Override
    public IdleStrategy idleStrategy() {
        return idle.get();
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
