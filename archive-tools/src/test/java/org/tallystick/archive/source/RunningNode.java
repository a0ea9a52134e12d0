package org.tallystick.archive.source;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.entry.GenesisAckDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.node.Durability;
import org.tallystick.node.ExchangeNode;
import org.tallystick.node.Member;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.NodeThread;
import org.tallystick.testing.Polling;

/** A node of one member that is reached over UDP, on a thread of its own, and the operator as its client. */
public final class RunningNode implements ConnectionListener, SessionListener, AutoCloseable {
    private final Path folder;
    private final Member member;
    private final IdleStrategy idle = new BackoffIdleStrategy(10, 10, 1_000, 1_000_000);
    private NodeThread thread;
    private ExchangeNode node;
    private ExchangeConnection connection;
    private ExchangeSession session;
    private boolean hasGenesis;

    /** A node that runs, with an exchange that is open. */
    public RunningNode(Path folder) {
        this.folder = folder;
        this.member = new Member("127.0.0.1", TestPorts.next());
        start();
        connect();
        until(() -> connection.sendGenesis(GenesisParameters.of(711, ClockMode.LOG, "OPS")) > 0);
        until(() -> hasGenesis);
        attach();
        send(() -> session.defineAccount(1, 1, "house"));
        send(() -> session.defineInstrument(1, "ABC", "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 1_000_000_000L));
        send(() -> session.tradingPhase(1, TradingPhase.CONTINUOUS));
    }

    /** Where its archive is reached. */
    public String archive() {
        return member.archive();
    }

    /** Bids that rest, numbered from here on, all answered. */
    public RunningNode bids(long firstClOrdId, int count) {
        for (long id = firstClOrdId; id < firstClOrdId + count; id++) {
            long clOrdId = id;
            send(() -> session.newOrder(
                    1, clOrdId, 1, Side.BUY, OrdType.LIMIT, TimeInForce.GTC, 100 + clOrdId % 100, 10, 0));
        }
        until(() -> session.unacknowledged() == 0);
        return this;
    }

    /** Takes a snapshot, and waits for it. */
    public RunningNode snapshot() {
        long before = thread.snapshots();
        until(thread::requestSnapshot);
        until(() -> thread.snapshots() > before);
        return this;
    }

    /** Starts the node. */
    public void start() {
        node = new ExchangeNode(NodeConfig.builder(folder)
                .member(0, List.of(member))
                .durability(Durability.MEMORY)
                .build());
        thread = new NodeThread(node).start();
        until(thread::isReady);
    }

    /** Connects the operator again after a start. */
    public void rejoin() {
        connect();
        attach();
    }

    /** Stops the node, its client first. */
    public void stop() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
        thread.stop();
        thread.assertNoFailure();
    }

    @Override
    public void onGenesisAck(GenesisAckDecoder ack) {
        hasGenesis = true;
    }

    @Override
    public void close() {
        if (thread.isRunning()) {
            stop();
        }
    }

    private void connect() {
        connection = ExchangeConnection.connect(
                ConnectionConfig.of(node.aeronFolder(), Member.ingressEndpoints(List.of(member)), "OPS"), this);
    }

    private void attach() {
        session = connection.openSession(SessionConfig.of("OPS", "main"), this);
        assertTrue(connection.awaitEstablished(session), "established");
    }

    private void send(LongSupplier message) {
        until(() -> message.getAsLong() > 0);
    }

    private void until(BooleanSupplier condition) {
        Polling.await(condition, () -> {
            idle.idle(connection == null ? 0 : connection.poll());
            thread.assertNoFailure();
        });
    }
}
