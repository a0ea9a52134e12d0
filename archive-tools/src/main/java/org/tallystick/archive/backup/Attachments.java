package org.tallystick.archive.backup;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.agrona.IoUtil;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.base.AtomicFile;

/** What a backup holds beside the record: settings, file-based API tokens and the seal. Earlier releases wrote none. */
public final class Attachments {
    /** Among the {@link #settings}: those of the node that was last read. */
    public static final String NODE_FILE = "node.properties";

    static final String TOKENS_FOLDER = "tokens";
    static final String REVOKED_FOLDER = "revoked-tokens";
    static final Set<String> GROWING = Set.of(SealFolder.HASHES, SealFolder.PATHS);
    static final int MAX_SMALL_FILE = 4 << 20;
    /** Fixed, so that a repeated merge writes the same bytes. */
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    final List<Attachment> all;
    private final BackupFolder folder;

    /**
     * One generation of the seal.
     *
     * @param events that its last checkpoint covers
     */
    public record Seal(String origin, long events) {}

    @FunctionalInterface
    private interface EntryReader {
        void read(String name, InputStream bytes) throws IOException;
    }

    Attachments(BackupFolder folder, List<Attachment> all) {
        this.folder = folder;
        this.all = all;
    }

    /** The files of settings, by name. */
    public SortedMap<String, byte[]> settings() {
        SortedMap<String, byte[]> files = files(Attachment.SETTINGS);
        files.putAll(files(Attachment.NODE));
        return files;
    }

    /** Whether {@link #NODE_FILE} has changed since the other settings did. */
    public boolean isNodeFileNewer() {
        return of(Attachment.NODE)
                .anyMatch(node -> of(Attachment.SETTINGS).allMatch(other -> other.run() < node.run()));
    }

    /** The generations of the seal, the current one last. */
    public List<Seal> seals() {
        return of(Attachment.SEAL)
                .map(Attachment::seal)
                .sorted(Comparator.comparing(seal -> seal.folder().isEmpty()))
                .map(seal -> new Seal(seal.origin(), seal.size()))
                .toList();
    }

    /** The text of a small file of the seal with this origin, such as its salt or public key. */
    public Optional<String> sealFile(String origin, String name) {
        return of(Attachment.SEAL)
                .filter(each -> each.seal().origin().equals(origin))
                .findFirst()
                .map(each ->
                        folder.retrying(() -> smallFiles(in(each.run(), each))).get(name))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    /** The number of file-based API tokens that are not in the log. */
    public int tokenCount() {
        return files(Attachment.TOKENS).size();
    }

    /** Adds the revocations to a gateway's directory, and the tokens if it has no directory for them. */
    public void restoreTokens(Path gateway) throws IOException {
        addMissing(gateway.resolve(REVOKED_FOLDER), files(Attachment.REVOCATIONS));
        Map<String, byte[]> tokens = files(Attachment.TOKENS);
        if (!tokens.isEmpty() && Files.notExists(gateway.resolve(TOKENS_FOLDER))) {
            Path draft = emptyDraft(gateway.resolve(TOKENS_FOLDER));
            addMissing(draft, tokens);
            AtomicFile.renameForced(draft, gateway.resolve(TOKENS_FOLDER));
        }
    }

    /**
     * Writes the seal's directory; repeat it after an interruption. A directory that has signed anything is left alone, because it may
     * know later checkpoints. Keys in the directory stay.
     *
     * @return whether it was written
     */
    public boolean restoreSeal(Path seal) throws IOException {
        // Within the directory, which may be a mount point.
        Path whole = seal.resolve("restored.part");
        if (Files.notExists(whole)) {
            if (seals().isEmpty()
                    || !SealCopy.generations(seal).isEmpty()
                    || Files.exists(seal.resolve(SealFolder.CHECKPOINT))) {
                return false;
            }
            Path draft = emptyDraft(whole);
            for (Attachment each : of(Attachment.SEAL).toList()) {
                restoreGeneration(
                        each, Files.createDirectories(draft.resolve(each.seal().folder())));
            }
            AtomicFile.renameForced(draft, whole);
        }
        // A sealer rejects a checkpoint without its state file, so it cannot start between these two.
        List<Path> files = new ArrayList<>(BackupFolder.list(whole, ".*"));
        files.sort(Comparator.comparingInt(
                file -> file.endsWith(SealFolder.CHECKPOINT) ? 0 : file.endsWith(SealFolder.STATE) ? 2 : 1));
        boolean isInUse = SealFolder.exists(seal);
        for (Path file : isInUse ? List.<Path>of() : files) {
            AtomicFile.renameForced(file, seal.resolve(file.getFileName()));
        }
        IoUtil.delete(whole.toFile(), false);
        return !isInUse;
    }

    /** Each piece goes to its own offset, so it does no harm if a merge replaces the rest with larger ones meanwhile. */
    private void restoreGeneration(Attachment newest, Path target) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (FileOutputStream hashes =
                        new FileOutputStream(target.resolve(SealFolder.HASHES).toFile());
                FileOutputStream paths =
                        new FileOutputStream(target.resolve(SealFolder.PATHS).toFile())) {
            long newestRun = 0;
            long run = newest.run();
            while (run > 0) {
                long wanted = run;
                Map<String, byte[]> small = new TreeMap<>();
                Attachment piece = folder.retrying(() -> restorePiece(in(wanted, newest), hashes, paths, small));
                if (piece.run() > newestRun) {
                    newestRun = piece.run();
                    files = small;
                    hashes.getChannel().truncate(piece.seal().hashesLength());
                    paths.getChannel().truncate(piece.seal().pathsLength());
                }
                run = piece.extendsRun();
            }
            hashes.getFD().sync();
            paths.getFD().sync();
        }
        addMissing(target, files);
        // As the sealer leaves them.
        for (String name : files.keySet()) {
            Files.setPosixFilePermissions(
                    target.resolve(name),
                    PosixFilePermissions.fromString(SealFolder.SALT.equals(name) ? "rw-------" : "rw-r--r--"));
        }
    }

