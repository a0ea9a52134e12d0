package org.tallystick.client.seal;

import java.util.List;

/**
 * Shows that a checkpoint has an event, or one side of a trade. Its text is a C2SP tlog-proof.
 *
 * @param extra      the leaf, and for a trade what opens a part of it
 * @param index      of the leaf: the number of the event minus one
 * @param hashes     from the leaf's sibling upwards
 * @param checkpoint that has the event
 */
public record InclusionProof(byte[] extra, long index, List<byte[]> hashes, SignedCheckpoint checkpoint) {
    /** What its text begins with. */
    public static final String HEAD = "c2sp.org/tlog-proof@v1";

    private static final String EXTRA = "extra ";
    private static final String INDEX = "index ";
    private static final int HEAD_LINES = 3;

    /**
     * {@return the proof in a text, not yet verified}
     *
     * @param text as {@link #text} gives it
     * @throws SealException if it is malformed
     */
    public static InclusionProof parse(String text) {
        List<String> lines = SealText.lines(text);
        if (lines.size() < HEAD_LINES
                || !lines.get(0).equals(HEAD)
                || !lines.get(1).startsWith(EXTRA)
                || !lines.get(2).startsWith(INDEX)) {
            throw new SealException(
                    "expected the proof of an event, with the lines '" + HEAD + "', 'extra' and 'index'");
        }
        return new InclusionProof(
                SealText.bytes(lines.get(1).substring(EXTRA.length()), "the leaf"),
                SealText.number(lines.get(2).substring(INDEX.length()), "the index"),
                SealText.hashes(lines, HEAD_LINES),
                SealText.checkpoint(lines));
    }

    /** {@return the content of its file} */
    public String text() {
        return SealText.proof(HEAD + '\n' + EXTRA + SealText.base64(extra) + '\n' + INDEX + index, hashes, checkpoint);
    }

    /**
     * {@return what the proof shows}
     *
     * @param key of the seal
     * @throws SealException if it shows nothing
     */
    public Proven verify(SealKey key) {
        key.verify(checkpoint);
        TreeHasher hasher = new TreeHasher();
        if (!hasher.includes(checkpoint.size(), checkpoint.root(), index, hasher.leaf(Leaves.leafOf(extra)), hashes)) {
            throw new SealException("the checkpoint does not have this event: the proof is damaged or forged");
        }
        Proven proven = Leaves.open(extra, hasher);
        if (proven.seq() != index + 1) {
            throw new SealException("event " + proven.seq() + " is sealed in the place of event " + (index + 1));
        }
        return proven;
    }
}
