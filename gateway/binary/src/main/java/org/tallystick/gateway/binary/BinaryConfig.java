package org.tallystick.gateway.binary;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.gateway.common.ServerCertificate;

/**
 * How a binary gateway is run.
 *
 * @param exchanges one cluster, or each shard; their keys are not used
 * @param address where it listens; port 0 for any free one
 * @param certificate null for plain TCP
 * @param maxClients the limit of each service
 * @param timeout for a logon, for a silent client, and for a connection that makes no progress
 * @param log takes what an operator should know
 */
public record BinaryConfig(
        List<? extends ExchangeEndpoint> exchanges,
        InetSocketAddress address,
        ServerCertificate certificate,
        int maxClients,
        Duration timeout,
        Consumer<String> log) {
    public static final int PORT = 9880;
    public static final int MAX_CLIENTS = 1000;
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    public BinaryConfig {
        exchanges = List.copyOf(exchanges);
    }

    /** On loopback, with the default limits. */
    public static BinaryConfig of(
            ExchangeEndpoint exchange, int port, ServerCertificate certificate, Consumer<String> log) {
        return new BinaryConfig(
                List.of(exchange),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                certificate,
                MAX_CLIENTS,
                TIMEOUT,
                log);
    }
}
