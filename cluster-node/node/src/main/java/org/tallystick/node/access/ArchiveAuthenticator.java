package org.tallystick.node.access;

import io.aeron.archive.codecs.ArchiveIdRequestDecoder;
import io.aeron.archive.codecs.BoundedReplayRequestDecoder;
import io.aeron.archive.codecs.CloseSessionRequestDecoder;
import io.aeron.archive.codecs.FindLastMatchingRecordingRequestDecoder;
import io.aeron.archive.codecs.KeepAliveRequestDecoder;
import io.aeron.archive.codecs.ListRecordingRequestDecoder;
import io.aeron.archive.codecs.ListRecordingsForUriRequestDecoder;
import io.aeron.archive.codecs.ListRecordingsRequestDecoder;
import io.aeron.archive.codecs.MaxRecordedPositionRequestDecoder;
import io.aeron.archive.codecs.PurgeSegmentsRequestDecoder;
import io.aeron.archive.codecs.RecordingPositionRequestDecoder;
import io.aeron.archive.codecs.ReplayRequestDecoder;
import io.aeron.archive.codecs.ReplayTokenRequestDecoder;
import io.aeron.archive.codecs.StartPositionRequestDecoder;
import io.aeron.archive.codecs.StopPositionRequestDecoder;
import io.aeron.archive.codecs.StopReplayRequestDecoder;
import io.aeron.security.AuthorisationService;
import io.aeron.security.CredentialsSupplier;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Set;
import org.tallystick.codecs.keys.Handshake;
import org.tallystick.codecs.types.RejectReason;

/**
 * Lets only the node's own parts change its archive. All others, the other nodes too, may list and replay: with a key
 * where keys are required. An administrator's key may also purge, as far as {@link ArchiveGuard} allows.
 */
public final class ArchiveAuthenticator extends KeyAuthenticator implements AuthorisationService {
    private static final Set<Integer> READING = Set.of(
            ArchiveIdRequestDecoder.TEMPLATE_ID,
            BoundedReplayRequestDecoder.TEMPLATE_ID,
            CloseSessionRequestDecoder.TEMPLATE_ID,
            FindLastMatchingRecordingRequestDecoder.TEMPLATE_ID,
            KeepAliveRequestDecoder.TEMPLATE_ID,
            ListRecordingRequestDecoder.TEMPLATE_ID,
            ListRecordingsRequestDecoder.TEMPLATE_ID,
            ListRecordingsForUriRequestDecoder.TEMPLATE_ID,
            MaxRecordedPositionRequestDecoder.TEMPLATE_ID,
            RecordingPositionRequestDecoder.TEMPLATE_ID,
            ReplayRequestDecoder.TEMPLATE_ID,
            ReplayTokenRequestDecoder.TEMPLATE_ID,
            StartPositionRequestDecoder.TEMPLATE_ID,
            StopPositionRequestDecoder.TEMPLATE_ID,
            StopReplayRequestDecoder.TEMPLATE_ID);

    /** Never leaves the node's process and its shared memory. */
    private final byte[] secret = new byte[Handshake.NONCE_LENGTH];

    public ArchiveAuthenticator(Gate gate) {
        super(gate, true);
        new SecureRandom().nextBytes(secret);
        // By their first byte, credentials are a hello or name a shard.
        secret[0] = 0;
    }

    /** What the node's own parts show. */
    public CredentialsSupplier ownCredentials() {
        return new NodeCredentials(secret, null);
    }

    @Override
    byte[] unproven(byte[] credentials) {
        if (MessageDigest.isEqual(secret, credentials)) {
            return secret;
        }
        // A reader's hello has no name. One with a name wants its key to count, in order to purge.
        Handshake.Hello hello = Handshake.Hello.decode(credentials);
        return gate.areKeysRequired() || hello != null && !hello.name().isEmpty() ? null : new byte[0];
    }

    @Override
    RejectReason admit(String name, String publicKey) {
        return gate.admitReader(publicKey);
    }

    @Override
    byte[] proven(String name, String publicKey, long token) {
        return publicKey.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public boolean isAuthorised(int protocolId, int actionId, Object type, byte[] principal) {
        if (MessageDigest.isEqual(secret, principal)) {
            return true;
        }
        RejectReason reason = principal != null && (READING.contains(actionId) || mayPurge(actionId, principal))
                ? RejectReason.NONE
                : RejectReason.NOT_AUTHORIZED;
        if (reason == RejectReason.NONE && gate.areKeysRequired()) {
            reason = gate.admitReader(new String(principal, StandardCharsets.US_ASCII));
        }
        if (reason != RejectReason.NONE) {
            gate.onRefused("request " + actionId + " to the archive", reason, System.currentTimeMillis());
        }
        return reason == RejectReason.NONE;
    }

    private boolean mayPurge(int actionId, byte[] principal) {
        return actionId == PurgeSegmentsRequestDecoder.TEMPLATE_ID
                && gate.isAdministrator(new String(principal, StandardCharsets.US_ASCII));
    }
}
