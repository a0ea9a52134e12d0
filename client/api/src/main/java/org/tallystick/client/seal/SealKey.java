package org.tallystick.client.seal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.tallystick.codecs.keys.VerifyingKey;

/**
 * The public key of a seal. Its text is a verifier key of C2SP signed-note.
 *
 * @param origin names the seal, as {@code NAME/CLUSTER-ID/GENERATION}; it is also the name of the key
 * @param key    verifies the checkpoints of that origin
 */
@SuppressWarnings("PMD.DanglingJavadoc") // PMD does not see that a compact constructor has Javadoc.
public record SealKey(String origin, VerifyingKey key) {
    private static final byte ED25519 = 1;
    private static final int ID_LENGTH = 4;
    private static final int MAX_QUOTED = 160;

    /**
     * Checks the origin.
     *
     * @param origin printable ASCII without blanks and plus signs
     * @param key    Ed25519
     */
    public SealKey {
        if (!origin.matches("[!-~&&[^+]]+")) {
            throw new SealException(SealText.quote(origin) + " cannot be the origin of a seal");
        }
    }

    /**
     * {@return the key in a text}
     *
     * @param text one line, {@code ORIGIN+ID+KEY}
     * @throws SealException if it is malformed
     */
    public static SealKey parse(String text) {
        List<String> lines = SealText.lines(text);
        String[] parts = lines.get(0).split("\\+", 3);
        if (lines.size() > 1 || parts.length < 3) {
            throw new SealException("expected the public key of a seal: one line, ORIGIN+ID+KEY");
        }
        byte[] typed = SealText.bytes(parts[2], "a key");
        if (typed.length != 1 + VerifyingKey.LENGTH || typed[0] != ED25519) {
            throw new SealException("is not an Ed25519 key");
        }
        SealKey key;
        try {
            key = new SealKey(parts[0], VerifyingKey.of(Arrays.copyOfRange(typed, 1, typed.length)));
        } catch (IllegalArgumentException e) {
            throw new SealException("the key is damaged: " + e.getMessage(), e);
        }
        if (!HexFormat.of().formatHex(key.id()).equalsIgnoreCase(parts[1])) {
            throw new SealException("the key is damaged: its id does not match its origin and its bytes");
        }
        return key;
    }

    /** {@return its line, with a line end} */
    public String text() {
        return origin + '+' + HexFormat.of().formatHex(id()) + '+' + SealText.base64(typed()) + '\n';
    }

    /**
     * Checks that this key has signed a checkpoint. Signatures of other keys, such as those of witnesses, are ignored.
     *
     * @param checkpoint of this origin
     * @throws SealException if it has not
     */
    public void verify(SignedCheckpoint checkpoint) {
        if (!origin.equals(checkpoint.origin())) {
            throw new SealException("the checkpoint is of " + SealText.quote(checkpoint.origin(), MAX_QUOTED)
                    + ", and the key of " + SealText.quote(origin, MAX_QUOTED)
                    + (isOtherGeneration(checkpoint.origin())
                            ? ". The exchange has begun a new generation of its seal, as after a restore from a backup."
                                    + " Events of the earlier one may be lost: keep its key and checkpoints, and ask the operator"
                            : ""));
        }
        byte[] id = id();
        List<byte[]> own = checkpoint.signaturesOf(origin).stream()
                .filter(bytes -> Arrays.equals(bytes, 0, ID_LENGTH, id, 0, ID_LENGTH))
                .toList();
        if (own.isEmpty()) {
            throw new SealException("the checkpoint was not signed with this key");
        }
        for (byte[] bytes : own) {
            if (!key.verify(checkpoint.body(), Arrays.copyOfRange(bytes, ID_LENGTH, bytes.length))) {
                throw new SealException("the signature of the checkpoint is wrong: it was changed after signing");
            }
        }
    }

    /**
     * {@return the same Ed25519 key under the origin of another generation} For an origin of another exchange it is this key.
     *
     * @param other the origin of a checkpoint
     */
    public SealKey forOrigin(String other) {
        return isOtherGeneration(other) ? new SealKey(other, key) : this;
    }

    private boolean isOtherGeneration(String other) {
        return exchangeOf(origin).equals(exchangeOf(other));
    }

    private static String exchangeOf(String origin) {
        return origin.replaceFirst("/[^/]*$", "/").replaceFirst("/id-[0-9a-f]{12}(/[^/]+/)$", "$1");
    }

    byte[] id() {
        byte[] name = (origin + '\n').getBytes(StandardCharsets.US_ASCII);
        byte[] typed = typed();
        byte[] both = ByteBuffer.allocate(name.length + typed.length)
                .put(name)
                .put(typed)
                .array();
        return Arrays.copyOf(new TreeHasher().sha256(both), ID_LENGTH);
    }

    private byte[] typed() {
        return ByteBuffer.allocate(1 + VerifyingKey.LENGTH)
                .put(ED25519)
                .put(key.raw())
                .array();
    }
}
