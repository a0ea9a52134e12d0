package org.tallystick.client.seal;

import java.util.List;

/**
 * Shows that a checkpoint has all events of an earlier one, unchanged and in order. Its text is the request
 * {@code add-checkpoint} of C2SP tlog-witness.
 *
 * @param oldSize    of the earlier checkpoint
 * @param hashes     as in RFC 6962, section 2.1.2
 * @param checkpoint the later one
 */
public record ConsistencyProof(long oldSize, List<byte[]> hashes, SignedCheckpoint checkpoint) {
    /** What its text begins with. */
    public static final String HEAD = "old ";

    /**
     * {@return the proof in a text, not yet verified}
     *
     * @param text as {@link #text} gives it
     * @throws SealException if it is malformed
     */
    public static ConsistencyProof parse(String text) {
        List<String> lines = SealText.lines(text);
        if (!lines.get(0).startsWith(HEAD)) {
            throw new SealException("expected a consistency proof, which begins with 'old SIZE'");
        }
        long oldSize = SealText.number(lines.get(0).substring(HEAD.length()), "the old size");
        return new ConsistencyProof(oldSize, SealText.hashes(lines, 1), SealText.checkpoint(lines));
    }

    /** {@return the content of its file} */
    public String text() {
        return SealText.proof(HEAD + oldSize, hashes, checkpoint);
    }

    /**
     * Checks both signatures, and that this proof's checkpoint extends one that was kept.
     *
     * @param key  of the seal
     * @param kept the earlier checkpoint
     * @throws SealException if it does not
     */
    public void verify(SealKey key, SignedCheckpoint kept) {
        verify(key, kept, key);
    }

    /**
     * The same across a restore, which changes the origin. It shows that the restore lost no event of the kept checkpoint.
     *
     * @param key     of this proof's checkpoint
     * @param kept    the earlier checkpoint
     * @param keptKey of the earlier checkpoint
     * @throws SealException if the proof does not show that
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
     * {@return whether the hashes lead from an earlier root to that of the checkpoint} No signature is checked.
     *
     * @param oldRoot hash of the first {@link #oldSize} events
     */
    public boolean leadsFrom(byte[] oldRoot) {
        return new TreeHasher().isPrefix(oldSize, oldRoot, checkpoint.size(), checkpoint.root(), hashes);
    }
}
