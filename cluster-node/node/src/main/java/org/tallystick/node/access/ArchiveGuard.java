package org.tallystick.node.access;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.Image;
import io.aeron.archive.Archive;
import io.aeron.archive.codecs.AuthConnectRequestDecoder;
import io.aeron.archive.codecs.BoundedReplayRequestDecoder;
import io.aeron.archive.codecs.ConnectRequestDecoder;
import io.aeron.archive.codecs.FindLastMatchingRecordingRequestDecoder;
import io.aeron.archive.codecs.MessageHeaderDecoder;
import io.aeron.archive.codecs.PurgeSegmentsRequestDecoder;
import io.aeron.archive.codecs.ReplayRequestDecoder;
import io.aeron.archive.codecs.StopReplayRequestDecoder;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import java.nio.file.Path;
import java.util.function.IntPredicate;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.keys.StatedRole;
import org.tallystick.codecs.keys.StatedSite;
import org.tallystick.node.internal.AgentThreads;
import org.tallystick.node.internal.ArchiveInternals;
import org.tallystick.node.storage.LogPurge;

/**
 * Keeps a client of the archive from acting as another, or as the node. Aeron numbers control sessions and replays in
 * sequence, and believes the number in a request. The guard runs on the archive's thread, and has four rules:
 *
 * <ol>
 *   <li>A request counts only from the transport, an Aeron image, that opened its control session.
 *   <li>While a control session lasts, no other stops its replays.
 *   <li>A client on the network cannot have answers or replays written to the streams in shared memory on which the node's
 *       parts talk to each other. They believe whatever arrives there.
 *   <li>No purge removes what the node needs to start from its last two snapshots.
 * </ol>
 */
public final class ArchiveGuard implements FragmentHandler {
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    /** The same in all requests but those that connect. */
    private static final int SESSION = BODY + ReplayRequestDecoder.controlSessionIdEncodingOffset();

    private static final int REPLAY = BODY + StopReplayRequestDecoder.replaySessionIdEncodingOffset();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExpandableArrayBuffer copy = new ExpandableArrayBuffer();
    private final UnsafeBuffer request = new UnsafeBuffer(0, 0);
    private final Gate gate;
    private final IntPredicate isOwnStream;
    private final Path folder;
    private final ArchiveInternals aeron;
    private final ArchiveAdmission room;
    private final PacedReplays paced;

    private ArchiveGuard(Agent conductor, Path folder, Gate gate, IntPredicate isOwnStream, PacedReplays paced) {
        this.paced = paced;
        this.folder = folder;
        this.gate = gate;
        this.isOwnStream = isOwnStream;
        aeron = new ArchiveInternals(conductor);
        room = new ArchiveAdmission(aeron, gate);
        paced.install(aeron);
        aeron.intercept(this);
    }

    /** Launches an archive with one thread or none that is guarded from its first round on. */
    public static Archive launch(Archive.Context context, Gate gate, IntPredicate isOwnStream, PacedReplays paced) {
        Path folder = context.archiveDir().toPath().toAbsolutePath().getParent();
        context.threadFactory(AgentThreads.beforeStart(
                context.threadFactory(), agent -> new ArchiveGuard(agent, folder, gate, isOwnStream, paced)));
        Archive archive = Archive.launch(context);
        try {
            if (archive.invoker() != null) {
                new ArchiveGuard(archive.invoker().agent(), folder, gate, isOwnStream, paced);
            }
            return archive;
        } catch (RuntimeException e) {
            CloseHelper.quietClose(archive);
            throw e;
        }
    }

    /** A request that is too short throws, which the archive reports as any other that it cannot read. */
    @Override
    public void onFragment(DirectBuffer buffer, int offset, int length, Header frame) {
        // Aeron gets the copy that was checked: a sender can still write to the original.
        copy.putBytes(0, buffer, offset, length);
        request.wrap(copy, 0, length);
        if (header.wrap(request, 0).schemaId() != MessageHeaderDecoder.SCHEMA_ID || mayPass((Image) frame.context())) {
            aeron.handler.onFragment(request, 0, request.capacity(), frame);
        }
    }

