package org.tallystick.node;

import io.aeron.CommonContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestNode;

/** A node that the test's thread drives, and further clients on it, each with its own connection. */
final class NodeWithClients implements AutoCloseable {
    static final String OPERATOR = "operator";

    final TestNode node;
    private final List<ExchangeConnection> connections = new ArrayList<>();

    NodeWithClients(TestNode node) {
        this.node = node;
    }

    ExchangeSession attach(SessionConfig config) {
        ExchangeConnection connection = ExchangeConnection.connect(
                ConnectionConfig.of(node.node.aeronFolder(), null, config.participant())
                        .ingressChannel(CommonContext.IPC_CHANNEL)
                        .responsesTo(CommonContext.IPC_CHANNEL)
                        .egressStreamId(200_000 + connections.size())
                        .timeout(Polling.TIMEOUT)
                        .idle(node.idle),
                new ConnectionListener() {});
        connections.add(connection);
        ExchangeSession session = connection.openSession(config, new SessionListener() {});
        await(session::isEstablished);
        return session;
    }

    void send(LongSupplier message) {
        await(() -> message.getAsLong() > 0);
    }

    void await(BooleanSupplier condition) {
        node.await(() -> {
            connections.forEach(ExchangeConnection::poll);
            return condition.getAsBoolean();
        });
    }

    long count(NodeCounter counter) {
        return counters().get(counter);
    }

    long rejects(RejectReason reason) {
        return counters().rejects().getOrDefault((int) reason.value(), 0L);
    }

    private CounterValues counters() {
        return CounterValues.read(node.node.counters(), 0);
    }

    @Override
    public void close() {
        connections.forEach(ExchangeConnection::close);
        node.close();
    }
}
