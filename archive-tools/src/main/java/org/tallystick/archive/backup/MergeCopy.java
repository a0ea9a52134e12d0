package org.tallystick.archive.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.GZIPOutputStream;
import org.tallystick.archive.backup.Manifest.DataFile;
import org.tallystick.archive.backup.Manifest.Part;
import org.tallystick.base.Sha256;

/**
 * Writes consecutive increments as one merged increment, which counts once its manifest has its name. Every file that it
 * reads is checked against its SHA-256, and every file that it writes is read back. It leaves the replaced files to {@link
 * BackupSweep}.
 */
final class MergeCopy {
    private final BackupFolder folder;
    private final Disk disk;
    private final List<ManifestFile> inputs;
    private final ManifestFile first;
    private final ManifestFile last;
    private final ManifestFile end;
    private final RunRange range;
    private final long largeFileBytes;
    private final Map<Path, DataFile> drafts = new LinkedHashMap<>();
    private final Map<String, Long> offsets = new LinkedHashMap<>();
    private final byte[] buffer = new byte[1 << 16];

    /**
     * Prepares a merge.
     *
     * @param lastRun    where it ends, which may be within the last input if that is the only one
     * @param finalBytes the size of a final increment; a file or snapshot of an eighth of that stays as it is
     */
    MergeCopy(BackupFolder folder, Disk disk, List<ManifestFile> inputs, long lastRun, long finalBytes) {
        this.folder = folder;
        this.disk = disk;
        this.inputs = inputs;
        largeFileBytes = finalBytes / 8;
        first = inputs.get(0);
        last = inputs.get(inputs.size() - 1);
        end = lastRun == last.range().last() ? last : folder.original(lastRun);
        range = new RunRange(first.range().first(), lastRun, true);
    }

    /** Merges, given the size of the data files of all earlier increments. */
    void write(long bytesBefore) throws IOException {
        inputs.forEach(input -> folder.checkComplete(input.range().last()));
        disk.makeFolder(folder.drafts());
        disk.removeDrafts(folder);
        try {
            Manifest manifest = end.manifest()
                    .since(first.manifest(), join("log", Manifest::log), join("events", Manifest::events), snapshots());
            ManifestFile.Merged merged = new ManifestFile.Merged(range.first(), end.link(), index(), pack(), offsets);
            List<Attachment> attachments = attachments();
            long bytes = new ManifestFile("", manifest, attachments, merged).dataBytes();
            publish(ManifestFile.bytes(manifest.plusBytes(bytesBefore + bytes), attachments, merged));
        } finally {
            folder.refresh(range.last());
            disk.removeDrafts(folder);
        }
    }

    private void publish(byte[] manifest) throws IOException {
        Path file = folder.manifestFile(range);
        ManifestFile.parse(file, manifest);
        disk.markMerged(folder);
        Path data = folder.folder(BackupFolder.DATA, range.first());
        disk.makeFolder(data);
        List<Path> named = new ArrayList<>();
        try {
            for (Map.Entry<Path, DataFile> draft : drafts.entrySet()) {
                Path target = folder.dataFile(draft.getValue());
                if (Files.notExists(target)) {
                    named.add(target);
                }
                // An equal file stays, because rclone --immutable rejects even a new modification time.
                if (named.contains(target) || Files.mismatch(draft.getKey(), target) >= 0) {
                    disk.rename(draft.getKey(), target);
                }
            }
            disk.force(data);
            disk.publish(folder, file, manifest);
        } finally {
            // On a full disk, the next increment needs the space.
            for (Path unused : Files.notExists(file) ? named : List.<Path>of()) {
                disk.delete(unused);
            }
        }
    }

    private Part join(String kind, Function<Manifest, Part> of) throws IOException {
        Part whole = of.apply(end.manifest());
        List<DataFile> joined = new ArrayList<>();
        List<DataFile> small = new ArrayList<>();
        long position = of.apply(first.manifest()).from();
        for (ManifestFile input : inputs) {
            for (DataFile file : of.apply(input.manifest()).files()) {
                folder.checkContinues(input, file.from(), position);
                position = file.to();
                if (file.length() >= largeFileBytes && file.to() <= whole.end()) {
                    joined.addAll(concatenate(kind, small, whole.end()));
                    joined.add(file);
                    small.clear();
                } else if (file.from() < whole.end()) {
                    small.add(file);
                }
            }
        }
        joined.addAll(concatenate(kind, small, whole.end()));
        return new Part(whole.stream(), whole.start(), whole.end(), whole.lastFrame(), joined);
    }

    private List<DataFile> concatenate(String kind, List<DataFile> files, long limit) throws IOException {
        if (files.isEmpty() || files.size() == 1 && files.get(0).to() <= limit) {
            return files;
        }
        return List.of(draft(kind, BackupFolder.FRAMES, files.get(0).from(), out -> {
            for (DataFile file : files) {
                copy(folder.dataFile(file), 0, file, limit, out);
            }
        }));
    }

    private List<Manifest.Snapshot> snapshots() {
        return inputs.stream().flatMap(input -> snapshots(input).stream()).toList();
    }