    private boolean mayPass(Image image) {
        if (!StatedLengths.fit(request, BODY + header.blockLength())) {
            return false;
        }
        return switch (header.templateId()) {
            case ConnectRequestDecoder.TEMPLATE_ID ->
                mayWriteTo(ConnectRequestDecoder.responseStreamIdEncodingOffset(), image)
                        && room.mayConnect(image, request, BODY + header.blockLength());
            case AuthConnectRequestDecoder.TEMPLATE_ID ->
                mayWriteTo(AuthConnectRequestDecoder.responseStreamIdEncodingOffset(), image)
                        && room.mayConnect(image, request, BODY + header.blockLength());
            case ReplayRequestDecoder.TEMPLATE_ID ->
                mayWriteTo(ReplayRequestDecoder.replayStreamIdEncodingOffset(), image)
                        && mayReplay(ReplayRequestDecoder.replayTokenEncodingOffset(), image)
                        && hasRoom(ReplayRequestDecoder.replayStreamIdEncodingOffset(), image)
                        && pace();
            case BoundedReplayRequestDecoder.TEMPLATE_ID ->
                mayWriteTo(BoundedReplayRequestDecoder.replayStreamIdEncodingOffset(), image)
                        && mayReplay(BoundedReplayRequestDecoder.replayTokenEncodingOffset(), image)
                        && hasRoom(BoundedReplayRequestDecoder.replayStreamIdEncodingOffset(), image);
            case StopReplayRequestDecoder.TEMPLATE_ID -> isSender(image) && mayStop(image);
            case PurgeSegmentsRequestDecoder.TEMPLATE_ID -> isSender(image) && limitPurge();
            case FindLastMatchingRecordingRequestDecoder.TEMPLATE_ID -> isSender(image) && !answerAboutNode();
            default -> isSender(image);
        };
    }

    /** Aeron refuses a session that it does not know. */
    private boolean isSender(Image image) {
        if (isOfAnother(image)) {
            gate.onForeignMessage(image, "it is not the sender of the archive's session", sessionId());
            return false;
        }
        return true;
    }

    private boolean isOfAnother(Image image) {
        Image opener = aeron.imageOf(sessionId());
        return opener != null && opener != image;
    }

    /** A replay over a response channel is requested on an image of its own, with a random token that Aeron checks. */
    private boolean mayReplay(int tokenOffset, Image image) {
        boolean hasToken = header.blockLength() >= tokenOffset + Long.BYTES
                && request.getLong(BODY + tokenOffset, LITTLE_ENDIAN) != Aeron.NULL_VALUE;
        if (hasToken && isOfAnother(image)) {
            // Where Aeron ignores the token, it must find no session.
            request.putLong(SESSION, Aeron.NULL_VALUE, LITTLE_ENDIAN);
        }
        return isSender(image);
    }

    private boolean hasRoom(int streamOffset, Image image) {
        long correlationId = request.getLong(BODY + ReplayRequestDecoder.correlationIdEncodingOffset(), LITTLE_ENDIAN);
        int streamId = request.getInt(BODY + streamOffset, LITTLE_ENDIAN);
        return room.mayReplay(image, request, BODY + header.blockLength(), sessionId(), correlationId, streamId);
    }

    private boolean pace() {
        paced.onRequest(request);
        return true;
    }

    /** Lets every request pass, so that it gets an answer. Aeron refuses the position that one which goes too far is given. */
    private boolean limitPurge() {
        long recordingId =
                request.getLong(BODY + PurgeSegmentsRequestDecoder.recordingIdEncodingOffset(), LITTLE_ENDIAN);
        int position = BODY + PurgeSegmentsRequestDecoder.newStartPositionEncodingOffset();
        if (!aeron.hasSession(sessionId())
                || !LogPurge.isAllowed(folder, recordingId, request.getLong(position, LITTLE_ENDIAN))) {
            request.putLong(position, Aeron.NULL_VALUE, LITTLE_ENDIAN);
        }
        return true;
    }

    /** Returns false for a real search, which is left to Aeron. */
    private boolean answerAboutNode() {
        FindLastMatchingRecordingRequestDecoder search = new FindLastMatchingRecordingRequestDecoder()
                .wrap(request, BODY, header.blockLength(), header.version());
        boolean isAboutSite = search.streamId() == StatedSite.STREAM_ID;
        if (!isAboutSite && search.streamId() != StatedRole.STREAM_ID || aeron.principalOf(sessionId()) == null) {
            return false;
        }
        long answer = isAboutSite
                ? gate.fence().answer(search.sessionId())
                : gate.role().stated(System.currentTimeMillis()).word();
        aeron.sendOk(sessionId(), search.correlationId(), answer);
        return true;
    }

    private boolean mayStop(Image image) {
        long replayId = request.getLong(REPLAY, LITTLE_ENDIAN);
        if (aeron.isReplayOfAnother(replayId, sessionId())) {
            gate.onForeignMessage(image, "it did not start the replay", replayId);
            return false;
        }
        return true;
    }

    /** In each of these requests the channel is the first field after the block. */
    private boolean mayWriteTo(int streamOffset, Image image) {
        int streamId = request.getInt(BODY + streamOffset, LITTLE_ENDIAN);
        if (!isOwnStream.test(streamId) || image.subscription().channel().startsWith(CommonContext.IPC_CHANNEL)) {
            return true;
        }
        int channel = BODY + header.blockLength() + ReplayRequestDecoder.replayChannelHeaderLength();
        String udp = CommonContext.UDP_CHANNEL;
        if (request.getStringWithoutLengthAscii(channel, udp.length()).equals(udp)) {
            return true;
        }
        gate.onForeignMessage(image, "the archive writes for no client to the node's own stream", streamId);
        return false;
    }

    private long sessionId() {
        return request.getLong(SESSION, LITTLE_ENDIAN);
    }
}
