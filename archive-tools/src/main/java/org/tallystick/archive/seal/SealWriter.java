package org.tallystick.archive.seal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.tallystick.archive.proof.GrowingTree.TILE;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.tallystick.archive.proof.GrowingTree;
import org.tallystick.archive.proof.HistoryLeaves;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealGenerations;
import org.tallystick.archive.proof.SealOrigin;
import org.tallystick.archive.proof.SealState;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.seal.Leaves;
import org.tallystick.client.seal.SealKey;
import org.tallystick.client.seal.SignedCheckpoint;
import org.tallystick.client.seal.TreeHasher;
import org.tallystick.codecs.events.ExchangeRestoredDecoder;
import org.tallystick.codecs.keys.SigningKey;

/**
 * Adds events to the tree in a seal's folder, and signs it. It only ever appends to the tree of the last checkpoint, and a
 * checkpoint is published only with all that is needed to extend it. At a restore it carries the tree over into a new
 * generation, which has another {@linkplain SealOrigin origin}.
 */
public final class SealWriter implements AutoCloseable {
    private static final String DEFAULT_NAME = "tallystick";
    private static final String PUBLIC = "rw-r--r--";
    private static final String SECRET = "rw-------";

    private final SealFiles files;
    private final GrowingTree.TileListener onTile = this::onTile;
    private SigningKey key;
    private String name = DEFAULT_NAME;
    private boolean isKeyNew;
    private int number = 1;
    private byte[] salt;
    private HistoryLeaves leaves;
    private GrowingTree tree = new GrowingTree();
    private BitSet signedSizes = new BitSet();
    private long pathCount;
    private FileChannel hashesFile;
    private FileChannel pathsFile;
    private OutputStream hashes;
    private OutputStream paths;
    private SealState state;
    private long added;

    /** The folder whose tree it continues: its own, or a copy. Null for a new tree. */
    private Path base;

    /** What the folder or its copy last signed as; null if it is empty. */
    private SealOrigin known;

    /** Why nothing may be signed before the next restore is read; else null. */
    private String refusal;

    /** Where a copy of the seal may be kept. */
    @FunctionalInterface
    public interface Copy {
        /** Makes the folder and fills it, if there is a copy. */
        void writeTo(Path folder) throws IOException;
    }

    private SealWriter(SealFiles files) {
        this.files = files;
    }

    /** Locks the folder, and makes what a new seal needs. */
    public static SealWriter open(SealTerms terms) throws IOException {
        return open(terms, target -> {});
    }

    /** The same, but an empty folder continues a copy of the seal, such as that in a backup. */
    public static SealWriter open(SealTerms terms, Copy copy) throws IOException {
        SigningKey named = terms.keyFile() == null ? null : SigningKey.read(terms.keyFile());
        SealWriter writer = new SealWriter(new SealFiles(terms.folder()));
        try {
            writer.files.recover();
            writer.chooseKey(named);
            writer.chooseTree(terms, copy);
            if (writer.base != null) {
                writer.resume(writer.checkedBase(), named != null);
            }
            return writer;
        } catch (IOException | RuntimeException e) {
            writer.close();
            throw e;
        }
    }

    private void chooseKey(SigningKey named) {
        isKeyNew = named == null && !files.has(SealFiles.SIGNING_KEY);
        key = named != null
                ? named
                : isKeyNew ? SigningKey.generate() : SigningKey.read(files.folder.resolve(SealFiles.SIGNING_KEY));
    }

    private void chooseTree(SealTerms terms, Copy copy) throws IOException {
        if (SealFiles.lastIn(files.folder) != null) {
            base = files.folder;
        } else {
            SealGenerations.foldersIn(files.folder).forEach(earlier -> learnFrom(earlier, 1));
            base = known == null ? fetch(copy, terms.name()) : null;
        }
        if (base != null) {
            learnFrom(base, 0);
        }
        if (terms.generation() != 0 && terms.generation() < number) {
            throw new IllegalStateException(
                    files.folder + " is at generation " + number + " already: leave out --generation");
        }
        if (terms.generation() > number) {
            number = terms.generation();
            base = null;
        } else if (base != null && terms.name() != null && !terms.name().equals(name)) {
            throw new IllegalStateException(
                    base + " signs as " + known + ". Leave out --name; only a new generation can have another");
        }
        name = terms.name() == null ? name : terms.name();
    }

    /** Null without a copy. One of another name is another seal. */
    private Path fetch(Copy copy, String wantedName) throws IOException {
        Path folder = files.copyFolder();
        copy.writeTo(folder);
        return SealFolder.exists(folder)
                        && (wantedName == null
                                || wantedName.equals(
                                        SealFolder.open(folder).state().origin().name()))
                ? folder
                : null;
    }

