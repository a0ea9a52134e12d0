package org.tallystick.archive.seal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.tallystick.archive.proof.GrowingTree.TILE;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.tallystick.archive.proof.GrowingTree;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealState;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.seal.Leaves;
import org.tallystick.client.seal.SealKey;
import org.tallystick.client.seal.SealText;
import org.tallystick.client.seal.SignedCheckpoint;
import org.tallystick.codecs.keys.SigningKey;

/**
 * Adds events to the tree in a seal's folder, and signs it. It only ever appends to the tree of the last checkpoint, and a
 * checkpoint is published only with all that is needed to extend it.
 */
public final class SealWriter implements AutoCloseable {
    private static final String DEFAULT_NAME = "tallystick";
    private static final String PUBLIC = "rw-r--r--";

    /** A gateway that runs as another user needs the salt, and can be given the group. */
    private static final String FOR_GROUP = "rw-r-----";

    private final SealFiles files;
    private final GrowingTree.TileListener onTile = this::onTile;
    private SigningKey key;
    private String name = DEFAULT_NAME;
    private int generation = 1;
    private Leaves leaves;
    private long saltCheck;
    private GrowingTree tree = new GrowingTree();
    private BitSet signedSizes = new BitSet();
    private long pathCount;
    private FileChannel hashesFile;
    private FileChannel pathsFile;
    private OutputStream hashes;
    private OutputStream paths;
    private SealState state;

    private SealWriter(SealFiles files) {
        this.files = files;
    }

    /** Locks the folder, and makes what a new seal needs. */
    public static SealWriter open(SealTerms terms) throws IOException {
        SigningKey named = terms.keyFile() == null ? null : SigningKey.read(terms.keyFile());
        SealWriter writer = new SealWriter(new SealFiles(terms.folder()));
        try {
            writer.chooseOrigin(terms);
            writer.key = named == null ? writer.ownKey() : named;
            writer.load();
            return writer;
        } catch (IOException | RuntimeException e) {
            writer.close();
            throw e;
        }
    }

    private void chooseOrigin(SealTerms terms) throws IOException {
        files.finishRetiring();
        SignedCheckpoint last = lastIn(files.folder);
        Path earlier = files.lastGeneration();
        SignedCheckpoint known = last != null || earlier == null ? last : lastIn(earlier);
        if (known != null) {
            String origin = known.origin();
            int end = origin.lastIndexOf('/');
            name = origin.substring(0, origin.lastIndexOf('/', end - 1));
            generation = Integer.parseInt(origin.substring(end + 1)) + (last == null ? 1 : 0);
        }
        if (terms.generation() != 0 && terms.generation() < generation) {
            throw new IllegalStateException(
                    files.folder + " is at generation " + generation + " already: leave out --generation");
        }
        if (last != null && terms.generation() > generation) {
            files.retire(generation);
        } else if (last != null && terms.name() != null && !terms.name().equals(name)) {
            throw new IllegalStateException(files.folder + " signs as " + last.origin()
                    + ". Leave out --name; only a new generation can have another");
        }
        generation = Math.max(generation, terms.generation());
        name = terms.name() == null ? name : terms.name();
    }

    private static SignedCheckpoint lastIn(Path folder) {
        Path file = folder.resolve(SealFolder.CHECKPOINT);
        if (Files.exists(file)) {
            return SealText.read(file, SignedCheckpoint::parse);
        }
        return SealFolder.exists(folder) ? SealFolder.open(folder).checkpoint() : null;
    }

    private SigningKey ownKey() throws IOException {
        if (!files.has(SealFiles.SIGNING_KEY)) {
            if (files.has(SealFolder.STATE)) {
                throw new IllegalStateException(
                        files.folder + " has no " + SealFiles.SIGNING_KEY + ": name its key with --signing-key");
            }
            files.replace(SealFiles.SIGNING_KEY, SigningKey.generate().pem().getBytes(UTF_8), "rw-------");
        }
        return SigningKey.read(files.folder.resolve(SealFiles.SIGNING_KEY));
    }

