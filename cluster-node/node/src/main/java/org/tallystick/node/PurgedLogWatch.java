package org.tallystick.node;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.exceptions.AeronException;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/**
 * Stops a node that cannot catch up, because the other members have purged the missing part of the log. Aeron would
 * request that part forever. The watch runs on a separate thread, and ends once the node has joined the cluster.
 */
final class PurgedLogWatch implements AutoCloseable {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int REPLY_STREAM_ID = 7125;

    private final ExchangeNode node;
    private final NodeStorage storage;
    private final FailStop failStop;
    private final long logEnd;
    private final Thread thread = new Thread(this::run, "exchange-purged-log");
    private volatile boolean isClosed;

    /** Creates a watch that compares the peers' logs with the end of this node's log at startup. */
    PurgedLogWatch(ExchangeNode node, NodeStorage storage, FailStop failStop) {
        this.node = node;
        this.storage = storage;
        this.failStop = failStop;
        this.logEnd = storage.atStart.logEnd();
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    private void run() {
        LockSupport.parkNanos(INTERVAL_NS);
        while (!isClosed && node.startTime() == null) {
            long[] starts = storage.config.eventPeers().stream()
                    .map(this::logStart)
                    .flatMapToLong(OptionalLong::stream)
                    .sorted()
                    .toArray();
            long reached = Math.max(logEnd, node.commitPosition());
            // The peers that replied are a majority, so the present or next leader is among them.
            if (starts.length > node.config().members().size() / 2 && starts[0] > reached) {
                failStop.fail(
                        "its catch-up",
                        new StorageException(
                                "this node has the log up to " + reached + ", and the other members have purged"
                                        + " theirs up to " + starts[0]
                                        + ". Give it a copy: 'tally cluster reseed', or 'tally node reseed' on its own machine"));
                return;
            }
            LockSupport.parkNanos(INTERVAL_NS);
        }
    }

    private OptionalLong logStart(String peer) {
        if (isClosed) {
            return OptionalLong.empty();
        }
        try (Aeron aeron = Aeron.connect(new Aeron.Context()
                        .aeronDirectoryName(node.aeronFolder())
                        .epochClock(node.clock().ofDriver)
                        .useConductorAgentInvoker(true)
                        .errorHandler(RethrowingErrorHandler.INSTANCE));
                AeronArchive archive = AeronArchive.connect(new AeronArchive.Context()
                        .aeron(aeron)
                        .controlRequestChannel(peer)
                        .controlMtuLength(node.config().buffers().controlMtuLength())
                        .credentialsSupplier(storage.credentials)
                        .controlResponseChannel("aeron:udp?endpoint=" + storage.config.replyEndpoint())
                        .controlResponseStreamId(REPLY_STREAM_ID)
                        .idleStrategy(new SleepingMillisIdleStrategy(1))
                        .messageTimeoutNs(INTERVAL_NS))) {
            return Recording.list(archive, null).stream()
                    .filter(recording -> recording.streamId() == ConsensusModule.Configuration.logStreamId())
                    .mapToLong(Recording::startPosition)
                    .max();
        } catch (AeronException | AgentTerminationException e) {
            // The peer is down, or this node is stopping.
            return OptionalLong.empty();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
    }
}