    private void learnFrom(Path folder, int step) {
        SignedCheckpoint last = SealFiles.lastIn(folder);
        if (last != null && numberIn(folder, last) + step >= number) {
            number = numberIn(folder, last) + step;
            known = SealOrigin.parse(last.origin());
            name = known.name();
        }
    }

    /** A higher number must also get past a damaged state. */
    private static int numberIn(Path folder, SignedCheckpoint last) {
        try {
            return SealFolder.open(folder).state().number();
        } catch (IllegalStateException e) {
            long generation = SealOrigin.parse(last.origin()).generation();
            return generation > Integer.MAX_VALUE ? 1 : (int) generation;
        }
    }

    private SealFolder checkedBase() {
        SealFolder folder = SealFolder.exists(base) ? SealFolder.open(base) : null;
        if (folder == null
                || !isFromCopy()
                        && folder.state().size() < SealFiles.lastIn(base).size()) {
            throw new IllegalStateException(base.resolve(SealFolder.STATE) + " is missing, or older than the"
                    + " checkpoint. Put back a copy of the whole folder, or start over with --generation "
                    + (number + 1));
        }
        folder.key().verify(folder.checkpoint());
        if (folder.state().saltCheck() != SealState.checkOf(folder.salt())) {
            throw new IllegalStateException(base.resolve(SealFolder.SALT)
                    + " is not the salt of this seal. Put back a copy of the whole folder");
        }
        return folder;
    }

    private void resume(SealFolder folder, boolean isKeyNamed) throws IOException {
        state = folder.state();
        salt = folder.salt();
        continueAt(folder, state.size(), state.openHashes());
        if (!Arrays.equals(tree.root(), state.checkpoint().root())) {
            throw new IllegalStateException(base.resolve(SealFolder.HASHES)
                    + " does not give the root of the last checkpoint. Put back a copy of the whole folder");
        }
        if (isFromCopy() && isKeyNew) {
            refusal = files.folder + " has lost its seal and its " + SealFiles.SIGNING_KEY + ". Mount its disk, put the"
                    + " key back, or name it with --signing-key. If it is lost, begin a new tree with --generation "
                    + (number + 1);
        }
        // An operator who once forgot to name the key can return to it.
        if (isFromCopy()
                || !hasSigned(folder)
                        && isKeyNamed
                        && new SealGenerations(folder).earlier().stream().anyMatch(this::hasSigned)) {
            beginDraft();
            return;
        }
        if (!hasSigned(folder)) {
            refusal = base
                    + (isKeyNew
                            ? " has no " + SealFiles.SIGNING_KEY + ": name its key"
                            : " was signed with " + folder.key().key().fingerprint() + ", not with " + key
                                    + ": name that key")
                    + " with --signing-key. If it is lost, begin a new tree with --generation " + (number + 1);
            if (isKeyNamed) {
                throw new IllegalStateException(refusal);
            }
        }
        openFiles();
        if (!files.has(SealFolder.CHECKPOINT) || SealFiles.lastIn(base).size() < state.size()) {
            publish();
        }
    }

    private boolean hasSigned(SealFolder folder) {
        return folder.state().saltCheck() == state.saltCheck()
                && folder.key().key().equals(key.publicKey());
    }

    private void continueAt(SealFolder folder, long size, byte[] openHashes) {
        tree = new GrowingTree(size, folder::stored, openHashes);
        leaves = new HistoryLeaves(salt, folder.state().restoresBefore(size + 1));
        signedSizes = folder.signedSizesAt(size);
        pathCount = folder.pathsBefore(size / TILE * TILE);
    }

    private void openFiles() throws IOException {
        CloseHelper.closeAll(hashesFile, pathsFile);
        hashesFile = files.appendTo(SealFolder.HASHES, SealFolder.hashesLength(tree.size() / TILE));
        pathsFile = files.appendTo(SealFolder.PATHS, pathCount * SealFolder.PATH_LENGTH);
        hashes = new BufferedOutputStream(Channels.newOutputStream(hashesFile));
        paths = new BufferedOutputStream(Channels.newOutputStream(pathsFile));
    }

