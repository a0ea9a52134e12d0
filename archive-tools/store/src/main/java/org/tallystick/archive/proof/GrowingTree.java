package org.tallystick.archive.proof;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.tallystick.client.seal.Leaves;
import org.tallystick.client.seal.TreeHasher;

/**
 * The right edge of a seal's tree, which is enough to add leaves and to compute the root. A tile is a complete subtree
 * of 256 leaves. The tile that is not full yet is open.
 */
public final class GrowingTree {
    public static final int TILE_HEIGHT = 8;
    public static final int TILE = 1 << TILE_HEIGHT;

    private static final int HASH = TreeHasher.LENGTH;

    /** Is notified of each tile that has become full. */
    @FunctionalInterface
    public interface TileListener {
        /** The completed nodes are the tile's root, then those above it that end with the tile. */
        void onTile(long tile, byte[] leafHashes, List<byte[]> completed);
    }

    private final TreeHasher hasher = new TreeHasher();
    private final byte[] open = new byte[TILE * HASH];
    private final byte[] room = new byte[TILE / 2 * HASH];

    /** By height above a tile. It counts where the number of full tiles has that bit. */
    private final byte[][] edge = new byte[Long.SIZE][];

    private final List<byte[]> completed = new ArrayList<>();
    private long size;

    /** An empty tree. */
    public GrowingTree() {
        this(0, null, new byte[0]);
    }

    /** Resumes after a number of leaves, with the nodes of the full tiles and the leaf hashes of the open one. */
    public GrowingTree(long size, Nodes full, byte[] openHashes) {
        this.size = size;
        long tiles = size >> TILE_HEIGHT;
        for (int height = 0; tiles >> height > 0; height++) {
            if ((tiles >> height & 1) == 1) {
                edge[height] = full.hash(TILE_HEIGHT + height, (tiles >> height) - 1);
            }
        }
        System.arraycopy(openHashes, 0, open, 0, openHashes.length);
    }

    /** The nodes within one tile, whatever its number. */
    public static Nodes nodesOf(byte[] leafHashes) {
        TreeHasher hasher = new TreeHasher();
        byte[] room = new byte[TILE / 2 * HASH];
        return (height, index) -> hasher.subtree(leafHashes, (int) ((index << height) % TILE), height, room);
    }

    public GrowingTree copy() {
        return new GrowingTree(size, (height, index) -> edge[height - TILE_HEIGHT], openHashes());
    }

    public void add(Leaves.Leaf leaf, TileListener listener) {
        leaf.hash(open, (int) (size % TILE) * HASH);
        size++;
        if (size % TILE == 0) {
            long tile = size / TILE - 1;
            int top = Long.numberOfTrailingZeros(tile + 1);
            completed.clear();
            completed.add(hasher.subtree(open, 0, TILE_HEIGHT, room));
            for (int height = 0; height < top; height++) {
                completed.add(hasher.node(edge[height], completed.get(height)));
            }
            edge[top] = completed.get(top);
            listener.onTile(tile, open, completed);
        }
    }

    public long size() {
        return size;
    }

    public byte[] openHashes() {
        return Arrays.copyOf(open, (int) (size % TILE) * HASH);
    }

    /** The tree must have a leaf. */
    public byte[] root() {
        Nodes ofOpen = nodesOf(open);
        Nodes all = (height, index) -> height < TILE_HEIGHT ? ofOpen.hash(height, index) : edge[height - TILE_HEIGHT];
        return all.range(0, size);
    }
}
