package org.tallystick.client;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.access.ClientKey;
import org.tallystick.codecs.MessageLimits;

/**
 * How to reach an exchange.
 *
 * @param aeronFolder      folder of the media driver that the connection uses; the driver may be restarted
 * @param ingressChannel   Aeron channel to the exchange: {@code aeron:ipc}, or {@code aeron:udp} with endpoints
 * @param ingressEndpoints members and their addresses, {@code 0=host:port,1=host:port}; null over shared memory
 * @param egressChannel    Aeron channel of the answers, {@code aeron:udp?endpoint=localhost:0} for any free port
 * @param egressStreamId   Aeron stream of the answers; over shared memory unique among the connections of a driver
 * @param principal        name of the participant, printable ASCII of at most 24 characters; may be empty
 * @param timeout          of connecting the first time, and of waiting for a session
 * @param idle             called while a method of the connection waits; drives the node where one thread does all
 * @param newLeaderTimeout how long the connection waits for a new leader before it is lost
 * @param reconnection     what follows when the connection is lost
 * @param key              proves who the connection is; null for none
 * @param shard            that the cluster's genesis must have, or {@link #ANY_SHARD}
 */
public record ConnectionConfig(
        String aeronFolder,
        String ingressChannel,
        String ingressEndpoints,
        String egressChannel,
        int egressStreamId,
        String principal,
        Duration timeout,
        IdleStrategy idle,
        Duration newLeaderTimeout,
        Reconnection reconnection,
        ClientKey key,
        int shard) {
    /** Stands for the number of a cluster that no shard file names. */
    public static final int ANY_SHARD = -1;

    /** Election and start of a new leader take less, with heartbeats of up to a second. */
    private static final Duration NEW_LEADER_TIMEOUT = Duration.ofSeconds(5);

    private static final int EGRESS_STREAM_ID = 102;

    /**
     * A connection to a cluster over UDP, answered on any free port of the loopback address. Where the nodes are on other
     * machines, {@link #responsesTo} has to name an address at which they reach this one.
     *
     * @param aeronFolder      folder of the media driver that the connection uses
     * @param ingressEndpoints members and their addresses, {@code 0=host:port,1=host:port,2=host:port}
     * @param principal        name of the participant
     * @return a configuration to be refined
     */
    public static ConnectionConfig of(String aeronFolder, String ingressEndpoints, String principal) {
        return new ConnectionConfig(
                aeronFolder,
                "aeron:udp",
                ingressEndpoints,
                "aeron:udp?endpoint=localhost:0",
                EGRESS_STREAM_ID,
                principal,
                Duration.ofSeconds(10),
                new BackoffIdleStrategy(100, 100, 1_000, 1_000_000),
                NEW_LEADER_TIMEOUT,
                Reconnection.DEFAULT,
                null,
                ANY_SHARD);
    }

    /**
     * Changes where the answers go: to an address of this machine at which the nodes reach it.
     *
     * @param channel Aeron channel, {@code aeron:udp?endpoint=host:0} for any free port
     * @return the changed configuration
     */
    public ConnectionConfig responsesTo(String channel) {
        return with(builder -> builder.egressChannel = channel);
    }

    /**
     * Changes how long the connection waits for a new leader.
     *
     * @param limit after which it is lost
     * @return the changed configuration
     */
    public ConnectionConfig newLeaderTimeout(Duration limit) {
        return with(builder -> builder.newLeaderTimeout = limit);
    }

    /**
     * Changes what follows when the connection is lost.
     *
     * @param policy how it is made again
     * @return the changed configuration
     */
    public ConnectionConfig reconnection(Reconnection policy) {
        return with(builder -> builder.reconnection = policy);
    }

    /**
     * Changes how requests reach the exchange.
     *
     * @param channel Aeron channel: {@code aeron:ipc}, or {@code aeron:udp} with endpoints
     * @return the changed configuration
     */
    public ConnectionConfig ingressChannel(String channel) {
        return with(builder -> builder.ingressChannel = channel);
    }

    /**
     * Changes the Aeron stream of the answers.
     *
     * @param streamId over shared memory unique among the connections of a driver
     * @return the changed configuration
     */
    public ConnectionConfig egressStreamId(int streamId) {
        return with(builder -> builder.egressStreamId = streamId);
    }

    /**
     * Changes how long the first connect, and a wait for a session, may take.
     *
     * @param limit 10 s by default
     * @return the changed configuration
     */
    public ConnectionConfig timeout(Duration limit) {
        return with(builder -> builder.timeout = limit);
    }

    /**
     * Changes how the connection waits.
     *
     * @param strategy for the connection's thread
     * @return the changed configuration
     */
    public ConnectionConfig idle(IdleStrategy strategy) {
        return with(builder -> builder.idle = strategy);
    }

    /**
     * Changes the key.
     *
     * @param newKey with which the connection proves who it is; null for none
     * @return the changed configuration
     */
    public ConnectionConfig key(ClientKey newKey) {
        return with(builder -> builder.key = newKey);
    }

    /**
     * Makes the connection refuse a cluster of another shard. A genesis that it sends gets this number.
     *
     * @param number of the shard, or {@link #ANY_SHARD}
     * @return the changed configuration
     */
    public ConnectionConfig shard(int number) {
        return with(builder -> builder.shard = number);
    }

    void validate() {
        Objects.requireNonNull(aeronFolder, "aeronFolder");
        Objects.requireNonNull(ingressChannel, "ingressChannel");
        Objects.requireNonNull(egressChannel, "egressChannel");
        Objects.requireNonNull(principal, "principal");
        Objects.requireNonNull(timeout, "timeout");
        Objects.requireNonNull(idle, "idle");
        Objects.requireNonNull(newLeaderTimeout, "newLeaderTimeout");
        Objects.requireNonNull(reconnection, "reconnection");
        reconnection.validate();
        if (shard < ANY_SHARD || shard > MessageLimits.MAX_SHARD) {
            throw new IllegalArgumentException("shard " + shard + " is not within 0 to " + MessageLimits.MAX_SHARD);
        }
    }

    private ConnectionConfig with(Consumer<Builder> change) {
        Builder builder = new Builder();
        change.accept(builder);
        return builder.build();
    }

    /** The components that can be changed, starting from this record's values. */
    private final class Builder {
        private String ingressChannel = ingressChannel();
        private String egressChannel = egressChannel();
        private int egressStreamId = egressStreamId();
        private Duration timeout = timeout();
        private IdleStrategy idle = idle();
        private Duration newLeaderTimeout = newLeaderTimeout();
        private Reconnection reconnection = reconnection();
        private ClientKey key = key();
        private int shard = shard();

        ConnectionConfig build() {
            return new ConnectionConfig(
                    aeronFolder,
                    ingressChannel,
                    ingressEndpoints,
                    egressChannel,
                    egressStreamId,
                    principal,
                    timeout,
                    idle,
                    newLeaderTimeout,
                    reconnection,
                    key,
                    shard);
        }
    }
}
