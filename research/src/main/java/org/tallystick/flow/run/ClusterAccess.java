package org.tallystick.flow.run;

import java.time.Duration;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;

/** A cluster of nodes in processes of their own, reached over UDP. */
public final class ClusterAccess extends ExchangeAccess {
    /** Of the first connection: an election may be under way. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final RemoteExchange exchange;

    /** Prepares to reach a cluster with its development key. */
    public ClusterAccess(LocalCluster cluster) {
        this(RemoteExchange.at(cluster), cluster.durability());
    }

    public ClusterAccess(RemoteExchange.Builder way, Durability durability) {
        this(way.timeout(TIMEOUT).open(), durability);
    }

    private ClusterAccess(RemoteExchange exchange, Durability durability) {
        super("cluster", durability, Duration.ofMinutes(2), exchange, exchange::close);
        this.exchange = exchange;
    }

    /** The same as {@link #ClusterAccess(LocalCluster)}. */
    public static ClusterAccess quiet(LocalCluster cluster) {
        return new ClusterAccess(cluster);
    }

    /** Folder of the shared memory that connections and readers use here. */
    public String aeronFolder() {
        return exchange.aeronFolder();
    }

    @Override
    public ExchangeConnection connect(String principal, ConnectionListener listener) {
        return ExchangeConnection.connect(exchange.connectionConfig(principal), listener);
    }
}