    private Attachment restorePiece(
            Attachment piece, FileOutputStream hashes, FileOutputStream paths, Map<String, byte[]> small) {
        Attachment.Seal before = before(piece);
        read(piece, (name, bytes) -> {
            if (SealFolder.HASHES.equals(name)) {
                hashes.getChannel().position(before.hashesLength());
                bytes.transferTo(hashes);
            } else if (SealFolder.PATHS.equals(name)) {
                paths.getChannel().position(before.pathsLength());
                bytes.transferTo(paths);
            } else {
                small.put(name, bytes.readNBytes(MAX_SMALL_FILE));
            }
        });
        return piece;
    }

    /** The seal that a piece adds to. */
    private Attachment.Seal before(Attachment piece) {
        if (piece.extendsRun() == 0) {
            return Attachment.Seal.NONE;
        }
        Attachment before = in(piece.extendsRun(), piece);
        if (before.run() != piece.extendsRun()) {
            throw BackupFolder.damaged(path(piece), "does not continue the attachment of the increments before");
        }
        return before.seal();
    }

    /** Writes consecutive pieces of an attachment as one. */
    void join(List<Attachment> pieces, OutputStream out) throws IOException {
        boolean isSeal = Attachment.SEAL.equals(pieces.get(0).kind());
        try (ZipOutputStream zip = new ZipOutputStream(out)) {
            writeSmallFiles(isSeal ? smallFiles(pieces.get(pieces.size() - 1)) : smallFiles(pieces), zip);
            for (String growing : isSeal ? List.of(SealFolder.HASHES, SealFolder.PATHS) : List.<String>of()) {
                zip.putNextEntry(entry(growing));
                pieces.forEach(piece -> read(piece, (name, bytes) -> {
                    if (name.equals(growing)) {
                        bytes.transferTo(zip);
                    }
                }));
            }
        }
    }

