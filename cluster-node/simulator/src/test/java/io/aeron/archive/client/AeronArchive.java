package io.aeron.archive.client;

import io.aeron.Aeron;
import io.aeron.archive.codecs.SourceLocation;
import org.agrona.ErrorHandler;

/** Stand-in: a member's client of its archive. */
public abstract class AeronArchive implements AutoCloseable {
    public static final long NULL_POSITION = -1;

    public static AeronArchive connect(Context context) {
        return context.archive;
    }

    public abstract Context context();

    public abstract ControlResponsePoller controlResponsePoller();

    public abstract long lastCorrelationId();

    public abstract long startRecording(String channel, int streamId, SourceLocation source, boolean autoStop);

    public abstract long extendRecording(
            long recordingId, String channel, int streamId, SourceLocation source, boolean autoStop);

    public abstract boolean tryStopRecording(long subscriptionId);

    public abstract boolean tryStopRecordingByIdentity(long recordingId);

    public abstract long getStopPosition(long recordingId);

    public abstract int listRecording(long recordingId, RecordingDescriptorConsumer consumer);

    public abstract long truncateRecording(long recordingId, long position);

    public abstract long startReplay(long recordingId, long position, long length, String channel, int streamId);

    public abstract void stopReplay(long replaySessionId);

    public abstract void stopAllReplays(long recordingId);

    public abstract long replicate(long recordingId, int streamId, String sourceChannel, ReplicationParams params);

    public abstract boolean tryStopReplication(long replicationId);

    public abstract ArchiveProxy archiveProxy();

    public long archiveId() {
        return 0;
    }

    public long controlSessionId() {
        return 0;
    }

    @Override
    public void close() {}

    /** Stand-in: leads every connection to the one archive of a member. */
    public static final class Context {
        private final Aeron aeron;
        private final AeronArchive archive;

        public Context(Aeron aeron, AeronArchive archive) {
            this.aeron = aeron;
            this.archive = archive;
        }

        public Aeron aeron() {
            return aeron;
        }

        public int controlRequestStreamId() {
            return 0;
        }

        public Context errorHandler(ErrorHandler handler) {
            return this;
        }

        public Context recordingSignalConsumer(RecordingSignalConsumer consumer) {
            return this;
        }

        @Override
        public Context clone() {
            return this;
        }
    }
}
