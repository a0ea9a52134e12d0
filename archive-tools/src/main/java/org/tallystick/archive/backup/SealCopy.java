package org.tallystick.archive.backup;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.agrona.CloseHelper;
import org.tallystick.archive.proof.GrowingTree;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealGenerations;
import org.tallystick.archive.proof.SealOrigin;
import org.tallystick.archive.proof.SealState;
import org.tallystick.archive.source.Text;
import org.tallystick.base.Sha256;
import org.tallystick.client.seal.SealException;
import org.tallystick.client.seal.SealText;
import org.tallystick.client.seal.SignedCheckpoint;
import org.tallystick.client.seal.TreeHasher;
import org.tallystick.node.storage.StorageException;

/**
 * One generation of a seal as of one checkpoint, while its sealer may run. The state says how much of the two growing files
 * counts, and the sealer never changes that part.
 */
final class SealCopy implements AutoCloseable {

    final SealState state;
    final Map<String, byte[]> files = new TreeMap<>();
    private final Path path;
    private FileChannel hashes;
    private FileChannel paths;

    SealCopy(Path path) {
        this.path = path;
        state = SealFolder.open(path).state();
    }

    /** The directories of a seal that have a checkpoint, the current one first. */
    static List<Path> generations(Path seal) {
        List<Path> all = new ArrayList<>(Files.isDirectory(seal) ? SealGenerations.foldersIn(seal) : List.of());
        all.add(0, seal);
        all.removeIf(each -> !SealFolder.exists(each));
        return all;
    }

    /** Where the sealer keeps a generation that has ended. */
    static String retiredName(String origin) {
        return SealGenerations.PREFIX + SealOrigin.parse(origin).generation();
    }

    static void checkCluster(Path seal, long clusterId) {
        Path checkpoint = seal.resolve(SealFolder.CHECKPOINT);
        String origin;
        try {
            origin = SealText.read(checkpoint, SignedCheckpoint::parse).origin();
        } catch (SealException | UncheckedIOException e) {
            // Without a checkpoint it names no cluster.
            return;
        }
        if (!isOf(origin, clusterId)) {
            throw new StorageException(Text.of(
                    "%s is the seal of another exchange or shard: its origin is %s, and this record is of cluster %d (%016x). Name the right one, or move it away",
                    seal, origin, clusterId, clusterId));
        }
    }

    static boolean isOf(String origin, long clusterId) {
        return SealOrigin.parse(origin).clusterId() == clusterId;
    }

    /** Earlier releases could sign two trees under one origin, but never with one salt. */
    String id() {
        return state.checkpoint().origin() + " " + Manifest.hex(state.saltCheck());
    }

    /** Opens the other files. Their checks come last, and so fail if the sealer has begun a new generation meanwhile. */
    Attachment.Seal open(String name) throws IOException {
        hashes = FileChannel.open(path.resolve(SealFolder.HASHES));
        paths = FileChannel.open(path.resolve(SealFolder.PATHS));
        files.put(SealFolder.STATE, state.bytes());
        files.put(SealFolder.CHECKPOINT, state.checkpoint().text().getBytes(StandardCharsets.UTF_8));
        for (String small : List.of(SealFolder.SALT, SealFolder.PUBLIC_KEY)) {
            files.put(small, Files.readAllBytes(path.resolve(small)));
        }
        SealFolder folder = SealFolder.open(path);
        folder.key().verify(state.checkpoint());
        if (SealState.checkOf(folder.salt()) != state.saltCheck()
                || !Arrays.equals(
                        new GrowingTree(state.size(), folder::stored, state.openHashes()).root(),
                        state.checkpoint().root())) {
            throw new IOException("its salt or its hashes do not match its checkpoint");
        }
        return new Attachment.Seal(
                state.checkpoint().origin(),
                name,
                state.size(),
                hashesLength(),
                pathsLength(),
                tails(hashesLength(), pathsLength()));
    }

    /** A seal that was rebuilt has the same tree, but the paths of other checkpoints. */
    boolean continues(Attachment.Seal before) throws IOException {
        return before.pathsLength() <= pathsLength()
                && before.tails().equals(tails(before.hashesLength(), before.pathsLength()));
    }

    void writeAfter(Attachment.Seal before, ZipOutputStream zip) throws IOException {
        zip.putNextEntry(new ZipEntry(SealFolder.HASHES));
        copy(hashes, before.hashesLength(), hashesLength(), zip);
        zip.putNextEntry(new ZipEntry(SealFolder.PATHS));
        copy(paths, before.pathsLength(), pathsLength(), zip);
    }

    private long hashesLength() {
        return SealFolder.hashesLength(state.size() / GrowingTree.TILE);
    }

    private long pathsLength() {
        return state.paths() * SealFolder.PATH_LENGTH;
    }

    private String tails(long hashesEnd, long pathsEnd) throws IOException {
        ByteArrayOutputStream tails = new ByteArrayOutputStream();
        copy(hashes, Math.max(0, hashesEnd - TreeHasher.LENGTH), hashesEnd, tails);
        copy(paths, Math.max(0, pathsEnd - SealFolder.PATH_LENGTH), pathsEnd, tails);
        return Sha256.of(tails.toByteArray(), 0);
    }

    private static void copy(FileChannel file, long from, long to, OutputStream out) throws IOException {
        long position = from;
        while (position < to) {
            long count = file.transferTo(position, to - position, Channels.newChannel(out));
            if (count == 0) {
                throw new EOFException("a file of the seal is truncated");
            }
            position += count;
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(hashes, paths);
    }
}