    private List<Manifest.Snapshot> snapshots(ManifestFile input) {
        return input.manifest().snapshots().stream()
                .filter(each ->
                        each.logPosition() <= end.manifest().allSnapshots().logPosition())
                .toList();
    }

    /** Puts the small files of snapshots into one. */
    private List<DataFile> pack() throws IOException {
        Map<DataFile, ManifestFile> small = new LinkedHashMap<>();
        for (ManifestFile input : inputs) {
            snapshots(input).stream()
                    .flatMap(snapshot -> snapshot.files().stream())
                    .filter(file -> file.length() < largeFileBytes || input.isPacked(file))
                    .forEach(file -> small.put(file, input));
        }
        if (small.isEmpty()) {
            return List.of();
        }
        return List.of(draft("snapshots", BackupFolder.FRAMES, 0, out -> {
            long offset = 0;
            for (Map.Entry<DataFile, ManifestFile> each : small.entrySet()) {
                DataFile file = each.getKey();
                ManifestFile input = each.getValue();
                copy(folder.dataFile(input.stored(file)), input.offset(file), file, file.to(), out);
                offsets.put(file.name(), offset);
                offset += file.length();
            }
        }));
    }

    /** Concatenated gzip files are a gzip file, so a manifest is compressed only once. */
    private DataFile index() throws IOException {
        return draft("index", BackupFolder.GZIP, 0, out -> {
            ByteArrayOutputStream texts = new ByteArrayOutputStream();
            for (ManifestFile input : inputs) {
                if (input.merged() == null) {
                    Path file = folder.manifestFile(input.range());
                    byte[] text = Files.readAllBytes(file);
                    ManifestFile.parse(file, text);
                    texts.write(text);
                } else if (input.range().last() > range.last()) {
                    folder.index.read(input, range.last(), (run, text) -> {
                        texts.write(text.getBytes(StandardCharsets.UTF_8));
                        if (texts.size() > buffer.length) {
                            compress(texts, out);
                        }
                    });
                } else {
                    compress(texts, out);
                    DataFile index = input.merged().index();
                    copy(folder.dataFile(index), 0, index, index.to(), out);
                }
            }
            compress(texts, out);
        });
    }

    private static void compress(ByteArrayOutputStream texts, OutputStream out) throws IOException {
        if (texts.size() > 0) {
            ByteArrayOutputStream compressed = new ByteArrayOutputStream();
            try (OutputStream gzip = new GZIPOutputStream(compressed)) {
                texts.writeTo(gzip);
            }
            compressed.writeTo(out);
            texts.reset();
        }
    }

    private List<Attachment> attachments() throws IOException {
        List<Attachment> all = new ArrayList<>();
        for (Attachment each : end.attachments()) {
            Attachment newest = find(last, each).orElse(each);
            if (each.run() < range.first()) {
                all.add(each);
            } else if (newest.run() <= range.last() || !Attachment.SEAL.equals(each.kind())) {
                all.add(join(newest, each.run()).movedTo(each.seal().folder()));
            } else if (range.first() > 1) {
                // The seal must not cover events that are cut off. The next increment copies the rest again.
                find(folder.read(range.first() - 1), each)
                        .ifPresent(older -> all.add(older.movedTo(each.seal().folder())));
            }
        }
        return all;
    }

    private static Optional<Attachment> find(ManifestFile file, Attachment like) {
        return file.attachments().stream()
                .filter(each -> each.key().equals(like.key()))
                .findFirst();
    }

    private Attachment join(Attachment newest, long run) throws IOException {
        Attachments attachments = new Attachments(folder, last.attachments());
        List<Attachment> pieces = attachments.chain(newest, range.first());
        DataFile file = pieces.get(0).file();
        if (pieces.size() > 1 || !range.holds(BackupFolder.runOf(folder.dataFile(file)))) {
            file = draft(newest.kind(), BackupFolder.ZIP, 0, out -> attachments.join(pieces, out));
        }
        return new Attachment(
                newest.kind(), newest.id(), newest.version(), run, pieces.get(0).extendsRun(), file, newest.seal());
    }

    private DataFile draft(String kind, String suffix, long from, Disk.Content content) throws IOException {
        Path draft = folder.drafts().resolve("merge-" + drafts.size() + ".draft");
        String sha256 = disk.write(draft, content);
        DataFile file = new DataFile(
                BackupFolder.dataName(range.first(), kind, sha256, suffix), from, from + Files.size(draft), sha256);
        drafts.put(draft, file);
        return file;
    }

    /** Copies a data file up to a position. The checksum is of the very bytes that were copied, and of the rest. */
    private void copy(Path path, long offset, DataFile file, long limit, OutputStream out) throws IOException {
        MessageDigest digest = Sha256.digest();
        try (InputStream in = Files.newInputStream(path)) {
            in.skipNBytes(offset);
            for (long position = file.from(); position < file.to(); position += buffer.length) {
                int length = in.readNBytes(buffer, 0, (int) Math.min(buffer.length, file.to() - position));
                digest.update(buffer, 0, length);
                out.write(buffer, 0, (int) Math.max(0, Math.min(length, limit - position)));
            }
        }
        BackupFolder.checkSum(path, file, HexFormat.of().formatHex(digest.digest()));
    }
}
