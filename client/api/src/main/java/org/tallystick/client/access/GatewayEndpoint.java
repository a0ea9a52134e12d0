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
 * An exchange behind binary gateways, reached over TLS. It needs no media driver, and holds nothing that has to be closed.
 * Connections and feeds try the gateways in the given order, and move to the next when one fails. Its settings are immutable.
 *
 * <pre>{@code
 * ExchangeEndpoint exchange = GatewayEndpoint.at("tls://a:9880,b:9880").trust(caFile).withKey(ClientKey.read(keyFile));
 * }</pre>
 *
 * <p>Gateways serve orders, the public feed and a participant's view. They do not serve the event stream.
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
     * {@return the exchange behind some gateways; nothing is connected yet}
     *
     * @param gateways such as {@code tls://a:9880,b,[::1]:9881}, where the default port is 9880; {@code tcp://} for no encryption
     * @throws IllegalArgumentException for any other text
     */
    public static GatewayEndpoint at(String gateways) {
        return new GatewayEndpoint(
                GatewayAddress.parse(gateways), null, Duration.ofSeconds(10), SocketIdle::new, new Takeovers());
    }

    /**
     * {@return the same, trusting only these certificates in place of the system's}
     *
     * @param pemFile of the gateways' issuers, or of the gateways themselves; each new connection or feed reads it
     * @throws IllegalArgumentException where it has no certificate, or the address is {@code tcp://}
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
     * {@return the same, refusing a gateway that leads to another cluster}
     *
     * @param id in the cluster's genesis; 0 for any
     */
    public GatewayEndpoint clusterId(long id) {
        return with(address.trust(), id, address.shard());
    }

    /**
     * {@return one shard behind the same gateways}
     *
     * @param number of the shard, or {@link #ANY_SHARD} for gateways of one cluster
     */
    public GatewayEndpoint shard(int number) {
        return with(address.trust(), address.clusterId(), number);
    }

    private GatewayEndpoint with(Path trust, long clusterId, int shard) {
        return new GatewayEndpoint(address.with(trust, clusterId, shard), key, timeout, idle, takeovers);
    }

    /**
     * {@return the same, with another limit for connecting and for attaching a session}
     *
     * @param limit 10 s by default
     */
    public GatewayEndpoint timeout(Duration limit) {
        return new GatewayEndpoint(address, key, limit, idle, takeovers);
    }

    /**
     * {@return the same, with another way to wait}
     *
     * @param strategies gives one for each thread; the default sleeps until a socket has bytes, for 4 ms at most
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
        return new ConnectionConfig("", address.channel(), null, "", 0, principal, timeout, idleStrategy())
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
