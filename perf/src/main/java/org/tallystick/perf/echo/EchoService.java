package org.tallystick.perf.echo;

import static org.tallystick.codecs.EventStreamFormat.INITIAL_TERM_ID;
import static org.tallystick.codecs.EventStreamFormat.MAX_FRAME_LENGTH;
import static org.tallystick.codecs.EventStreamFormat.MTU_LENGTH;
import static org.tallystick.codecs.EventStreamFormat.SESSION_ID;
import static org.tallystick.codecs.EventStreamFormat.STREAM_ID;
import static org.tallystick.codecs.EventStreamFormat.TERM_LENGTH;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.Header;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.counters.NodeCounters;

/** Answers every message with as many bytes as it asks for; also records as many as it asks for, where that is wanted. */
final class EchoService implements ClusteredService {
    /** Fits a datagram. A longer answer is copied, and leaves in fragments. */
    private static final int LONGEST_CLAIM = 1024;

    private final AeronArchive.Context archive;
    private final int memberId;
    private final boolean isRecording;
    private final BufferClaim claim = new BufferClaim();
    private final ExpandableArrayBuffer longAnswer = new ExpandableArrayBuffer();
    private Cluster cluster;
    private NodeCounters counters;
    private EchoStream stream;

    EchoService(AeronArchive.Context archive, int memberId, boolean isRecording) {
        this.archive = archive;
        this.memberId = memberId;
        this.isRecording = isRecording;
    }

    /** The counters tell whoever watches the node which term it is in. */
    @Override
    public void onStart(Cluster cluster, Image snapshotImage) {
        this.cluster = cluster;
        counters = new NodeCounters(cluster.aeron(), memberId, reason -> 0);
        if (isRecording) {
            stream = new EchoStream(cluster.aeron(), archive, cluster.idleStrategy());
        }
    }

    @Override
    public void onSessionMessage(
            ClientSession session, long timestamp, DirectBuffer buffer, int offset, int length, Header header) {
        if (stream != null) {
            for (int left = buffer.getInt(offset + EchoSizes.RECORD_BYTES_OFFSET); left > 0; left -= MAX_FRAME_LENGTH) {
                stream.publish(Math.min(left, MAX_FRAME_LENGTH));
            }
        }
        answer(session, buffer, offset, buffer.getInt(offset + EchoSizes.ANSWER_BYTES_OFFSET));
    }

    private void answer(ClientSession session, DirectBuffer buffer, int offset, int length) {
        boolean isClaimed = length <= LONGEST_CLAIM;
        if (!isClaimed) {
            longAnswer.checkLimit(length);
            longAnswer.putBytes(0, buffer, offset, EchoSizes.LEAST_ANSWER_BYTES);
        }
        long result;
        while ((result = isClaimed ? session.tryClaim(length, claim) : session.offer(longAnswer, 0, length)) < 0) {
            if (result != Publication.BACK_PRESSURED && result != Publication.ADMIN_ACTION) {
                // The client has gone.
                return;
            }
            cluster.idleStrategy().idle();
        }
        if (isClaimed && result != ClientSession.MOCKED_OFFER) {
            int at = claim.offset() + claim.length() - length;
            claim.buffer().putBytes(at, buffer, offset, Math.min(length, EchoSizes.LEAST_MESSAGE_BYTES));
            claim.commit();
        }
    }

    @Override
    public void onNewLeadershipTermEvent(
            long leadershipTermId,
            long logPosition,
            long timestamp,
            long termBaseLogPosition,
            int leaderMemberId,
            int logSessionId,
            TimeUnit timeUnit,
            int appVersion) {
        counters.set(NodeCounter.LEADER, leaderMemberId);
        counters.set(NodeCounter.LEADERSHIP_TERM, leadershipTermId);
    }

    @Override
    public void onSessionOpen(ClientSession session, long timestamp) {}

    @Override
    public void onSessionClose(ClientSession session, long timestamp, CloseReason closeReason) {}

    @Override
    public void onTimerEvent(long correlationId, long timestamp) {}

    @Override
    public void onTakeSnapshot(ExclusivePublication snapshotPublication) {}

    @Override
    public void onRoleChange(Cluster.Role newRole) {}

    @Override
    public void onTerminate(Cluster cluster) {
        CloseHelper.close(stream);
    }

    /** A stream like that of the exchange's events, recorded in the same way; its frames say nothing. */
    static final class EchoStream implements AutoCloseable {
        private final IdleStrategy idle;
        private final AeronArchive archive;
        private final ExclusivePublication publication;
        private final UnsafeBuffer frame = new UnsafeBuffer(ByteBuffer.allocateDirect(MAX_FRAME_LENGTH));

        EchoStream(Aeron aeron, AeronArchive.Context context, IdleStrategy idle) {
            this.idle = idle;
            archive = AeronArchive.connect(context.aeron(aeron).ownsAeronClient(false));
            archive.startRecording(channel().build(), STREAM_ID, SourceLocation.LOCAL);
            String channel = channel()
                    .mtu(MTU_LENGTH)
                    .initialPosition(0, INITIAL_TERM_ID, TERM_LENGTH)
                    .build();
            publication = aeron.addExclusivePublication(channel, STREAM_ID);
            while (!publication.isConnected()) {
                archive.checkForErrorResponse();
                idle.idle();
            }
        }

        private static ChannelUriStringBuilder channel() {
            return new ChannelUriStringBuilder()
                    .media(CommonContext.IPC_MEDIA)
                    .sessionId(SESSION_ID)
                    .alias("echo");
        }

        /** Publishes a frame, waiting for the archive where that is behind. */
        void publish(int length) {
            long result;
            while ((result = publication.offer(frame, 0, length)) < 0) {
                if (result != Publication.BACK_PRESSURED && result != Publication.ADMIN_ACTION) {
                    throw new IllegalStateException("echo stream: " + Publication.errorString(result));
                }
                idle.idle();
            }
        }

        @Override
        public void close() {
            CloseHelper.closeAll(publication, archive);
        }
    }
}
