package org.tallystick.engine.book;

/**
 * Ordered map from rank, an unsigned number, to level handle: a trie of nodes with 64 children, whose use stands in one
 * word of bits. Idle levels are found by key only. Every node but a leaf has at least two children, so a key takes at
 * most two nodes, however far it is from the others.
 */
final class PriceTrie {
    private static final int NONE = Levels.NONE;
    private static final int BITS = TrieNodes.FANOUT_BITS;
    private static final int MASK = TrieNodes.FANOUT - 1;
    private static final int MAX_DEPTH = 11;

    private final TrieNodes nodes;
    private final int[] path = new int[MAX_DEPTH];
    private int root = NONE;

    PriceTrie(TrieNodes nodes) {
        this.nodes = nodes;
    }

    boolean isEmpty() {
        return root == NONE;
    }

    /** Level at this key, in use or idle, or {@link Levels#NONE}. */
    int find(long key) {
        int node = root;
        while (node != NONE && !isLeaf(node)) {
            node = nodes.child(node, slot(node, key));
        }
        return node != NONE && covers(node, key) ? nodes.child(node, slot(node, key)) : NONE;
    }

    /** Adds a key that is not held, and answers the leaf that holds it until it is removed. */
    int insert(long key, int level) {
        int parent = NONE;
        int node = root;
        while (node != NONE && covers(node, key) && !isLeaf(node)) {
            parent = node;
            node = nodes.child(node, slot(node, key));
        }
        if (node == NONE || !covers(node, key)) {
            int leaf = nodes.allocate(key, 0);
            link(parent, key, node == NONE ? leaf : branch(node, leaf));
            node = leaf;
        }
        nodes.set(node, slot(node, key), level);
        return node;
    }

    /** A new node above two others, at the highest six bits in which their keys differ. */
    private int branch(int one, int other) {
        int highestBit = 63 - Long.numberOfLeadingZeros(nodes.key(one) ^ nodes.key(other));
        int node = nodes.allocate(nodes.key(one), highestBit / BITS * BITS);
        link(node, nodes.key(one), one);
        link(node, nodes.key(other), other);
        return node;
    }

    /** Makes a node the child of a parent for a key, or the root if there is no parent. */
    private void link(int parent, long key, int node) {
        if (parent == NONE) {
            root = node;
        } else {
            nodes.set(parent, slot(parent, key), node);
        }
    }

    /** Takes out any of the idle levels near a key, of which none is in use; {@link Levels#NONE} where there are no more. */
    int takeIdle(long key) {
        return nodes.takeIdle(path[descend(key)]);
    }

    /** Removes a key that is held, in use or idle, or has just been taken. */
    void remove(long key) {
        int depth = descend(key);
        int leaf = path[depth];
        if (nodes.clear(leaf, slot(leaf, key)) != 0) {
            return;
        }
        nodes.free(leaf);
        if (depth == 0) {
            root = NONE;
            return;
        }
        int parent = path[depth - 1];
        long bits = nodes.clear(parent, slot(parent, key));
        if ((bits & bits - 1) == 0) {
            int slot = Long.numberOfTrailingZeros(bits);
            link(depth == 1 ? NONE : path[depth - 2], key, nodes.child(parent, slot));
            nodes.clear(parent, slot);
            nodes.free(parent);
        }
    }

    /** Level with the greatest key, or {@link Levels#NONE}. */
    int last() {
        return root == NONE ? NONE : lastAmong(root, nodes.bits(root));
    }

    /** Level with the greatest key that has an unpegged order, or {@link Levels#NONE}. */
    int lastUnpegged(Levels levels) {
        return root == NONE ? NONE : lastUnpegged(root, levels);
    }

    private int lastUnpegged(int node, Levels levels) {
        if (nodes.hasOnlyPegs(node)) {
            return NONE;
        }
        for (long rest = nodes.bits(node); rest != 0; rest ^= Long.highestOneBit(rest)) {
            int child = nodes.child(node, 63 - Long.numberOfLeadingZeros(rest));
            int level = isLeaf(node) ? child : lastUnpegged(child, levels);
            if (level != NONE && levels.hasUnpegged(level)) {
                return level;
            }
        }
        nodes.hasOnlyPegs(node, true);
        return NONE;
    }

    /** An unpegged order rests at this held key. */
    void onUnpegged(long key) {
        for (int depth = descend(key); depth >= 0; depth--) {
            nodes.hasOnlyPegs(path[depth], false);
        }
    }

    /** Level with the least key above this held key, or {@link Levels#NONE}. */
    int higher(long key) {
        for (int depth = descend(key); depth >= 0; depth--) {
            int node = path[depth];
            long above = nodes.bits(node) & -2L << slot(node, key);
            if (above != 0) {
                return firstAmong(node, above);
            }
        }
        return NONE;
    }

    /** Level with the greatest key below this held key, or {@link Levels#NONE}. */
    int lower(long key) {
        for (int depth = descend(key); depth >= 0; depth--) {
            int node = path[depth];
            long below = nodes.bits(node) & (1L << slot(node, key)) - 1;
            if (below != 0) {
                return lastAmong(node, below);
            }
        }
        return NONE;
    }

    /** Fills the path to the leaf of this held key and answers the leaf's depth. */
    private int descend(long key) {
        int depth = 0;
        int node = root;
        while (!isLeaf(node)) {
            path[depth++] = node;
            node = nodes.child(node, slot(node, key));
        }
        path[depth] = node;
        return depth;
    }

    /** Level with the least key under those children of a node whose bits are given. */
    private int firstAmong(int from, long children) {
        int node = from;
        long bits = children;
        while (!isLeaf(node)) {
            node = nodes.child(node, Long.numberOfTrailingZeros(bits));
            bits = nodes.bits(node);
        }
        return nodes.child(node, Long.numberOfTrailingZeros(bits));
    }

    private int lastAmong(int from, long children) {
        int node = from;
        long bits = children;
        while (!isLeaf(node)) {
            node = nodes.child(node, 63 - Long.numberOfLeadingZeros(bits));
            bits = nodes.bits(node);
        }
        return nodes.child(node, 63 - Long.numberOfLeadingZeros(bits));
    }

    private boolean isLeaf(int node) {
        return nodes.shift(node) == 0;
    }

    private boolean covers(int node, long key) {
        return (key ^ nodes.key(node)) >>> nodes.shift(node) >>> BITS == 0;
    }

    private int slot(int node, long key) {
        return (int) (key >>> nodes.shift(node)) & MASK;
    }
}
