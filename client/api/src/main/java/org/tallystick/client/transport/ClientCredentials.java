package org.tallystick.client.transport;

import io.aeron.archive.client.ArchiveException;
import io.aeron.exceptions.AeronException;
import io.aeron.security.CredentialsSupplier;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.keys.Handshake;
import org.tallystick.codecs.keys.Handshake.Challenge;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.keys.StatedSite;
import org.tallystick.codecs.types.RejectReason;

/** What a client shows in one attempt to connect: a key, which it then proves, or with null a name alone. */
@InternalApi
public final class ClientCredentials implements CredentialsSupplier {
    private final ClientKey key;
    private final String name;
    private final boolean isArchive;
    private final int shard;
    private Challenge challenge;
    private long token;
    private long clusterId;
    private SiteCheck site;

    ClientCredentials(ClientKey key, String name, boolean isArchive, int shard) {
        this.shard = shard;
        this.key = key;
        this.name = name;
        this.isArchive = isArchive;
    }

    /** Makes it throw an {@link OutdatedSiteException} at the challenge of an old site. */
    ClientCredentials checkedBy(SiteCheck check) {
        site = check;
        return this;
    }

    public static ClientCredentials ofReader(ClientKey key) {
        return new ClientCredentials(key, "", true, ConnectionConfig.ANY_SHARD);
    }

    /** As {@link #ofReader}, but the archive asks for the proof even where it requires no keys. */
    public static ClientCredentials ofAdministrator(ClientKey key) {
        return new ClientCredentials(key, key == null ? "" : "administrator", true, ConnectionConfig.ANY_SHARD);
    }

    /** The refusal behind a failure to connect to an archive, or null. */
    public static AccessRefusedException refusalOfReader(AeronException failure, ClientKey key) {
        if (key == null
                && failure instanceof ArchiveException e
                && e.errorCode() == ArchiveException.AUTHENTICATION_REJECTED) {
            return new AccessRefusedException(RejectReason.KEY_REQUIRED, null, "");
        }
        return failure instanceof AccessRefusedException refusal ? refusal : null;
    }

    @Override
    public byte[] encodedCredentials() {
        byte[] credentials = key == null
                ? name.getBytes(StandardCharsets.US_ASCII)
                : new Handshake.Hello(key.publicKey().hex(), name).encode();
        return shard == ConnectionConfig.ANY_SHARD ? credentials : new Handshake.ForShard(shard, credentials).encode();
    }

    @Override
    public byte[] onChallenge(byte[] bytes) {
        return respond(bytes, new SecureRandom().nextLong());
    }

    static boolean isName(String text) {
        return text.matches("[ -~]{0," + MessageLimits.MAX_NAME_LENGTH + "}");
    }

    /** Checks that the challenge is for what was asked, and signs it with this token. */
    byte[] respond(byte[] bytes, long connectionToken) {
        Challenge told = Challenge.decode(bytes);
        if (told != null && told.refusal() == RejectReason.WRONG_SHARD) {
            throw AccessRefusedException.ofWrongShard(shard, told.name());
        }
        Challenge asked = key == null ? null : told;
        clusterId = asked == null ? 0 : asked.clusterId();
        RejectReason refusal = asked == null ? RejectReason.NONE : asked.refusal();

        if (site != null
                && asked != null
                && asked.namesSite()
                && !site.admits(StatedSite.ofNonce(clusterId, asked.nonce()))) {
            throw site.refusal();
        }
        if (refusal == RejectReason.TOO_MANY_ATTEMPTS || refusal == RejectReason.BAD_SIGNATURE) {
            // The own signature was right, so somebody else has got in the way.
            throw new AeronException("the exchange rejected this attempt: " + refusal);
        }
        if (refusal != RejectReason.NONE) {
            throw new AccessRefusedException(refusal, key, name);
        }
        if (asked == null || asked.isArchive() != isArchive || !name.isEmpty() && !name.equals(asked.name())) {
            throw new AeronException("the challenge is for something other than what this client asked for");
        }
        challenge = asked;
        token = connectionToken;
        return challenge.respond(key, token);
    }

    /** What was signed; null where nothing was. */
    public Challenge challenge() {
        return challenge;
    }

    /** The cluster that the challenge named, also where it was a refusal; 0 without a key or a genesis. */
    public long clusterId() {
        return clusterId;
    }

    public long attachmentToken(long attachId) {
        return KeyPrincipal.attachmentToken(token, attachId);
    }
}
