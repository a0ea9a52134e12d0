package org.tallystick.node.storage;

import io.aeron.cluster.codecs.SnapshotMark;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongFunction;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.snapshot.EventStreamStateDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.SnapshotFooterDecoder;
import org.tallystick.codecs.snapshot.SnapshotHeaderDecoder;
import org.tallystick.codecs.types.ClockMode;

/**
 * A snapshot as it stands in the archive's files. All of it is read: checksums of the frames, hash over the messages, and
 * that it has its end. Whether the engine can be made from it is seen when it is loaded.
 */
public final class StoredSnapshot {
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SnapshotHeaderDecoder snapshotHeader = new SnapshotHeaderDecoder();
    private boolean isEnded;
    private boolean hasFooter;
    private boolean hasEngineState;
    private long hash;
    private long eventPosition = -1;
    private long eventSeq;
    private long runningHash;
    private long clusterId;
    private int shard;
    private long orders;
    private ClockMode clockMode;
    private int rulesVersion;

    private StoredSnapshot() {}

    /** Reads a snapshot from files; a {@link StorageException} says how it is damaged. */
    public static StoredSnapshot read(LongFunction<Recording> recordings, LogEntries.Snapshot snapshot) {
        return read(
                recordings,
                recording -> new RecordingFrames(
                        recording,
                        recording.startPosition(),
                        recording.isStopped() ? recording.stopPosition() : Long.MAX_VALUE),
                snapshot);
    }

    /** Reads a snapshot from wherever its recordings are; one that is missing is null. */
    public static StoredSnapshot read(
            LongFunction<Recording> recordings, Function<Recording, Frames> frames, LogEntries.Snapshot snapshot) {
        StoredSnapshot stored = new StoredSnapshot();
        long consensus = snapshot.consensusRecordingId();
        stored.read("consensus module", consensus, recordings.apply(consensus), frames, stored::onConsensusMessage);
        if (!stored.isEnded) {
            throw new StorageException("the consensus module's part has no end");
        }
        long service = snapshot.serviceRecordingId();
        stored.read("exchange", service, recordings.apply(service), frames, stored::onServiceMessage);
        if (!stored.hasFooter) {
            throw new StorageException("the exchange's part has no footer");
        }
        return stored;
    }

    /** Where the event stream stood. */
    public EventStreamPoint eventStream() {
        return new EventStreamPoint(eventPosition, eventSeq, runningHash);
    }

    /** Live orders, as the footer states them. */
    public long orders() {
        return orders;
    }

    /** Id that the genesis gave, 0 before it. */
    public long clusterId() {
        return clusterId;
    }

    public int shard() {
        return shard;
    }

    /** Null before the genesis. */
    ClockMode clockMode() {
        return clockMode;
    }

    int rulesVersion() {
        return rulesVersion;
    }

    private void read(
            String part,
            long recordingId,
            Recording recording,
            Function<Recording, Frames> frames,
            IntConsumer handler) {
        if (recording == null) {
            throw new StorageException("the recording of the " + part + "'s part (" + recordingId + ") is missing");
        }
        long limit = recording.isStopped() ? recording.stopPosition() : Long.MAX_VALUE;
        try (RecordedMessages messages = new RecordedMessages(frames.apply(recording))) {
            while (messages.next()) {
                message.wrap(messages.buffer(), messages.offset(), messages.length());
                handler.accept(messages.length());
            }
            if (messages.damage() != null || recording.isStopped() && messages.end() < limit) {
                throw new StorageException("the " + part + "'s part (recording " + recordingId + ") ends at "
                        + messages.end() + (recording.isStopped() ? " of " + limit : "")
                        + (messages.damage() == null ? "" : ": " + messages.damage()));
            }
        }
    }

    private void onConsensusMessage(int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH + SnapshotMarkerDecoder.BLOCK_LENGTH) {
            return;
        }
        header.wrap(message, 0);
        if (header.templateId() == SnapshotMarkerDecoder.TEMPLATE_ID
                && header.schemaId() == SnapshotMarkerDecoder.SCHEMA_ID) {
            SnapshotMark mark = new SnapshotMarkerDecoder()
                    .wrap(message, MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version())
                    .mark();
            isEnded = mark == SnapshotMark.END;
        }
    }

    /** The container writes its own messages first. */
    private void onServiceMessage(int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            throw new StorageException("the exchange's part has a message of " + length + " bytes");
        }
        if (hasFooter) {
            throw new StorageException("the exchange's part continues after its footer");
        }
        header.wrap(message, 0);
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            if (hasEngineState) {
                throw new StorageException("the exchange's part has a message of schema " + header.schemaId());
            }
            return;
        }
        int body = MessageHeaderDecoder.ENCODED_LENGTH;
        switch (header.templateId()) {
            case EventStreamStateDecoder.TEMPLATE_ID -> {
                eventPosition = new EventStreamStateDecoder()
                        .wrap(message, body, header.blockLength(), header.version())
                        .position();
                return;
            }
            case SnapshotHeaderDecoder.TEMPLATE_ID -> {
                snapshotHeader.wrap(message, body, header.blockLength(), header.version());
                hasEngineState = true;
                eventSeq = snapshotHeader.eventSeq();
                runningHash = snapshotHeader.runningHash();
                clusterId = snapshotHeader.clusterId();
                shard = snapshotHeader.shard();
                clockMode = snapshotHeader.hasGenesis() == 0 ? null : snapshotHeader.clockMode();
                rulesVersion = snapshotHeader.rulesVersion();
            }
            case SnapshotFooterDecoder.TEMPLATE_ID -> {
                onFooter();
                return;
            }
            default -> {
                // Only its bytes count here.
            }
        }
        hash = Xxh64.hash(message, 0, length, hash);
    }

    private void onFooter() {
        SnapshotFooterDecoder footer = new SnapshotFooterDecoder()
                .wrap(message, MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        long expected = footer.hash();
        orders = footer.orders();
        if (expected != hash || eventPosition < 0 || !hasEngineState) {
            throw new StorageException("the exchange's part has the hash " + Long.toHexString(hash)
                    + ", its footer says " + Long.toHexString(expected));
        }
        hasFooter = true;
    }
}
