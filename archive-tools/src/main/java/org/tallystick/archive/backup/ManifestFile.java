package org.tallystick.archive.backup;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.tallystick.archive.backup.Manifest.DataFile;
import org.tallystick.base.Sha256;
import org.tallystick.node.storage.StorageException;

/**
 * A manifest as its file has it: JSON, whose first line states the SHA-256 of all other lines.
 *
 * @param merged null for an increment as it was added
 */
record ManifestFile(String sha256, Manifest manifest, List<Attachment> attachments, Merged merged) {
    static final String BEGINNING = "{\"sha256\": ";

    private static final String MERGED = "merged";
    private static final String ATTACHMENTS = "attachments";
    private static final int MAX_LENGTH = 16 << 20;
    private static final String FIRST_LINE = BEGINNING + "\"%s\", \"manifest\":\n";
    private static final int FIRST_LINE_LENGTH =
            FIRST_LINE.formatted("0".repeat(64)).length();
    private static final Pattern DATA_FILE = Pattern.compile("[0-9]{9}-[a-z]+-[0-9a-f]{16}\\.frames");
    private static final ObjectMapper JSON = new ObjectMapper()
            .setVisibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    /**
     * What only the manifest of merged increments has. The components are the keys of its JSON.
     *
     * @param lastSha256 of the original manifest of the last increment
     * @param index      the original manifests
     * @param pack       the one file that holds the small files of snapshots, if there are any
     * @param offsets    of those files in it, by their names
     */
    record Merged(long firstRun, String lastSha256, DataFile index, List<DataFile> pack, Map<String, Long> offsets) {
        private boolean isWellFormed() {
            return index.name().matches("[0-9]{9}-index-[0-9a-f]{16}\\.gz")
                    && pack.size() == (offsets.isEmpty() ? 0 : 1)
                    && pack.stream().allMatch(ManifestFile::holdsFrames)
                    && offsets.values().stream()
                            .allMatch(at ->
                                    at != null && at >= 0 && at < pack.get(0).length());
        }
    }

    RunRange range() {
        return merged == null ? RunRange.single(manifest.run()) : new RunRange(merged.firstRun, manifest.run(), true);
    }

    /** What the next manifest states as its previous one. A merge does not change it. */
    String link() {
        return merged == null ? sha256 : merged.lastSha256;
    }

    /** The attachments whose files are among the data of this increment. */
    List<Attachment> added() {
        return attachments.stream().filter(each -> range().holds(each.run())).toList();
    }

    /** All data files of this increment, as they are on the disk. */
    List<DataFile> files() {
        List<DataFile> files = manifest.files();
        if (merged != null) {
            files.removeIf(this::isPacked);
            files.addAll(merged.pack);
            files.add(merged.index);
        }
        added().forEach(each -> files.add(each.file()));
        return files;
    }

    long dataBytes() {
        return files().stream().mapToLong(DataFile::length).sum();
    }

    boolean isPacked(DataFile file) {
        return merged != null && merged.offsets.containsKey(file.name());
    }

    /** The file on the disk that holds a data file, from {@link #offset} on. */
    DataFile stored(DataFile file) {
        return isPacked(file) ? merged.pack.get(0) : file;
    }

    long offset(DataFile file) {
        return isPacked(file) ? merged.offsets.get(file.name()) : 0;
    }

    /** One of its snapshots, by the index from the backup's oldest. */
    Manifest.Snapshot snapshot(int index) {
        return manifest.snapshots().get(index - manifest.snapshotsBefore().count());
    }

    static byte[] bytes(Manifest manifest, List<Attachment> attachments) throws IOException {
        return bytes(manifest, attachments, null);
    }

    static byte[] bytes(Manifest manifest, List<Attachment> attachments, Merged merged) throws IOException {
        ObjectNode tree = JSON.valueToTree(manifest);
        tree.set(ATTACHMENTS, JSON.valueToTree(attachments));
        if (merged != null) {
            tree.set(MERGED, JSON.valueToTree(merged));
        }
        return bytes(tree);
    }

    /** A manifest that states nothing but the format. */
    static byte[] formatMarker() throws IOException {
        return bytes(JSON.createObjectNode().put("format", Manifest.MERGED_FORMAT));
    }

    private static byte[] bytes(ObjectNode tree) throws IOException {
        String rest = JSON.writeValueAsString(tree) + "\n}\n";
        byte[] bytes = rest.getBytes(StandardCharsets.UTF_8);
        return (FIRST_LINE.formatted(Sha256.of(bytes, 0)) + rest).getBytes(StandardCharsets.UTF_8);
    }

    /** A {@link StorageException} names a file that is missing or damaged. */
    static ManifestFile read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return parse(file, in.readNBytes(MAX_LENGTH));
        } catch (NoSuchFileException e) {
            throw BackupFolder.damaged(file, "is missing", e);
        } catch (JacksonException e) {
            throw BackupFolder.damaged(file, "is not a manifest: " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw BackupFolder.damaged(file, "cannot be read: " + e, e);
        }
    }

    static ManifestFile parse(Path file, byte[] bytes) throws IOException {
        String sha256 = bytes.length <= FIRST_LINE_LENGTH ? "" : Sha256.of(bytes, FIRST_LINE_LENGTH);
        String firstLine = new String(bytes, 0, Math.min(bytes.length, FIRST_LINE_LENGTH), StandardCharsets.US_ASCII);
        if (!firstLine.equals(FIRST_LINE.formatted(sha256))) {
            throw BackupFolder.damaged(
                    file,
                    "was truncated or changed: its " + bytes.length
                            + " bytes do not have the SHA-256 that its first line states");
        }
        JsonNode tree = JSON.readTree(bytes).path("manifest");
        int format = tree.path("format").asInt();
        if (format != Manifest.FORMAT && format != Manifest.MERGED_FORMAT) {
            throw new StorageException(
                    file + " has the backup format " + format + ", this release knows " + Manifest.FORMAT + " and "
                            + Manifest.MERGED_FORMAT + ": use the release that wrote it, or a newer one");
        }
        Manifest manifest = JSON.treeToValue(tree, Manifest.class);
        Merged merged = JSON.treeToValue(tree.get(MERGED), Merged.class);
        if (!manifest.files().stream().allMatch(ManifestFile::holdsFrames)
                || merged != null && !merged.isWellFormed()) {
            throw BackupFolder.damaged(file, "is not a manifest: it names a data file that no backup has");
        }
        ManifestFile parsed = new ManifestFile(sha256, manifest, new ArrayList<>(), merged);
        for (JsonNode each : tree.path(ATTACHMENTS)) {
            Attachment attachment = JSON.treeToValue(each, Attachment.class);
            if (attachment == null
                    || !attachment.isWellFormed(manifest.run())
                    || parsed.range().holds(attachment.extendsRun())) {
                throw BackupFolder.damaged(file, "is not a manifest: it names an attachment that no backup has");
            }
            parsed.attachments.add(attachment);
        }
        return parsed;
    }

    private static boolean holdsFrames(DataFile file) {
        return file != null
                && DATA_FILE.matcher(file.name()).matches()
                && file.length() > 0
                && file.length() <= Integer.MAX_VALUE;
    }
}
