package org.tallystick.client.access;

import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.market.PublicFeedConfig;

/** An exchange as its clients reach it, embedded or a cluster alike. Any thread may call it. */
public interface ExchangeEndpoint {
    /** {@link ConnectionConfig#ANY_SHARD}. */
    int ANY_SHARD = ConnectionConfig.ANY_SHARD;

    /**
     * {@return the configuration of one connection, to be refined}
     *
     * @param principal name of the participant
     */
    ConnectionConfig connectionConfig(String principal);

    /** {@return the configuration of one reader of the event stream, to be refined} */
    EventStreamConfig eventStreamConfig();

    /** {@return the configuration of one reader of the public feed} */
    default PublicFeedConfig publicFeedConfig() {
        return PublicFeedConfig.of(eventStreamConfig());
    }

    /** {@return false if the exchange is known to run without a feed process} Sessions then ask for one only once, and do not wait. */
    default boolean hasHistory() {
        return true;
    }

    /** {@return the shard that its connections insist on, or {@link #ANY_SHARD}} */
    default int shard() {
        return ANY_SHARD;
    }

    /** {@return the takeovers that its connections, readers and traders have seen} By default, they share none. */
    default Takeovers takeovers() {
        return new Takeovers();
    }

    /** {@return what one thread calls while it waits; it drives an exchange that has no thread} */
    IdleStrategy idleStrategy();

    /**
     * Connects, and waits until the exchange has taken the connection.
     *
     * @param principal name of the participant
     * @param listener  hears what concerns no session
     * @return the connection
     */
    default ExchangeConnection connect(String principal, ConnectionListener listener) {
        return ExchangeConnection.connect(connectionConfig(principal), listener, takeovers())
                .recoverFrom(this::eventStreamConfig, this::hasHistory);
    }

    /**
     * {@return a connection that is made while it is polled}
     *
     * @param principal name of the participant
     * @param listener  hears what concerns no session
     */
    default ExchangeConnection open(String principal, ConnectionListener listener) {
        return ExchangeConnection.open(connectionConfig(principal), listener, takeovers())
                .recoverFrom(this::eventStreamConfig, this::hasHistory);
    }

    /**
     * {@return a reader of the event stream from its beginning}
     *
     * @param handler takes the events
     */
    default EventStreamReader events(EventHandler handler) {
        return new EventStreamReader(eventStreamConfig(), handler).takeovers(takeovers());
    }

    /**
     * {@return a name for a session that no other client uses until the lease is closed}
     *
     * @param prefix 1 to 12 letters, digits or dashes
     */
    default SessionLease leaseSession(String prefix) {
        // Each key has names of its own: one that may not trade cannot take a session from one that may.
        ClientKey key = connectionConfig("").key();
        return SessionLease.take(SessionLease.folder(), key == null ? "" : key.fingerprint(), prefix);
    }

    /**
     * {@return the same exchange for the holder of a key}
     *
     * @param key of its connections and readers; null for names alone
     */
    default ExchangeEndpoint withKey(ClientKey key) {
        ExchangeEndpoint exchange = this;
        return new ExchangeEndpoint() {
            @Override
            public ConnectionConfig connectionConfig(String principal) {
                return exchange.connectionConfig(principal).key(key);
            }

            @Override
            public EventStreamConfig eventStreamConfig() {
                return exchange.eventStreamConfig().key(key);
            }

            @Override
            public PublicFeedConfig publicFeedConfig() {
                return exchange.publicFeedConfig();
            }

            @Override
            public boolean hasHistory() {
                return exchange.hasHistory();
            }

            @Override
            public int shard() {
                return exchange.shard();
            }

            @Override
            public Takeovers takeovers() {
                return exchange.takeovers();
            }

            @Override
            public IdleStrategy idleStrategy() {
                return exchange.idleStrategy();
            }
        };
    }
}
