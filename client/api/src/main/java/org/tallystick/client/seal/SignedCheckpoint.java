package org.tallystick.client.seal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.tallystick.codecs.keys.SigningKey;

/** A signed statement of how many events a seal has, and of their root hash. Believe it after {@link SealKey#verify}. */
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
     * {@return the checkpoint in a text, not yet verified}
     *
     * @param text in the format C2SP tlog-checkpoint
     * @throws SealException if it is malformed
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
     * {@return a new checkpoint}
     *
     * @param origin of the seal
     * @param size   number of events
     * @param root   hash of their tree
     * @param key    of the seal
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

    /** {@return the name of the seal} */
    public String origin() {
        return body.get(0);
    }

    /** {@return the number of events, which is also the number of the last one} */
    public long size() {
        return size;
    }

    /** {@return the hash of the tree of these events} */
    public byte[] root() {
        return root.clone();
    }

    /** {@return its text, with all signatures} */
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