    static void writeSmallFiles(Map<String, byte[]> files, ZipOutputStream zip) throws IOException {
        zip.setLevel(Deflater.NO_COMPRESSION);
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            if (!Attachment.NAME.matcher(file.getKey()).matches() || file.getValue().length > MAX_SMALL_FILE) {
                throw new IOException(file.getKey() + ": expected a plain file name, and at most 4 MiB");
            }
            zip.putNextEntry(entry(file.getKey()));
            zip.write(file.getValue());
        }
    }

    private static ZipEntry entry(String name) {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(ENTRY_TIME);
        return entry;
    }

    private static Path emptyDraft(Path target) throws IOException {
        Path draft = target.resolveSibling(target.getFileName() + AtomicFile.DRAFT);
        IoUtil.delete(draft.toFile(), false);
        return Files.createDirectories(draft);
    }

    /** Writes those of some files that a directory lacks: each whole, forced to the disk, and for its owner only. */
    public static void addMissing(Path target, Map<String, byte[]> files) throws IOException {
        for (Map.Entry<String, byte[]> each : files.entrySet()) {
            Path file = target.resolve(each.getKey()).toAbsolutePath();
            if (Files.notExists(file)) {
                new Disk().makeFolder(file.getParent());
                AtomicFile.ownerOnly(file).forced().write(each.getValue());
            }
        }
    }

    /** Checks the names in an attachment, and that it adds to a seal what its manifest says. */
    void check(Attachment attachment) {
        Attachment.Seal before = before(attachment);
        Map<String, Long> lengths = new HashMap<>();
        read(attachment, (name, bytes) -> lengths.put(name, bytes.transferTo(OutputStream.nullOutputStream())));
        if (before.hashesLength() + lengths.getOrDefault(SealFolder.HASHES, 0L)
                        != attachment.seal().hashesLength()
                || before.pathsLength() + lengths.getOrDefault(SealFolder.PATHS, 0L)
                        != attachment.seal().pathsLength()) {
            throw BackupFolder.damaged(path(attachment), "does not continue the seal of the increments before");
        }
    }

    SortedMap<String, byte[]> files(String kind) {
        SortedMap<String, byte[]> files = new TreeMap<>();
        of(kind).forEach(newest -> files.putAll(folder.retrying(() -> smallFiles(chain(newest, 1)))));
        return files;
    }

    private Stream<Attachment> of(String kind) {
        return all.stream().filter(each -> each.kind().equals(kind));
    }

    /** The pieces of an attachment from an increment on, the oldest first. */
    List<Attachment> chain(Attachment newest, long firstRun) {
        Deque<Attachment> pieces = new ArrayDeque<>();
        for (long run = newest.run(); run >= firstRun; run = pieces.getFirst().extendsRun()) {
            pieces.addFirst(in(run, newest));
        }
        return List.copyOf(pieces);
    }

    private Map<String, byte[]> smallFiles(List<Attachment> pieces) {
        Map<String, byte[]> files = new TreeMap<>();
        pieces.forEach(piece -> files.putAll(smallFiles(piece)));
        return files;
    }

    private Attachment in(long run, Attachment later) {
        return folder.read(run).added().stream()
                .filter(each -> each.key().equals(later.key()))
                .findFirst()
                .orElseThrow(() -> BackupFolder.damaged(
                        folder.manifestFile(run), "lacks an attachment that a later increment needs"));
    }

    private Map<String, byte[]> smallFiles(Attachment attachment) {
        Map<String, byte[]> files = new TreeMap<>();
        read(attachment, (name, bytes) -> {
            if (!GROWING.contains(name)) {
                files.put(name, bytes.readNBytes(MAX_SMALL_FILE));
            }
        });
        return files;
    }

    private Path path(Attachment attachment) {
        return folder.dataFile(attachment.file());
    }

    private void read(Attachment attachment, EntryReader reader) {
        Path file = path(attachment);
        BackupFolder.checkSum(file, attachment.file(), bytes -> {});
        try (ZipInputStream zip = new ZipInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!Attachment.NAME.matcher(entry.getName()).matches()) {
                    throw BackupFolder.damaged(file, "holds a file with a name that no backup has");
                }
                reader.read(entry.getName(), zip);
            }
        } catch (ZipException | EOFException | IllegalArgumentException e) {
            throw BackupFolder.damaged(file, "is not a ZIP file: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
