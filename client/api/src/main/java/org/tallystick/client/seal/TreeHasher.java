package org.tallystick.client.seal;

import java.security.DigestException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import org.tallystick.base.Sha256;

/** Computes the SHA-256 hashes of a Merkle tree as defined in RFC 6962. Not thread-safe. */
public final class TreeHasher {
    /** The length of a hash in bytes. */
    public static final int LENGTH = 32;

    @SuppressWarnings("PMD.AvoidMessageDigestField") // One thread uses it, for millions of hashes.
    private final MessageDigest digest;

    private final byte[] pair = new byte[1 + 2 * LENGTH];

    /** Creates a hasher with a SHA-256 digest that is not shared. */
    public TreeHasher() {
        digest = Sha256.digest();
        pair[0] = 1;
    }

    /**
     * {@return a new array with the hash of an inner node of the tree}
     *
     * @param left  the hash of the node's left child
     * @param right the hash of the node's right child
     */
    public byte[] node(byte[] left, byte[] right) {
        System.arraycopy(left, 0, pair, 1, LENGTH);
        System.arraycopy(right, 0, pair, 1 + LENGTH, LENGTH);
        return digest.digest(pair);
    }

    /**
     * {@return a new array with the root hash of a complete subtree}
     *
     * @param hashes consecutive leaf hashes of {@link #LENGTH} bytes each; not modified
     * @param first  the index of the subtree's first leaf in {@code hashes}, counted in hashes
     * @param height the height of the subtree, which has 2<sup>height</sup> leaves
     * @param room   scratch space for at least half as many hashes as the subtree has leaves; overwritten
     */
    public byte[] subtree(byte[] hashes, int first, int height, byte[] room) {
        byte[] from = hashes;
        int offset = first * LENGTH;
        for (int count = 1 << height >> 1; count > 0; count >>= 1) {
            for (int i = 0; i < count; i++) {
                System.arraycopy(from, offset + 2 * i * LENGTH, pair, 1, 2 * LENGTH);
                sha256(pair, 0, pair.length, room, i * LENGTH);
            }
            from = room;
            offset = 0;
        }
        return Arrays.copyOfRange(from, offset, offset + LENGTH);
    }

    byte[] leaf(byte[] bytes) {
        digest.update((byte) 0);
        return digest.digest(bytes);
    }

    byte[] sha256(byte[] bytes) {
        return digest.digest(bytes);
    }

    void sha256(byte[] bytes, int offset, int length, byte[] into, int intoOffset) {
        digest.update(bytes, offset, length);
        try {
            digest.digest(into, intoOffset, LENGTH);
        } catch (DigestException e) {
            throw new IllegalStateException(e);
        }
    }

    /** RFC 9162, section 2.1.3.2. */
    boolean includes(long size, byte[] root, long index, byte[] leafHash, List<byte[]> path) {
        return index < size && Arrays.equals(root, climb(index, size - 1, leafHash, path, true));
    }

    /** RFC 9162, section 2.1.4.2: both roots must follow from the same hashes. */
    boolean isPrefix(long oldSize, byte[] oldRoot, long size, byte[] root, List<byte[]> proof) {
        if (oldSize == 0 || oldSize >= size) {
            return proof.isEmpty() && (oldSize == 0 || oldSize == size && Arrays.equals(oldRoot, root));
        }
        boolean isComplete = Long.bitCount(oldSize) == 1;
        if (proof.isEmpty()) {
            return false;
        }
        byte[] start = isComplete ? oldRoot : proof.get(0);
        List<byte[]> path = proof.subList(isComplete ? 0 : 1, proof.size());
        int height = Long.numberOfTrailingZeros(oldSize);
        long index = oldSize - 1 >> height;
        long last = size - 1 >> height;
        return Arrays.equals(root, climb(index, last, start, path, true))
                && Arrays.equals(oldRoot, climb(index, last, start, path, false));
    }

    /**
     * The root above a node, or no bytes if the path has the wrong length. Without the right siblings, it is the root of the
     * tree that ended with that node.
     */
    private byte[] climb(long index, long lastIndex, byte[] start, List<byte[]> path, boolean withRight) {
        byte[] hash = start;
        int used = 0;
        for (long at = index, last = lastIndex; last > 0; at >>= 1, last >>= 1) {
            boolean isRightChild = (at & 1) == 1;
            if (isRightChild || at < last) {
                byte[] sibling = used < path.size() ? path.get(used) : hash;
                used++;
                hash = isRightChild ? node(sibling, hash) : withRight ? node(hash, sibling) : hash;
            }
        }
        return used == path.size() ? hash : new byte[0];
    }
}
