package org.tallystick.client.access;

import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.market.PublicFeedConfig;
import org.tallystick.client.transport.GatewayAddress;

/**
 * One of the independent clusters of a sharded exchange.
 *
 * @param number   the shard number in the cluster's genesis, 0 to 4,095
 * @param exchange the shard's endpoint, whose connections reject a cluster with another number, and put this number
 *                 into any genesis sent
 */
@SuppressWarnings("PMD.DanglingJavadoc") // PMD does not see that a compact constructor has Javadoc.
public record Shard(int number, ExchangeEndpoint exchange) {
    /**
     * Creates a shard, and binds the endpoint to the shard number.
     *
     * @param number   the shard number in the cluster's genesis, 0 to 4,095
     * @param exchange any endpoint of the cluster, with or without a shard number
     */
    public Shard {
        exchange = exchange.shard() == number ? exchange : new Numbered(exchange, number);
    }

    @Override
    public String toString() {
        return "shard " + number;
    }

    private record Numbered(ExchangeEndpoint any, int shard) implements ExchangeEndpoint {
        @Override
        public ConnectionConfig connectionConfig(String principal) {
            return any.connectionConfig(principal).shard(shard);
        }

        @Override
        public EventStreamConfig eventStreamConfig() {
            EventStreamConfig config = any.eventStreamConfig();
            return config.archives(GatewayAddress.withShard(config.archives(), shard));
        }

        @Override
        public PublicFeedConfig publicFeedConfig() {
            PublicFeedConfig config = any.publicFeedConfig();
            return new PublicFeedConfig(
                    config.aeronFolder(), GatewayAddress.withShard(config.channels(), shard), config.idle());
        }

        @Override
        public boolean hasHistory() {
            return any.hasHistory();
        }

        @Override
        public IdleStrategy idleStrategy() {
            return any.idleStrategy();
        }

        @Override
        public Takeovers takeovers() {
            return any.takeovers();
        }
    }
}
