package org.tallystick.archive.verify;

import io.aeron.cluster.codecs.ClientSessionDecoder;
import io.aeron.cluster.codecs.ClusterSessionDecoder;
import io.aeron.cluster.codecs.ConsensusModuleDecoder;
import io.aeron.cluster.codecs.PendingMessageTrackerDecoder;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import io.aeron.cluster.codecs.TimerDecoder;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.source.Text;
import org.tallystick.archive.verify.Finding.Place;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.snapshot.ConnectionRecordDecoder;
import org.tallystick.codecs.snapshot.EventStreamStateDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.SnapshotHeaderDecoder;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.snapshot.SnapshotException;
import org.tallystick.node.storage.EventStreamPoint;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.RecordedMessages;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;
import org.tallystick.node.storage.StoredSnapshot;

/**
 * What a snapshot holds. It is of the place that its entry says, its two parts have the same connections, and an engine that
 * is made from it writes the same snapshot again.
 */
final class SnapshotContent {
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    final LogEntries.Snapshot snapshot;
    /** Whether an engine can be made from it that is of the right place. */
    final boolean isUsable;

    private final NodeView node;
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Set<Long> consensusSessions = new TreeSet<>();
    private final Set<Long> containerSessions = new TreeSet<>();
    private final Set<Long> engineConnections = new TreeSet<>();
    private final Set<Long> logPositions = new TreeSet<>();
    private StoredSnapshot stored;
    private String wrong;

    SnapshotContent(NodeView node, LogEntries.Snapshot snapshot, CheckRun run) {
        this.node = node;
        this.snapshot = snapshot;
        Problem problem = check();
        this.isUsable = problem == null;
        if (problem != null) {
            Recording recording = node.recording(snapshot.serviceRecordingId());
            run.find(
                    problem,
                    Place.of(Parts.of(snapshot), recording, recording.startPosition(), node.limit(recording)),
                    wrong,
                    "a whole state of log position " + snapshot.logPosition());
        }
    }

    /** Where the event stream stood. */
    EventStreamPoint eventStream() {
        return stored.eventStream();
    }

    /** Id that the genesis gave the cluster. */
    long clusterId() {
        return stored.clusterId();
    }

    private Problem check() {
        try {
            stored = StoredSnapshot.read(node::recording, snapshot);
            read(snapshot.consensusRecordingId());
            read(snapshot.serviceRecordingId());
            if (!logPositions.equals(Set.of(snapshot.logPosition()))) {
                wrong = "it states that it was taken at " + logPositions;
                return Problem.SNAPSHOT_STALE;
            }
            if (!containerSessions.equals(consensusSessions) || !containerSessions.containsAll(engineConnections)) {
                wrong = "the consensus module has the connections " + consensusSessions + ", the exchange "
                        + containerSessions + ", its engine " + engineConnections;
                return Problem.SNAPSHOT_DAMAGED;
            }
            String difference = differenceTo(load(), eventStream().position());
            wrong = "an engine that loads it writes another: " + difference;
            return difference == null ? null : Problem.SNAPSHOT_DAMAGED;
        } catch (SnapshotException | IllegalStateException | IndexOutOfBoundsException e) {
            wrong = e.getMessage();
            return Problem.SNAPSHOT_DAMAGED;
        }
    }

    /** The messages of the exchange's part. */
    RecordedMessages messages() {
        return messages(snapshot.serviceRecordingId());
    }

    private RecordedMessages messages(long recordingId) {
        Recording recording = node.recording(recordingId);
        return new RecordedMessages(node.frames(recording));
    }

    private void read(long recordingId) {
        try (RecordedMessages recorded = messages(recordingId)) {
            while (recorded.next()) {
                message.wrap(recorded.buffer(), recorded.offset(), recorded.length());
                if (recorded.length() >= BODY) {
                    int length = onMessage(header.wrap(message, 0).blockLength(), header.version());
                    if (length != recorded.length()) {
                        throw new StorageException("the message at " + recorded.begin() + " of recording " + recordingId
                                + " has " + recorded.length() + " bytes, its content " + length);
                    }
                }
            }
        }
    }

