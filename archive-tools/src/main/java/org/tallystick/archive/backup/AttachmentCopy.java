package org.tallystick.archive.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.ZipOutputStream;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.base.Sha256;
import org.tallystick.node.SettingsNote;
import org.tallystick.node.storage.StorageException;

/** Writes the attachments that have changed into drafts. One that fails is a problem to report, and never stops the record. */
final class AttachmentCopy {
    /** Drafts, with the names that they get. */
    final Map<Path, Manifest.DataFile> drafts = new LinkedHashMap<>();

    final List<String> problems = new ArrayList<>();
    private final Map<String, Attachment> current = new LinkedHashMap<>();
    private final Attachments before;
    private final BackupFolder folder;
    private final Disk disk;
    private final long run;

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    AttachmentCopy(BackupFolder folder, Disk disk, long lastRun) {
        this.folder = folder;
        this.disk = disk;
        this.run = lastRun + 1;
        this.before = new Attachments(
                folder, lastRun == 0 ? List.of() : folder.read(lastRun).attachments());
        before.all.forEach(each -> current.put(each.key(), each));
    }

    List<Attachment> all() {
        return List.copyOf(current.values());
    }

    boolean hasChanged() {
        return !all().equals(before.all);
    }

    long bytes() {
        return drafts.values().stream().mapToLong(Manifest.DataFile::length).sum();
    }

    void copySettings(AttachmentSources sources) {
        attempt("the settings", () -> {
            Map<String, byte[]> files = earlier(Attachment.SETTINGS);
            files.putAll(sources.settings().read());
            put(Attachment.SETTINGS, files);
        });
        if (sources.gateway() != null) {
            attempt("the tokens in " + sources.gateway(), () -> copyTokens(sources.gateway()));
        }
    }

    /** A node that does not report its settings may have been restarted with stricter ones. */
    void copyNode(NodeSource node) {
        attempt("the settings of " + node.name(), () -> {
            Map<String, String> settings = node.settings();
            if (settings.isEmpty()) {
                byte[] known = earlier(Attachment.NODE).get(Attachments.NODE_FILE);
                if (known == null) {
                    return;
                }
                settings = SettingsNote.parse(known);
                settings.remove(SettingsNote.REQUIRE_KEYS, "false");
            }
            put(Attachment.NODE, Map.of(Attachments.NODE_FILE, SettingsNote.bytes(settings)));
        });
    }

    /** What cannot be read from the backup is copied again. */
    private Map<String, byte[]> earlier(String kind) {
        try {
            return before.files(kind);
        } catch (StorageException e) {
            current.remove(kind);
            return new TreeMap<>();
        }
    }

    /** A token's file never changes. Revocations accumulate, so only new ones are copied. */
    private void copyTokens(Path gateway) throws IOException {
        for (boolean isRevoked : new boolean[] {false, true}) {
            String kind = isRevoked ? Attachment.REVOCATIONS : Attachment.TOKENS;
            Path source = gateway.resolve(isRevoked ? Attachments.REVOKED_FOLDER : Attachments.TOKENS_FOLDER);
            List<String> names = BackupFolder.list(source, "[0-9a-f]{1,64}").stream()
                    .map(file -> file.getFileName().toString())
                    .toList();
            String version = Sha256.of(names.toString().getBytes(StandardCharsets.US_ASCII), 0);
            if (!Files.isDirectory(source) || isCurrent(kind, version, names.isEmpty())) {
                continue;
            }
            Set<String> known = isRevoked ? earlier(kind).keySet() : Set.of();
            Map<String, byte[]> files = new TreeMap<>();
            for (String name : names) {
                if (!known.contains(name) && Files.exists(source.resolve(name))) {
                    files.put(name, Files.readAllBytes(source.resolve(name)));
                }
            }
            put(kind, version, known.isEmpty() ? 0 : current.get(kind).run(), files);
        }
    }

