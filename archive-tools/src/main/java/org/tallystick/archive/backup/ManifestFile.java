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
import java.util.regex.Pattern;
import org.tallystick.node.storage.StorageException;

/** A manifest as its file has it: JSON, whose first line states the SHA-256 of all other lines. */
record ManifestFile(String sha256, Manifest manifest, List<Attachment> attachments) {
    private static final String ATTACHMENTS = "attachments";
    private static final int MAX_LENGTH = 16 << 20;
    private static final String FIRST_LINE = "{\"sha256\": \"%s\", \"manifest\":\n";
    private static final int FIRST_LINE_LENGTH =
            FIRST_LINE.formatted("0".repeat(64)).length();
    private static final Pattern DATA_FILE = Pattern.compile("[0-9]{9}-[a-z]+-[0-9a-f]{16}\\.frames");
    private static final ObjectMapper JSON = new ObjectMapper()
            .setVisibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    /** The attachments whose files are among the data of this increment. */
    List<Attachment> added() {
        return attachments.stream().filter(each -> each.run() == manifest.run()).toList();
    }

    /** All data files of this increment. */
    List<Manifest.DataFile> files() {
        List<Manifest.DataFile> files = manifest.files();
        added().forEach(each -> files.add(each.file()));
        return files;
    }

    static byte[] bytes(Manifest manifest, List<Attachment> attachments) throws IOException {
        ObjectNode tree = JSON.valueToTree(manifest);
        tree.set(ATTACHMENTS, JSON.valueToTree(attachments));
        String rest = JSON.writeValueAsString(tree) + "\n}\n";
        byte[] bytes = rest.getBytes(StandardCharsets.UTF_8);
        return (FIRST_LINE.formatted(Sha256.of(bytes, 0)) + rest).getBytes(StandardCharsets.UTF_8);
    }

    /** A {@link StorageException} names a file that is missing or damaged. */
    static ManifestFile read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_LENGTH);
            String sha256 = bytes.length <= FIRST_LINE_LENGTH ? "" : Sha256.of(bytes, FIRST_LINE_LENGTH);
            String firstLine =
                    new String(bytes, 0, Math.min(bytes.length, FIRST_LINE_LENGTH), StandardCharsets.US_ASCII);
            if (!firstLine.equals(FIRST_LINE.formatted(sha256))) {
                throw BackupFolder.damaged(
                        file,
                        "was truncated or changed: its " + bytes.length
                                + " bytes do not have the SHA-256 that its first line states");
            }
            JsonNode tree = JSON.readTree(bytes).path("manifest");
            Manifest manifest = parse(file, tree);
            List<Attachment> attachments = new ArrayList<>();
            for (JsonNode each : tree.path(ATTACHMENTS)) {
                Attachment attachment = JSON.treeToValue(each, Attachment.class);
                if (attachment == null || !attachment.isWellFormed(manifest.run())) {
                    throw BackupFolder.damaged(file, "is not a manifest: it names an attachment that no backup has");
                }
                attachments.add(attachment);
            }
            return new ManifestFile(sha256, manifest, attachments);
        } catch (NoSuchFileException e) {
            throw BackupFolder.damaged(file, "is missing", e);
        } catch (JacksonException e) {
            throw BackupFolder.damaged(file, "is not a manifest: " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw BackupFolder.damaged(file, "cannot be read: " + e, e);
        }
    }

    private static Manifest parse(Path file, JsonNode tree) throws IOException {
        if (tree.path("format").asInt() != Manifest.FORMAT) {
            throw new StorageException(
                    file + " has the backup format " + tree.path("format").asInt() + ", this release knows "
                            + Manifest.FORMAT + ": use the release that wrote it, or a newer one");
        }
        Manifest manifest = JSON.treeToValue(tree, Manifest.class);
        for (Manifest.DataFile data : manifest.files()) {
            if (!DATA_FILE.matcher(data.name()).matches() || data.length() <= 0 || data.length() > Integer.MAX_VALUE) {
                throw BackupFolder.damaged(file, "is not a manifest: it names a data file that no backup has");
            }
        }
        return manifest;
    }
}