    /** Length that a message has by its content: no hash covers those of the container, and no checksum their length. */
    private int onMessage(int block, int version) {
        boolean isOfContainer = header.schemaId() == SnapshotMarkerDecoder.SCHEMA_ID;
        if (!isOfContainer) {
            onEngineMessage(block, version);
            return header.templateId() == EventStreamStateDecoder.TEMPLATE_ID ? BODY + block : message.capacity();
        }
        return switch (header.templateId()) {
            case SnapshotMarkerDecoder.TEMPLATE_ID -> {
                logPositions.add(new SnapshotMarkerDecoder()
                        .wrap(message, BODY, block, version)
                        .logPosition());
                yield BODY + block;
            }
            case ClientSessionDecoder.TEMPLATE_ID -> {
                ClientSessionDecoder session = new ClientSessionDecoder().wrap(message, BODY, block, version);
                containerSessions.add(session.clusterSessionId());
                session.skipResponseChannel();
                session.skipEncodedPrincipal();
                yield session.limit();
            }
            case ClusterSessionDecoder.TEMPLATE_ID -> {
                ClusterSessionDecoder session = new ClusterSessionDecoder().wrap(message, BODY, block, version);
                consensusSessions.add(session.clusterSessionId());
                session.skipResponseChannel();
                yield session.limit();
            }
            case TimerDecoder.TEMPLATE_ID,
                    ConsensusModuleDecoder.TEMPLATE_ID,
                    PendingMessageTrackerDecoder.TEMPLATE_ID -> BODY + block;
            default -> message.capacity();
        };
    }

    private void onEngineMessage(int block, int version) {
        if (header.templateId() == SnapshotHeaderDecoder.TEMPLATE_ID) {
            long applied = new SnapshotHeaderDecoder()
                    .wrap(message, BODY, block, version)
                    .logPosition();
            if (applied > snapshot.logPosition()) {
                logPositions.add(applied);
            }
        } else if (header.templateId() == ConnectionRecordDecoder.TEMPLATE_ID) {
            engineConnections.add(new ConnectionRecordDecoder()
                    .wrap(message, BODY, block, version)
                    .connectionId());
        }
    }

    private ExchangeEngine load() {
        ExchangeEngine engine = new ExchangeEngine((buffer, offset, length) -> {}, new EgressSink() {}, 0);
        try (RecordedMessages recorded = messages()) {
            boolean isComplete = false;
            while (!isComplete && nextOfEngine(recorded)) {
                isComplete = engine.loadSnapshotMessage(message, 0, message.capacity());
            }
        }
        return engine;
    }

    /** Goes to the next message of the engine's state; the container's own come first. */
    private boolean nextOfEngine(RecordedMessages recorded) {
        while (recorded.next()) {
            message.wrap(recorded.buffer(), recorded.offset(), recorded.length());
            if (recorded.length() >= BODY
                    && header.wrap(message, 0).schemaId() == MessageHeaderDecoder.SCHEMA_ID
                    && header.templateId() != EventStreamStateDecoder.TEMPLATE_ID) {
                return true;
            }
        }
        return false;
    }

    /** What differs first from the snapshot that an engine would write now; null where nothing does. For any thread. */
    synchronized String differenceTo(ExchangeEngine engine, long eventPosition) {
        if (eventPosition != eventStream().position()) {
            return "its event stream is at " + eventStream().position() + ", not at " + eventPosition;
        }
        String[] difference = new String[1];
        try (RecordedMessages recorded = messages()) {
            engine.writeSnapshot((buffer, offset, length) -> {
                if (difference[0] == null) {
                    difference[0] = difference(recorded, buffer, offset, length);
                }
            });
            return difference[0] == null && nextOfEngine(recorded) ? "it has more messages" : difference[0];
        }
    }

    private String difference(RecordedMessages recorded, DirectBuffer buffer, int offset, int length) {
        String name = WireSchema.snapshot().nameOf(header.wrap(buffer, offset).templateId());
        if (!nextOfEngine(recorded)) {
            return "it ends before a " + name;
        }
        int shorter = Math.min(length, message.capacity());
        int same = Frames.mismatch(buffer, offset, message, 0, shorter);
        return same == length && same == message.capacity()
                ? null
                : Text.of("byte %d of the %s at position %d differs", same, name, recorded.begin());
    }
}
