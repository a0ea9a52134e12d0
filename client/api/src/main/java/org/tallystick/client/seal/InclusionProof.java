package org.tallystick.client.seal;

import java.util.List;

/**
 * A Merkle proof that a checkpoint covers an event, or one side of a trade. Trust the proof only after {@link #verify}.
 * The text format is C2SP tlog-proof.
 *
 * @param extra      the event's leaf; for a trade, followed by the disclosed {@linkplain Leaves.Part part}
 * @param index      the leaf's index in the tree: the event's sequence number minus one
 * @param hashes     the audit path of SHA-256 hashes, from the leaf's sibling upwards
 * @param checkpoint the checkpoint that covers the event
 */
public record InclusionProof(byte[] extra, long index, List<byte[]> hashes, SignedCheckpoint checkpoint) {
    /** The first line of an inclusion proof's text. */
    public static final String HEAD = "c2sp.org/tlog-proof@v1";

    private static final String EXTRA = "extra ";
    private static final String INDEX = "index ";
    private static final int HEAD_LINES = 3;

    /**
     * {@return the inclusion proof parsed from a text, not yet verified}
     *
     * @param text in the format of {@link #text}
     * @throws SealException if the text is malformed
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

    /** {@return this proof and the checkpoint as text, which {@link #parse} reads} */
    public String text() {
        return SealText.proof(HEAD + '\n' + EXTRA + SealText.base64(extra) + '\n' + INDEX + index, hashes, checkpoint);
    }

    /**
     * Verifies the checkpoint's signature, and that the checkpoint covers the event.
     *
     * @param key the public key that verifies the checkpoint
     * @return the proven event, or the proven side of a trade
     * @throws SealException if the signature is invalid, or the proof is damaged, forged or in an unknown format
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
