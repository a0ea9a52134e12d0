package org.tallystick.client.seal;

import java.util.List;

/**
 * A Merkle proof that a checkpoint covers all events of an earlier checkpoint, unchanged and in order. Trust the proof
 * only after {@link #verify(SealKey, SignedCheckpoint)}. The text format is the request {@code add-checkpoint} of C2SP
 * tlog-witness.
 *
 * @param oldSize    the number of events that the earlier checkpoint covers
 * @param hashes     the proof's SHA-256 hashes, as in RFC 6962, section 2.1.2
 * @param checkpoint the later checkpoint
 */
public record ConsistencyProof(long oldSize, List<byte[]> hashes, SignedCheckpoint checkpoint) {
    /** The prefix of a consistency proof's text. */
    public static final String HEAD = "old ";

    /**
     * {@return the consistency proof parsed from a text, not yet verified}
     *
     * @param text in the format of {@link #text}
     * @throws SealException if the text is malformed
     */
    public static ConsistencyProof parse(String text) {
        List<String> lines = SealText.lines(text);
        if (!lines.get(0).startsWith(HEAD)) {
            throw new SealException("expected a consistency proof, which begins with 'old SIZE'");
        }
        long oldSize = SealText.number(lines.get(0).substring(HEAD.length()), "the old size");
        return new ConsistencyProof(oldSize, SealText.hashes(lines, 1), SealText.checkpoint(lines));
    }

    /** {@return this proof and the later checkpoint as text, which {@link #parse} reads} */
    public String text() {
        return SealText.proof(HEAD + oldSize, hashes, checkpoint);
    }

    /**
     * Verifies the signatures of both checkpoints, and that this proof's checkpoint extends the earlier one.
     *
     * @param key  the public key that verifies both checkpoints
     * @param kept the earlier checkpoint, which the caller has stored
     * @throws SealException if a signature is invalid, or the proof does not lead from {@code kept}
     */
    public void verify(SealKey key, SignedCheckpoint kept) {
        verify(key, kept, key);
    }

    /**
     * Verifies both signatures, each with a separate key, and that this proof's checkpoint extends the earlier one. Use
     * this after the exchange was restored from a backup, which changes the {@linkplain SealKey#origin origin}. Success
     * shows that the restore lost no event of the earlier checkpoint.
     *
     * @param key     the public key that verifies this proof's checkpoint
     * @param kept    the earlier checkpoint, which the caller has stored
     * @param keptKey the public key that verifies {@code kept}
     * @throws SealException if a signature is invalid, or the proof does not lead from {@code kept}
     */
    public void verify(SealKey key, SignedCheckpoint kept, SealKey keptKey) {
        keptKey.verify(kept);
        key.verify(checkpoint);
        if (kept.size() != oldSize) {
            throw new SealException("the proof starts at " + oldSize + " events, and the kept checkpoint has "
                    + kept.size() + ": ask for the proof from " + kept.size());
        }
        if (!leadsFrom(kept.root())) {
            if (!kept.origin().equals(checkpoint.origin())) {
                throw new SealException("the checkpoint is of another generation, as after a restore from a backup,"
                        + " and does not have all " + oldSize
                        + " events of the kept one. Keep both files, and ask the operator which events were lost");
            }
            throw new SealException(
                    "the checkpoint of " + checkpoint.size() + " events does not follow from the kept one of " + oldSize
                            + ". The proof is damaged, or the exchange has changed its record: keep both files");
        }
    }

    /**
     * {@return whether the hashes lead from an earlier root hash to the checkpoint's root hash} Checks no signature.
     *
     * @param oldRoot the root hash of the tree of the first {@link #oldSize} events
     */
    public boolean leadsFrom(byte[] oldRoot) {
        return new TreeHasher().isPrefix(oldSize, oldRoot, checkpoint.size(), checkpoint.root(), hashes);
    }
}
