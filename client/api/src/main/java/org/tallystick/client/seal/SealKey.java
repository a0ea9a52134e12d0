package org.tallystick.client.seal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.tallystick.codecs.keys.VerifyingKey;

/**
 * The public key that verifies the checkpoints of a seal, the signed Merkle tree over an exchange's events. The text
 * format is a verifier key of C2SP signed-note.
 *
 * @param origin the name of the seal and of this key: {@code NAME/id-ID/CLUSTER-ID/GENERATION}, where older seals lack
 *               {@code /id-ID}. A restore from a backup starts a new generation
 * @param key    the Ed25519 key that verifies the checkpoints of that origin
 */
@SuppressWarnings("PMD.DanglingJavadoc") // PMD does not see that a compact constructor has Javadoc.
public record SealKey(String origin, VerifyingKey key) {
    private static final byte ED25519 = 1;
    private static final int ID_LENGTH = 4;
    private static final int MAX_QUOTED = 160;

    /**
     * Creates the public key of a seal.
     *
     * @param origin the seal's name, in printable ASCII without spaces and plus signs
     * @param key    the Ed25519 public key
     * @throws SealException if {@code origin} is empty or has any other character
     */
    public SealKey {
        if (!origin.matches("[!-~&&[^+]]+")) {
            throw new SealException(SealText.quote(origin) + " cannot be the origin of a seal");
        }
    }

    /**
     * {@return the public key parsed from a text}
     *
     * @param text one line, {@code ORIGIN+ID+KEY}
     * @throws SealException if the text is malformed, or the id does not match the origin and the key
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

    /** {@return this key as the line {@code ORIGIN+ID+KEY} and a line feed, which {@link #parse} reads} */
    public String text() {
        return origin + '+' + HexFormat.of().formatHex(id()) + '+' + SealText.base64(typed()) + '\n';
    }

    /**
     * Verifies that a checkpoint was signed with this key. Signatures by other keys, such as witnesses', are ignored.
     *
     * @param checkpoint the checkpoint to verify
     * @throws SealException if the checkpoint has another origin, or this key's signature is missing or invalid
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
     * {@return this Ed25519 key under the origin of another generation of the seal} If {@code other} belongs to another
     * exchange, returns this object unchanged.
     *
     * @param other the origin of the checkpoint to be verified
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
