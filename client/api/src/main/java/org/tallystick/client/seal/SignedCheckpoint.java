package org.tallystick.client.seal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.tallystick.codecs.keys.SigningKey;

/**
 * A signed statement of the size and root hash of a seal, the Merkle tree over an exchange's events (a signed tree
 * head). Trust a checkpoint only after {@link SealKey#verify}. Immutable.
 */
public final class SignedCheckpoint {
    private static final String SIGNATURE = "\u2014 ";
    private static final int BODY_LINES = 3;
    private static final int MAX_SIGNATURES = 100;
    private static final int MIN_SIGNATURE_BYTES = 5;

    private final List<String> body;
    private final List<String> signatures;
    private final long size;
    private final byte[] root;

    private SignedCheckpoint(List<String> body, List<String> signatures) {
        this.body = body;
        this.signatures = signatures;
        this.size = SealText.number(body.get(1), "the size of a checkpoint");
        this.root = SealText.hash(body.get(2));
    }

    /**
     * {@return the checkpoint parsed from a text, not yet verified}
     *
     * @param text in the format C2SP tlog-checkpoint
     * @throws SealException if the text is malformed
     */
    public static SignedCheckpoint parse(String text) {
        List<String> lines = SealText.lines(text);
        int gap = lines.indexOf("");
        if (gap < BODY_LINES || lines.size() - gap - 1 > MAX_SIGNATURES) {
            throw new SealException("expected a checkpoint: origin, size, root hash, an empty line and a signature");
        }
        SignedCheckpoint checkpoint = new SignedCheckpoint(lines.subList(0, gap), lines.subList(gap + 1, lines.size()));
        for (String line : checkpoint.signatures) {
            String[] words = line.split(" ");
            if (!line.startsWith(SIGNATURE)
                    || words.length != 3
                    || SealText.bytes(words[2], "a signature").length < MIN_SIGNATURE_BYTES) {
                throw new SealException(
                        "expected a long dash in UTF-8, a name and a signature, found " + SealText.quote(line));
            }
        }
        return checkpoint;
    }

    /**
     * {@return a new checkpoint, signed with the given key}
     *
     * @param origin the seal's name, as in {@link SealKey#origin}
     * @param size   the number of events in the tree
     * @param root   the tree's root hash, of {@link TreeHasher#LENGTH} bytes
     * @param key    the seal's private key
     * @throws SealException if the origin is invalid, the size is out of range, or the hash has another length
     */
    public static SignedCheckpoint sign(String origin, long size, byte[] root, SigningKey key) {
        List<String> body = List.of(origin, Long.toString(size), SealText.base64(root));
        byte[] id = new SealKey(origin, key.publicKey()).id();
        byte[] signature = ByteBuffer.allocate(id.length + SigningKey.SIGNATURE_LENGTH)
                .put(id)
                .put(key.sign(bytesOf(body)))
                .array();
        return new SignedCheckpoint(body, List.of(SIGNATURE + origin + ' ' + SealText.base64(signature)));
    }

    /** {@return the name of the seal, which must equal the {@link SealKey#origin} of the verifying key} */
    public String origin() {
        return body.get(0);
    }

    /** {@return the number of events covered, which is also the sequence number of the last covered event} */
    public long size() {
        return size;
    }

    /** {@return a copy of the root hash of the Merkle tree over the covered events} */
    public byte[] root() {
        return root.clone();
    }

    /** {@return this checkpoint with all signatures as text, which {@link #parse} reads} */
    public String text() {
        return String.join("\n", body) + "\n\n" + String.join("\n", signatures) + "\n";
    }

    byte[] body() {
        return bytesOf(body);
    }

    /** Each begins with the id of its key. */
    List<byte[]> signaturesOf(String name) {
        return signatures.stream()
                .map(line -> line.split(" "))
                .filter(words -> words[1].equals(name))
                .map(words -> SealText.bytes(words[2], "a signature"))
                .toList();
    }

    private static byte[] bytesOf(List<String> lines) {
        return (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
