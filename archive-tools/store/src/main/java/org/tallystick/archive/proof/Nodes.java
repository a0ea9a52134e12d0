package org.tallystick.archive.proof;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.tallystick.client.seal.TreeHasher;

/** The hashes of a tree's complete subtrees, and the proofs of RFC 6962 that are made of them. */
@FunctionalInterface
public interface Nodes {
    /** Hash of the subtree with the leaves from {@code index << height} on. */
    byte[] hash(int height, long index);

    /** Hash of the leaves from one to before another, which must be a node of some tree. */
    default byte[] range(long from, long to) {
        long count = to - from;
        if (Long.bitCount(count) == 1) {
            int height = Long.numberOfTrailingZeros(count);
            return hash(height, from >> height);
        }
        long split = from + Long.highestOneBit(count);
        return new TreeHasher().node(range(from, split), range(split, to));
    }

    /** The siblings on the way from a leaf to the root of a tree. */
    default List<byte[]> inclusion(long index, long size) {
        return path(index + 1, size, true);
    }

    /** What shows that a tree begins with a smaller one. */
    default List<byte[]> consistency(long oldSize, long size) {
        return oldSize == 0 ? List.of() : path(oldSize, size, false);
    }

    /** Goes down towards the leaf before {@code end}: to the leaf itself, or to the first node that ends with it. */
    private List<byte[]> path(long end, long size, boolean isToLeaf) {
        List<byte[]> hashes = new ArrayList<>();
        long from = 0;
        long to = size;
        while (isToLeaf ? to - from > 1 : to != end) {
            long split = from + Long.highestOneBit(to - from - 1);
            if (end <= split) {
                hashes.add(range(split, to));
                to = split;
            } else {
                hashes.add(range(from, split));
                from = split;
            }
        }
        if (!isToLeaf && from > 0) {
            hashes.add(range(from, to));
        }
        Collections.reverse(hashes);
        return hashes;
    }
}