    private void load() throws IOException {
        SignedCheckpoint published = lastIn(files.folder);
        SealFolder folder = files.has(SealFolder.STATE) ? SealFolder.open(files.folder) : null;
        if (published != null && (folder == null || folder.state().size() < published.size())) {
            throw new IllegalStateException(files.folder.resolve(SealFolder.STATE) + " is missing, or older than the"
                    + " checkpoint. Put back a copy of the whole folder, or start over with --generation "
                    + (generation + 1));
        }
        if (folder == null) {
            byte[] secret = new byte[Leaves.SECRET_LENGTH];
            new SecureRandom().nextBytes(secret);
            files.replace(SealFolder.SALT, (HexFormat.of().formatHex(secret) + "\n").getBytes(UTF_8), FOR_GROUP);
        }
        byte[] salt = SealFolder.readSalt(files.folder.resolve(SealFolder.SALT));
        leaves = new Leaves(salt);
        saltCheck = SealState.checkOf(salt);
        if (folder != null) {
            resume(folder);
        }
        hashesFile = files.appendTo(SealFolder.HASHES, SealFolder.hashesLength(tree.size() / TILE));
        pathsFile = files.appendTo(SealFolder.PATHS, pathCount * SealFolder.PATH_LENGTH);
        hashes = new BufferedOutputStream(Channels.newOutputStream(hashesFile));
        paths = new BufferedOutputStream(Channels.newOutputStream(pathsFile));
    }

    private void resume(SealFolder folder) throws IOException {
        state = folder.state();
        if (!folder.key().key().equals(key.publicKey())) {
            throw new IllegalStateException(files.folder + " was signed with "
                    + folder.key().key().fingerprint() + ", not with " + key + ": name that key with --signing-key");
        }
        folder.key().verify(state.checkpoint());
        tree = new GrowingTree(state.size(), folder::stored, state.openHashes());
        if (!Arrays.equals(tree.root(), state.checkpoint().root())) {
            throw new IllegalStateException(files.folder.resolve(SealFolder.HASHES)
                    + " does not give the root of the last checkpoint. Put back a copy of the whole folder");
        }
        if (state.saltCheck() != saltCheck) {
            throw new IllegalStateException(files.folder.resolve(SealFolder.SALT)
                    + " is not the salt of this seal. Put back a copy of the whole folder");
        }
        signedSizes = (BitSet) state.signedSizes().clone();
        pathCount = state.paths();
        publish();
    }

    public Path folder() {
        return files.folder;
    }

    int generation() {
        return generation;
    }

    /** As of the last checkpoint; null before the first. */
    public SealState state() {
        return state;
    }

    void add(long seq, int topic, DirectBuffer frame, int offset, int length) {
        if (seq != tree.size() + 1) {
            throw new IllegalStateException("event " + seq + " cannot follow event " + tree.size() + " in the seal");
        }
        tree.add(leaves.of(seq, topic, frame, offset, length), onTile);
    }

    private void onTile(long tile, byte[] leafHashes, List<byte[]> completed) {
        try {
            for (byte[] hash : completed) {
                hashes.write(hash);
            }
            for (int at = signedSizes.nextSetBit(1); at > 0; at = signedSizes.nextSetBit(at + 1)) {
                paths.write(SealFolder.pathRecord(tile * TILE + at, GrowingTree.nodesOf(leafHashes)));
                pathCount++;
            }
            signedSizes.clear();
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }

    /** Signs all events so far. The cluster's id counts only for the first checkpoint. */
    void sign(long clusterId, Checkpoint place, long logTimeNs) {
        String origin = state == null
                ? String.format("%s/%016x/%d", name, clusterId, generation)
                : state.checkpoint().origin();
        signedSizes.set((int) (tree.size() % TILE));
        SealState next = new SealState(
                SignedCheckpoint.sign(origin, tree.size(), tree.root(), key),
                place,
                logTimeNs,
                saltCheck,
                pathCount,
                (BitSet) signedSizes.clone(),
                tree.openHashes());
        try {
            if (state == null) {
                files.replace(
                        SealFolder.PUBLIC_KEY,
                        new SealKey(origin, key.publicKey()).text().getBytes(UTF_8),
                        PUBLIC);
            }
            hashes.flush();
            paths.flush();
            hashesFile.force(false);
            pathsFile.force(false);
            files.replace(SealFolder.STATE, next.bytes(), PUBLIC);
            state = next;
            publish();
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }

    private void publish() throws IOException {
        files.replace(SealFolder.CHECKPOINT, state.checkpoint().text().getBytes(UTF_8), PUBLIC);
    }

    private IllegalStateException cannotWrite(IOException cause) {
        return new IllegalStateException(
                "cannot write to " + files.folder + ": " + cause.getMessage()
                        + ". The last checkpoint remains valid, and the command can be repeated",
                cause);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(hashesFile, pathsFile, files);
    }
}
