package org.tallystick.archive.proof;

import static org.tallystick.archive.proof.GrowingTree.TILE;
import static org.tallystick.archive.proof.GrowingTree.TILE_HEIGHT;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import org.tallystick.archive.proof.NoProofException.Reason;
import org.tallystick.client.seal.ConsistencyProof;
import org.tallystick.client.seal.InclusionProof;
import org.tallystick.client.seal.Leaves;
import org.tallystick.client.seal.SealException;
import org.tallystick.client.seal.SealKey;
import org.tallystick.client.seal.SealText;
import org.tallystick.client.seal.SignedCheckpoint;
import org.tallystick.client.seal.TreeHasher;

/**
 * The folder of a seal as of its newest checkpoint, to make proofs from. A sealer may write to it meanwhile. A proof reads a
 * number of hashes that grows with the logarithm of the events, and at most one tile of events.
 */
public final class SealFolder {
    /** Its usual name within the folder of a local cluster. */
    public static final String NAME = "seal";

    /** The newest checkpoint, for readers outside. */
    public static final String CHECKPOINT = "checkpoint";

    public static final String PUBLIC_KEY = "public-key";

    /** The secret of {@link Leaves}, in hexadecimal digits. */
    public static final String SALT = "salt";

    /** See {@link SealState}. */
    public static final String STATE = "state";

    /** The hashes of the full tiles and of all nodes above them, in the order in which they were completed. */
    public static final String HASHES = "hashes";

    /**
     * For each checkpoint that ends inside a full tile, by rising size: the size, the hash of its last leaf, and that leaf's
     * siblings within the tile. With them a consistency proof needs no events, which may be purged.
     */
    public static final String PATHS = "paths";

    private static final int HASH = TreeHasher.LENGTH;

    public static final int PATH_LENGTH = Long.BYTES + (1 + TILE_HEIGHT) * HASH;

    private final Path path;
    private final SealState state;

    private SealFolder(Path path, SealState state) {
        this.path = path;
        this.state = state;
    }

    /** Whether a checkpoint was signed there. */
    public static boolean exists(Path path) {
        return !Files.notExists(path.resolve(STATE));
    }

