package org.tallystick.archive.replay.live;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedConfig.Threading;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;
import org.tallystick.node.storage.StorageException;

/** The exchange that is played into. Before another connection sends, all messages of the last one are answered. */
final class PlayedExchange implements ConnectionListener, AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final long UPGRADE_PAUSE_NS = 20_000_000;
    private static final int MOST_UNANSWERED = 4096;

    /** Of the ring, so that the reports of all unanswered messages fit into it. */
    private static final long RING_BYTES_A_MESSAGE = 512;

    final Map<String, BlockingClient<StorageException>> connections = new HashMap<>();
    int sessionCount;
    int closedConnections;

    private final Map<String, PlayedSession> sessions = new HashMap<>();
    private final EmbeddedExchange exchange;
    private final IdleStrategy idle;
    private final PlayedIds ids;
    private int mostUnanswered;
    private int upgradedTo;
    private boolean isUpgradeAsked;
    private String failure;
    private BlockingClient<StorageException> last;

    PlayedExchange(Path folder, Speed speed, PlayedIds ids) {
        exchange = EmbeddedExchange.launch(EmbeddedConfig.defaults()
                .folder(folder)
                .durability(Durability.MEMORY)
                .threading(speed.isMax() ? Threading.CALLER : Threading.OWN_THREAD));
        idle = exchange.idleStrategy();
        this.ids = ids;
    }

    void open(GenesisParameters genesis) {
        long fitting = Math.min(MOST_UNANSWERED, genesis.ringBytesPerSession() / RING_BYTES_A_MESSAGE);
        mostUnanswered = Math.max(16, Integer.highestOneBit((int) fitting));
        last = connection(genesis.operator());
        last.sendGenesis(genesis);
    }

    /** Asks until the node has stated which rules it knows: it has only just started. */
    void upgrade(String operator, int version) {
        drain();
        BlockingClient<StorageException> client = connection(operator);
        long[] dueNs = {System.nanoTime()};
        client.await("the rules are upgraded", () -> {
            if (upgradedTo != version && !isUpgradeAsked && System.nanoTime() - dueNs[0] >= 0) {
                isUpgradeAsked = client.connection().sendRulesUpgrade(version) > 0;
                dueNs[0] = System.nanoTime() + UPGRADE_PAUSE_NS;
            }
            return upgradedTo == version;
        });
    }

    /** The attached session of this name. Its next message is applied after all that were sent before. */
    PlayedSession session(String participant, String name) {
        PlayedSession session = sessions.get(participant + '/' + name);
        if (session == null) {
            // The participant may be defined by a message without an answer yet.
            drain();
            session = new PlayedSession(
                    connection(participant),
                    SessionConfig.of(participant, name)
                            .maxUnacknowledged(mostUnanswered)
                            .maxAge(SessionConfig.UNLIMITED),
                    ids);
            sessions.put(participant + '/' + name, session);
            sessionCount++;
        }
        if (last != session.client) {
            drain();
        }
        last = session.client;
        return session;
    }

    /** Ends the attachment of a session and forgets it, so that its name can begin anew. */
    void detach(PlayedSession played) {
        drain();
        played.client.detach(played.session);
        sessions.values().remove(played);
    }

    /** Closes the connection of a participant before its closure would cut it. */
    void disconnect(String participant) {
        drain();
        BlockingClient<StorageException> client = connections.remove(participant);
        if (client != null) {
            sessions.values().removeIf(session -> session.client.equals(client));
            last = null;
            closedConnections++;
            client.close();
        }
    }

    void drain() {
        if (last != null) {
            last.awaitAnswers();
        }
    }

    /** Lets the exchange work, and reads its answers. */
    void poll() {
        exchange.poll();
        pollConnections();
    }

    /** Reads answers while there is nothing to send. */
    void idle() {
        idle.idle(pollConnections());
    }

    @Override
    public void close() {
        connections.values().forEach(CloseHelper::quietClose);
        exchange.close();
    }

    private int pollConnections() {
        int work = 0;
        for (BlockingClient<StorageException> client : connections.values()) {
            work += client.connection().poll();
        }
        if (failure != null) {
            throw new StorageException("the exchange that is played into " + failure);
        }
        return work;
    }

    private BlockingClient<StorageException> connection(String principal) {
        return connections.computeIfAbsent(
                principal,
                name -> new BlockingClient<>(
                        exchange.connect(name, this),
                        work -> idle.idle(work + pollConnections()),
                        PATIENCE,
                        StorageException::new));
    }

    @Override
    public void onConnectionMessageReject(MessageRejectDecoder reject) {
        isUpgradeAsked = false;
        if (reject.reason() != RejectReason.MEMBERS_NOT_READY) {
            failure = "rejected a message: " + reject.reason();
        }
    }

    @Override
    public void onRulesUpgraded(int rulesVersion) {
        isUpgradeAsked = false;
        upgradedTo = rulesVersion;
    }

    @Override
    public void onDisconnected(String detail) {
        failure = "has closed a connection: " + detail;
    }
}
