package org.tallystick.node.access;

import io.aeron.exceptions.AeronException;
import io.aeron.security.CredentialsSupplier;
import java.nio.charset.StandardCharsets;
import org.tallystick.codecs.keys.Handshake;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.types.RejectReason;

/** What a node shows to a leader or an archive, and the key, or null, with which it answers a challenge. */
public record NodeCredentials(byte[] encodedCredentials, SigningKey key) implements CredentialsSupplier {
    /** A name with the nodes' key; alone where that is null. */
    public static NodeCredentials of(String name, SigningKey key) {
        return new NodeCredentials(
                key == null
                        ? name.getBytes(StandardCharsets.US_ASCII)
                        : new Handshake.Hello(key.publicKey().hex(), name).encode(),
                key);
    }

    @Override
    public byte[] onChallenge(byte[] bytes) {
        Handshake.Challenge challenge = Handshake.Challenge.decode(bytes);
        if (key == null || challenge == null || challenge.refusal() != RejectReason.NONE) {
            throw new AeronException(
                    "another node rejected this one" + (challenge == null ? "" : " (" + challenge.refusal() + ")")
                            + ": all need the same nodeKey",
                    AeronException.Category.WARN);
        }
        return challenge.respond(key, 0);
    }
}
