package org.tallystick.node;

import io.aeron.CommonContext;
import io.aeron.cluster.client.AeronCluster;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.internal.StatedSchema;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.CountersFile;
import org.tallystick.testing.NodeThread;
import org.tallystick.testing.Polling;

/** A node alone, on a thread of its own, for tests. */
final class RunningNode implements AutoCloseable {
    final ExchangeNode node;
    private final NodeThread thread;

    /** A node that has not started. */
    RunningNode(NodeConfig config) {
        this(config, null);
    }

    /** A node that has not started, and runs another service than the exchange. */
    RunningNode(NodeConfig config, ServiceFactory service) {
        node = new ExchangeNode(config, service);
        thread = new NodeThread(node);
    }

    /** Starts the node without waiting for it. */
    RunningNode launch() {
        thread.start();
        return this;
    }

    RunningNode start() {
        launch();
        await(node::isReady);
        return this;
    }

    /** Lets the node stand as it is after a failure, until it is closed. */
    void keepAfterFailure() {
        thread.keepAfterFailure();
    }

    CounterValues counters() {
        return CounterValues.read(
                CountersFile.open(java.nio.file.Path.of(node.aeronFolder())),
                node.config().memberId());
    }

    /** Connects, sends messages that are none, and stays connected until the work is done. */
    void sendNonsense(int messages, Runnable work) {
        try (AeronCluster client = AeronCluster.connect(new AeronCluster.Context()
                .aeronDirectoryName(node.aeronFolder())
                .ingressChannel(CommonContext.IPC_CHANNEL)
                .egressChannel(StatedSchema.addTo(CommonContext.IPC_CHANNEL))
                .egressListener((clusterSessionId, timestamp, buffer, offset, length, header) -> {}))) {
            UnsafeBuffer message = new UnsafeBuffer(new byte[] {1, 2, 3});
            for (int i = 0; i < messages; i++) {
                await(() -> {
                    client.pollEgress();
                    return client.offer(message, 0, message.capacity()) > 0;
                });
            }
            work.run();
        }
    }

    void await(BooleanSupplier condition) {
        IdleStrategy idle = new BackoffIdleStrategy(10, 10, 1_000, 1_000_000);
        Polling.await(condition, () -> {
            thread.assertNoFailure();
            idle.idle(0);
        });
    }

    /**
     * Waits for a cluster of exchanges, in which a member that does not run is null. One that asks to start anew is replaced, as in
     * a node's process: a broken-off election can lead to that. Any other failure fails the test.
     */
    static void await(RunningNode[] members, BooleanSupplier condition) {
        Polling.await(condition, () -> {
            for (int id = 0; id < members.length; id++) {
                Throwable thrown = members[id] == null ? null : members[id].thread.thrown();
                if (thrown != null && thrown.getCause() instanceof StartAnewException) {
                    members[id].close();
                    members[id] = new RunningNode(members[id].node.config()).launch();
                } else if (thrown != null) {
                    members[id].thread.assertNoFailure();
                }
            }
            Polling.pause();
        });
    }

    @Override
    public void close() {
        thread.stop();
    }
}