    /** Continues the tree in the files of a new generation. */
    private void beginDraft() {
        try {
            if (hashes != null) {
                hashes.flush();
                paths.flush();
            }
            files.beginDraft();
            if (base != null) {
                files.carryOver(base.resolve(SealFolder.HASHES), SealFolder.hashesLength(tree.size() / TILE));
                files.carryOver(base.resolve(SealFolder.PATHS), pathCount * SealFolder.PATH_LENGTH);
            }
            openFiles();
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }

    public Path folder() {
        return files.folder;
    }

    int number() {
        return number;
    }

    /** As of the last checkpoint; null before the first. */
    public SealState state() {
        return state;
    }

    /** How many events it has taken since it was opened. */
    public long added() {
        return added;
    }

    /** The tree of the last checkpoint; null before the first. */
    SealFolder signed() {
        return base == null ? null : SealFolder.open(base);
    }

    /** Whether its own folder is still empty. */
    private boolean isFromCopy() {
        return base != null && !base.equals(files.folder);
    }

    /** Why it cannot sign unless a restore follows; else null. */
    String refusal() {
        return refusal;
    }

    /** Whether a checkpoint would change the folder. */
    boolean hasUnsigned() {
        return files.isDrafting() || state != null && tree.size() > state.size();
    }

    void requireCluster(long clusterId) {
        if (known != null) {
            known.requireCluster(clusterId);
        }
    }

    /** Goes back to where a restored record leaves the sealed one. */
    void rewind(Fork fork) {
        continueAt(signed(), fork.place().nextSeq() - 1, fork.openHashes().array());
        refusal = "the record lacks the restore that was sealed as event "
                + fork.place().nextSeq()
                + ", and has no later one. If it is the right one, notify the participants, and begin a new tree"
                + " with --generation " + (number + 1);
        beginDraft();
    }

    void add(long seq, int topic, int templateId, DirectBuffer frame, int offset, int length) {
        if (seq != tree.size() + 1) {
            throw new IllegalStateException("event " + seq + " cannot follow event " + tree.size() + " in the seal");
        }
        if (leaves == null) {
            salt = deriveSalt(new Leaves(new byte[Leaves.SECRET_LENGTH]).of(seq, topic, frame, offset, length));
            leaves = new HistoryLeaves(salt, List.of());
            beginDraft();
        }
        if (templateId == ExchangeRestoredDecoder.TEMPLATE_ID) {
            refusal = null;
            if (!files.isDrafting()) {
                beginDraft();
            }
        }
        tree.add(leaves.of(seq, topic, templateId, frame, offset, length), onTile);
        added++;
    }

    /**
     * Ed25519 signatures are deterministic, so only the key's holder gets this salt, and gets it again. The first event has a
     * time, which distinguishes even exchanges that were given the same cluster id.
     */
    private byte[] deriveSalt(Leaves.Leaf first) {
        byte[] hash = new byte[TreeHasher.LENGTH];
        first.hash(hash, 0);
        byte[] signature = key.sign(("tallystick seal salt " + name + ' ' + number + ' '
                        + HexFormat.of().formatHex(hash))
                .getBytes(UTF_8));
        return new TreeHasher()
                .node(
                        Arrays.copyOf(signature, hash.length),
                        Arrays.copyOfRange(signature, hash.length, signature.length));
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

    /** Keeps what a consistency proof from the present size needs, because another sealer may sign that size. */
    void noteSize() {
        signedSizes.set((int) (tree.size() % TILE));
    }

    /** Signs all events so far. The cluster's id counts only for the first checkpoint. */
    void sign(long clusterId, Checkpoint place, long logTimeNs) {
        if (refusal != null) {
            throw new IllegalStateException(refusal);
        }
        String origin = origin(state == null ? clusterId : known.clusterId());
        noteSize();
        SealState next = new SealState(
                SignedCheckpoint.sign(origin, tree.size(), tree.root(), key),
                place,
                logTimeNs,
                SealState.checkOf(salt),
                pathCount,
                (BitSet) signedSizes.clone(),
                tree.openHashes(),
                number,
                leaves.restores());
        try {
            if (files.isDrafting()) {
                completeDraft(origin);
            }
            hashes.flush();
            paths.flush();
            hashesFile.force(false);
            pathsFile.force(false);
            files.replace(SealFolder.STATE, next.bytes(), PUBLIC);
            if (files.isDrafting()) {
                files.recover();
                base = files.folder;
                known = next.origin();
            }
            state = next;
            publish();
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }

    private String origin(long clusterId) {
        if (state != null
                && state.restores().equals(leaves.restores())
                && (!files.isDrafting() || hasSigned(signed()))) {
            return state.checkpoint().origin();
        }
        long generation =
                leaves.lastRestore() == null ? number : leaves.lastRestore().generation();
        return new SealOrigin(name, SealOrigin.idOf(key.publicKey(), salt), clusterId, generation).toString();
    }

    private void completeDraft(String origin) throws IOException {
        if (isKeyNew) {
            files.replace(SealFiles.SIGNING_KEY, key.pem().getBytes(UTF_8), SECRET);
            isKeyNew = false;
        }
        if (isFromCopy()) {
            for (SealFolder earlier : new SealGenerations(signed()).earlier()) {
                files.keep(earlier);
            }
            if (!origin.equals(state.checkpoint().origin())) {
                files.keep(signed());
            }
        }
        files.replace(SealFolder.SALT, (HexFormat.of().formatHex(salt) + "\n").getBytes(UTF_8), SECRET);
        files.replace(
                SealFolder.PUBLIC_KEY,
                new SealKey(origin, key.publicKey()).text().getBytes(UTF_8),
                PUBLIC);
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