    public static SealFolder open(Path path) {
        if (!exists(path)) {
            throw new NoProofException(Reason.NO_SEAL, "no checkpoint has been signed; 'tally seal run' signs them");
        }
        Path file = path.resolve(STATE);
        try {
            return new SealFolder(path, SealState.parse(Files.readAllBytes(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException(
                    file + " cannot be used: " + e.getMessage() + ". Put back a copy of the whole folder", e);
        }
    }

    /** A folder whose files are complete for a state that it does not hold yet. */
    public static SealFolder asOf(Path path, SealState state) {
        return new SealFolder(path, state);
    }

    /** Opens a folder that the user named: the failure names it. */
    public static SealFolder openNamed(Path path) {
        if (!exists(path)) {
            throw new IllegalStateException(path + " has no seal with a checkpoint; 'tally seal run' makes one");
        }
        return open(path);
    }

    /** Reads a file such as {@link #SALT}. */
    public static byte[] readSalt(Path file) {
        return SealText.read(file, text -> {
            if (!text.matches("\\p{XDigit}{" + 2 * Leaves.SECRET_LENGTH + "}\n")) {
                throw new SealException("expected the salt of a seal: 64 hexadecimal digits");
            }
            return HexFormat.of().parseHex(text.strip());
        });
    }

    /** Bytes of the file {@link #HASHES} for so many full tiles. */
    public static long hashesLength(long tiles) {
        return (2 * tiles - Long.bitCount(tiles)) * HASH;
    }

    /** The record of the file {@link #PATHS} for a checkpoint that ends in a tile. */
    public static byte[] pathRecord(long size, Nodes tile) {
        ByteBuffer record = ByteBuffer.allocate(PATH_LENGTH).putLong(size).put(tile.hash(0, size - 1));
        for (int height = 0; height < TILE_HEIGHT; height++) {
            record.put(tile.hash(height, size - 1 >> height ^ 1));
        }
        return record.array();
    }

    public Path path() {
        return path;
    }

    public SealState state() {
        return state;
    }

    public SignedCheckpoint checkpoint() {
        return state.checkpoint();
    }

    public SealKey key() {
        return SealText.read(path.resolve(PUBLIC_KEY), SealKey::parse);
    }

    public byte[] salt() {
        return readSalt(path.resolve(SALT));
    }

    /** Hash of a full tile, or of a node above full tiles. */
    public byte[] stored(int height, long index) {
        int above = height - TILE_HEIGHT;
        return read(HASHES, hashesLength((index + 1 << above) - 1) + (long) above * HASH, HASH);
    }

    /** Throws a {@link SealException} unless its key signed its checkpoint, and its salt and all tiles belong to that. */
    public void verify() {
        key().verify(checkpoint());
        if (state.saltCheck() != SealState.checkOf(salt())) {
            throw new SealException(path.resolve(SALT) + " is not the salt of this seal");
        }
        if (!Arrays.equals(
                new GrowingTree(state.size(), this::fromTiles, state.openHashes()).root(),
                checkpoint().root())) {
            throw new SealException(path.resolve(HASHES) + " does not give the root of the checkpoint");
        }
    }

    /** As {@link #stored}, but computed from the hashes of the tiles. */
    private byte[] fromTiles(int height, long index) {
        return height == TILE_HEIGHT
                ? stored(height, index)
                : new TreeHasher().node(fromTiles(height - 1, 2 * index), fromTiles(height - 1, 2 * index + 1));
    }

    public void requireSealed(long seq) {
        if (seq > state.size()) {
            throw new NoProofException(
                    Reason.NOT_SEALED_YET,
                    "event " + seq + " is not sealed yet; the seal ends at event " + state.size());
        }
    }

    /** The proof of a sealed event. It is verified, so that a seal of a diverged history gives none. */
    public InclusionProof inclusion(long seq, Leaves.Part part, EventRange events) {
        requireSealed(seq);
        long tile = (seq - 1) / TILE;
        boolean isOpen = tile == state.size() / TILE;
        long first = isOpen ? seq : tile * TILE + 1;
        TileReader reader = new TileReader(leavesFrom(first), first, isOpen ? seq : (tile + 1) * TILE, seq, part);
        Nodes nodes = nodes(GrowingTree.nodesOf(reader.read(events)));
        InclusionProof proof =
                new InclusionProof(reader.extra(), seq - 1, nodes.inclusion(seq - 1, state.size()), checkpoint());
        SealKey key = key();
        try {
            proof.verify(key);
        } catch (SealException e) {
            throw mismatch(e);
        }
        return proof;
    }

    /**
     * The proof that the newest checkpoint extends the tree of a size. Events are read only if this folder has not signed
     * that size; they may be null.
     */
    public ConsistencyProof consistency(long oldSize, EventRange events) {
        if (oldSize > state.size()) {
            throw new NoProofException(
                    Reason.NOT_SEALED_YET,
                    "the seal has " + state.size() + " events, fewer than " + oldSize
                            + ". A checkpoint of that size is of"
                            + " another generation, or this copy of the seal is behind" + restoreHint());
        }
        boolean needsTile = oldSize % TILE != 0 && oldSize / TILE < state.size() / TILE;
        Nodes nodes = nodes(needsTile ? tileAround(oldSize, events) : null);
        ConsistencyProof proof = new ConsistencyProof(oldSize, nodes.consistency(oldSize, state.size()), checkpoint());
        if (oldSize > 0 && !proof.leadsFrom(nodes.range(0, oldSize))) {
            throw mismatch(null);
        }
        return proof;
    }

    /** Ends a message about a checkpoint that may be from before the last restore; empty if there was none. */
    String restoreHint() {
        List<SealedRestore> restores = state.restores();
        return restores.isEmpty()
                ? ""
                : "; " + restores.get(restores.size() - 1).text();
    }

    private HistoryLeaves leavesFrom(long seq) {
        return new HistoryLeaves(salt(), state.restoresBefore(seq));
    }

    /** The hashes that a record gives for the first leaves of a tile. */
    public byte[] leafHashes(long tile, int count, EventRange events) {
        long first = tile * TILE + 1;
        return Arrays.copyOf(
                new TileReader(leavesFrom(first), first, first + count - 1, 0, null).read(events), count * HASH);
    }

    /** How many records of the file {@link #PATHS} are of smaller checkpoints. */
    public long pathsBefore(long size) {
        long low = 0;
        long high = state.paths();
        while (low < high) {
            long middle = low + high >>> 1;
            if (pathSize(middle) < size) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private long pathSize(long index) {
        return ByteBuffer.wrap(read(PATHS, index * PATH_LENGTH, Long.BYTES)).getLong();
    }

    /** What {@link SealState#signedSizes} was when the tree had a size. */
    public BitSet signedSizesAt(long size) {
        int open = (int) (size % TILE);
        if (size / TILE == state.size() / TILE) {
            return state.signedSizes().get(0, open + 1);
        }
        BitSet sizes = new BitSet();
        LongStream.range(pathsBefore(size - open), pathsBefore(size + 1))
                .forEach(index -> sizes.set((int) (pathSize(index) % TILE)));
        return sizes;
    }

    private static NoProofException mismatch(Throwable cause) {
        return new NoProofException(
                Reason.SEAL_MISMATCH,
                "the record does not match the seal: it was restored or changed, or the seal is damaged or of another"
                        + " exchange. 'tally log verify --seal' shows where",
                cause);
    }

    /** The whole tree, as far as a proof about one full tile needs it. */
    private Nodes nodes(Nodes fullTile) {
        Nodes open = GrowingTree.nodesOf(state.openHashes());
        return (height, index) -> height >= TILE_HEIGHT
                ? stored(height, index)
                : ((index << height) / TILE == state.size() / TILE ? open : fullTile).hash(height, index);
    }

    private Nodes tileAround(long size, EventRange events) {
        long at = pathsBefore(size);
        if (at < state.paths() && pathSize(at) == size) {
            byte[] record = read(PATHS, at * PATH_LENGTH, PATH_LENGTH);
            return (height, index) -> onPath(record, size - 1, height, index);
        }
        if (events == null) {
            throw new NoProofException(
                    Reason.UNKNOWN_CHECKPOINT, "this seal knows no checkpoint of " + size + " events" + restoreHint());
        }
        return GrowingTree.nodesOf(leafHashes(size / TILE, TILE, events));
    }

    /** A node is a sibling on the leaf's path, or ends with the leaf. */
    private static byte[] onPath(byte[] record, long leaf, int height, long index) {
        boolean isSibling = index != leaf >> height;
        if (isSibling || height == 0) {
            int offset = Long.BYTES + (isSibling ? 1 + height : 0) * HASH;
            return Arrays.copyOfRange(record, offset, offset + HASH);
        }
        return new TreeHasher()
                .node(onPath(record, leaf, height - 1, 2 * index), onPath(record, leaf, height - 1, 2 * index + 1));
    }

    private byte[] read(String name, long position, int length) {
        Path file = path.resolve(name);
        try (FileChannel channel = FileChannel.open(file)) {
            ByteBuffer bytes = ByteBuffer.allocate(length);
            while (bytes.hasRemaining()) {
                if (channel.read(bytes, position + bytes.position()) < 0) {
                    throw new EOFException(file + " is truncated. Put back a copy of the whole folder");
                }
            }
            return bytes.array();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