    void copySeal(Path seal, long clusterId) {
        attempt("the seal in " + seal, () -> {
            SealCopy.checkCluster(seal, clusterId);
            for (Path generation : SealCopy.generations(seal)) {
                String name = seal.relativize(generation).toString();
                attempt("the seal in " + generation, () -> copyGeneration(generation, name, clusterId));
            }
        });
    }

    boolean lacksGeneration(Path seal) {
        try (SealCopy newest = new SealCopy(seal)) {
            return !current.containsKey(Attachment.SEAL + newest.id());
        } catch (IllegalStateException | UncheckedIOException e) {
            return false;
        }
    }

    private void copyGeneration(Path path, String name, long clusterId) throws IOException {
        try (SealCopy seal = new SealCopy(path)) {
            if (!SealCopy.isOf(seal.state.checkpoint().origin(), clusterId)) {
                return;
            }
            Attachment known = current.get(Attachment.SEAL + seal.id());
            if (known == null || known.seal().size() < seal.state.size() && known.run() < run) {
                Attachment.Seal now = seal.open(name);
                boolean continues = known != null && seal.continues(known.seal());
                Manifest.DataFile file =
                        write(Attachment.SEAL, seal.files, seal, continues ? known.seal() : Attachment.Seal.NONE);
                known = new Attachment(
                        Attachment.SEAL,
                        seal.id(),
                        Long.toString(now.size()),
                        run,
                        continues ? known.run() : 0,
                        file,
                        now);
            }
            place(known, name);
        }
    }

    /** A generation that had this place stays in the backup, even if the seal's directory has lost it. */
    private void place(Attachment seal, String name) {
        current.put(seal.key(), seal.movedTo(name));
        for (Attachment other : all()) {
            if (Attachment.SEAL.equals(other.kind())
                    && !other.id().equals(seal.id())
                    && other.seal().folder().equals(name)) {
                String retired = SealCopy.retiredName(other.seal().origin());
                boolean isTaken = other.seal().origin().equals(seal.seal().origin())
                        || all().stream().anyMatch(each -> each.seal().folder().equals(retired));
                current.put(other.key(), other.movedTo(isTaken ? retired + "-" + run : retired));
            }
        }
    }

    private boolean isCurrent(String kind, String version, boolean isEmpty) {
        return current.containsKey(kind) ? current.get(kind).version().equals(version) : isEmpty;
    }

    private void put(String kind, Map<String, byte[]> files) throws IOException {
        StringBuilder sums = new StringBuilder();
        files.forEach((name, bytes) -> sums.append(name).append(' ').append(Sha256.of(bytes, 0)));
        String version = Sha256.of(sums.toString().getBytes(StandardCharsets.UTF_8), 0);
        if (!isCurrent(kind, version, files.isEmpty())) {
            put(kind, version, 0, files);
        }
    }

    private void put(String kind, String version, long extendsRun, Map<String, byte[]> files) throws IOException {
        current.put(
                kind,
                new Attachment(
                        kind, "", version, run, extendsRun, write(kind, files, null, null), Attachment.Seal.NONE));
    }

    private Manifest.DataFile write(String kind, Map<String, byte[]> files, SealCopy seal, Attachment.Seal after)
            throws IOException {
        Path draft = folder.drafts().resolve(kind + "-" + drafts.size() + ".draft");
        disk.delete(draft);
        String sha256 = disk.write(draft, out -> {
            try (ZipOutputStream zip = new ZipOutputStream(out)) {
                Attachments.writeSmallFiles(files, zip);
                if (seal != null) {
                    seal.writeAfter(after, zip);
                }
            }
        });
        Manifest.DataFile file = new Manifest.DataFile(
                BackupFolder.dataName(run, kind, sha256, BackupFolder.ZIP), 0, Files.size(draft), sha256);
        drafts.put(draft, file);
        return file;
    }

    private void attempt(String what, Step step) {
        try {
            step.run();
        } catch (FileSystemException e) {
            // Its message is only a path.
            problems.add("cannot back up " + what + ": " + e);
        } catch (IOException | RuntimeException e) {
            problems.add("cannot back up " + what + ": " + e.getMessage());
        }
    }
}
