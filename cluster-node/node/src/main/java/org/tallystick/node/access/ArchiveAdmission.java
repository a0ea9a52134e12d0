package org.tallystick.node.access;

import io.aeron.Image;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.ConsensusModule;
import io.aeron.logbuffer.LogBufferDescriptor;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.node.capacity.ClientCapacity;
import org.tallystick.node.capacity.EverySecond;
import org.tallystick.node.capacity.IdleImages;
import org.tallystick.node.capacity.SourceQuota;
import org.tallystick.node.driver.DriverNotices;
import org.tallystick.node.internal.ArchiveInternals;

/** Admits the archive's network clients within the node's {@link ClientCapacity}, on the archive's thread. */
public final class ArchiveAdmission {
    /** Below this number of concurrent replays, any reader may start another. */
    private static final int COMMON_REPLAYS = 64;

    /** The size of each of three reserves: for keys with few replays, for members and administrators, and for the node. */
    private static final int RESERVED_REPLAYS = 16;

    /** The limit that Aeron applies. */
    public static final int MAX_REPLAYS = COMMON_REPLAYS + 3 * RESERVED_REPLAYS;

    private static final int GUARANTEED_REPLAYS = 4;

    private final IdleImages idleImages = new IdleImages(ClientCapacity.HANDSHAKE_S);

    /** By the image of each control session. */
    private final Long2ObjectHashMap<SourceQuota.Claim> claims = new Long2ObjectHashMap<>();

    private final Gate gate;
    private final ClientCapacity capacity;
    private final ArchiveInternals aeron;
    private final LongConsumer renewClaim = this::renewClaim;

    ArchiveAdmission(ArchiveInternals aeron, Gate gate) {
        this.gate = gate;
        this.capacity = gate.room();
        this.aeron = aeron;
        if (aeron.requests != null) {
            EverySecond.install(aeron.tracker, () -> {
                DriverNotices.readAll(aeron.client);
                onSecond();
            });
        }
    }

    /** Whether a request to connect may pass. Its channel, at an offset, is rewritten. */
    boolean mayConnect(Image image, UnsafeBuffer request, int channelOffset) {
        if (!image.subscription().equals(aeron.requests)) {
            return true;
        }
        if (claims.containsKey(image.correlationId())) {
            capacity.onDropped(image.sourceIdentity(), "its stream has a session with the archive already");
            return false;
        }
        new ResponseChannel(request, channelOffset)
                .withTermLength(LogBufferDescriptor.TERM_MIN_LENGTH)
                .write();
        SourceQuota.Claim claim = capacity.claimResponse(image.sourceIdentity());
        if (claim != null) {
            claims.put(image.correlationId(), claim);
        }
        return claim != null;
    }

    /** The same for a replay. A client that is rejected gets the reason. */
    boolean mayReplay(
            Image image, UnsafeBuffer request, int channelOffset, long sessionId, long correlationId, int streamId) {
        if (!image.subscription().equals(aeron.requests)) {
            return true;
        }
        byte[] principal = aeron.principalOf(sessionId);
        String reason = rejection(image, principal, streamId);
        if (reason == null) {
            new ResponseChannel(request, channelOffset).write();
            return true;
        }
        capacity.onRejected("a replay to " + image.sourceIdentity(), reason);
        if (principal != null) {
            aeron.sendError(sessionId, correlationId, ArchiveException.MAX_REPLAYS, reason);
        }
        return false;
    }

    private String rejection(Image image, byte[] principal, int streamId) {
        List<byte[]> owners = aeron.replayPrincipals();
        long own =
                owners.stream().filter(owner -> Arrays.equals(principal, owner)).count();
        String key = principal == null ? "" : new String(principal, StandardCharsets.US_ASCII);
        // Without keys, a member is known only by the stream on which it wants the log or the events.
        boolean isMember = gate.areKeysRequired()
                ? gate.isNodeKey(key)
                : streamId == ConsensusModule.Configuration.logStreamId() || streamId == EventStreamFormat.STREAM_ID;
        boolean hasFew = own < GUARANTEED_REPLAYS;
        boolean isPreferred = isMember || hasFew && gate.isAdministrator(key);
        int ofReaders = COMMON_REPLAYS + (hasFew ? RESERVED_REPLAYS : 0);
        int count = owners.size() + capacity.drainingReplays();
        if (count >= (isPreferred ? MAX_REPLAYS - RESERVED_REPLAYS : ofReaders)) {
            return "max concurrent replays reached " + count + ", and this key has " + own + " of them";
        }
        return isMember || capacity.claimReplay(image.sourceIdentity())
                ? null
                : "the node has no room for another replay now; try later, or give it more shared memory";
    }

    private void renewClaim(long imageId) {
        SourceQuota.Claim claim = claims.get(imageId);
        if (claim != null) {
            claim.renew();
            idleImages.onInUse(imageId);
        }
    }

    private void onSecond() {
        aeron.forEachAuthenticatedImage(renewClaim);
        claims.values().removeIf(SourceQuota.Claim::isExpired);
        idleImages.onSecond(aeron.requests);
    }
}
