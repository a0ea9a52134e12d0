package org.tallystick.archive.proof;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.tallystick.client.seal.Leaves;
import org.tallystick.client.seal.TreeHasher;

/**
 * The leaves of consecutive events. The secret changes at each restore: event numbers are used again, and the proof of a lost
 * event shows the salt of its number.
 */
public final class HistoryLeaves {
    private final byte[] salt;
    private List<SealedRestore> restores = List.of();
    private Leaves leaves;

    /** Begins after these restores. */
    public HistoryLeaves(byte[] salt, List<SealedRestore> earlier) {
        this.salt = salt.clone();
        this.leaves = new Leaves(salt);
        earlier.forEach(this::onRestore);
    }

    /** As {@link Leaves#of}. */
    public Leaves.Leaf of(long seq, int topic, int templateId, DirectBuffer frame, int offset, int length) {
        SealedRestore restore = SealedRestore.of(seq, templateId, frame, offset);
        if (restore != null) {
            onRestore(restore);
        }
        return leaves.of(seq, topic, frame, offset, length);
    }

    private void onRestore(SealedRestore restore) {
        restores = Stream.concat(restores.stream(), Stream.of(restore)).toList();
        ByteBuffer generation = ByteBuffer.allocate(TreeHasher.LENGTH).order(ByteOrder.LITTLE_ENDIAN);
        leaves = new Leaves(new TreeHasher()
                .node(salt, generation.putLong(restore.generation()).array()));
    }

    /** All so far, the oldest first. */
    public List<SealedRestore> restores() {
        return restores;
    }

    /** Null if there was none. */
    public SealedRestore lastRestore() {
        return restores.isEmpty() ? null : restores.get(restores.size() - 1);
    }
}
