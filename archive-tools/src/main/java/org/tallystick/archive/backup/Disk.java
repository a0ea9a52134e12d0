package org.tallystick.archive.backup;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.tallystick.node.storage.DataFolder;

/**
 * Every step by which an incremental backup changes the disk. Any of them can fail, and the process can end between any
 * two.
 */
class Disk {
    private static final int BUFFER_LENGTH = 1 << 16;

    /** Writes the bytes of a file. */
    @FunctionalInterface
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Opens a new file for writing. */
    WritableByteChannel create(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /** Cuts a file to a length, and forces it to the disk. */
    void finish(Path file, long length) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(length).force(true);
        }
    }

    void rename(Path draft, Path file) throws IOException {
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Forces the names in a folder to the disk. */
    void force(Path folder) throws IOException {
        DataFolder.force(folder);
    }

    void delete(Path file) throws IOException {
        Files.deleteIfExists(file);
    }

    /** Writes a new file, forces it, reads it back, and returns its SHA-256. */
    final String write(Path draft, Content content) throws IOException {
        MessageDigest written = Sha256.digest();
        try (OutputStream file = Channels.newOutputStream(create(draft))) {
            OutputStream out = new BufferedOutputStream(new DigestOutputStream(file, written), BUFFER_LENGTH);
            content.writeTo(out);
            out.flush();
        }
        finish(draft, Files.size(draft));
        String sha256 = Sha256.of(draft, bytes -> {});
        if (!sha256.equals(HexFormat.of().formatHex(written.digest()))) {
            throw new IOException(draft + " does not read back as it was written");
        }
        return sha256;
    }

    /** Writes a manifest, which gets its name only when it is whole. */
    final void publish(BackupFolder folder, Path file, byte[] manifest) throws IOException {
        Path draft = folder.drafts().resolve("manifest.draft");
        makeFolder(folder.drafts());
        delete(draft);
        write(draft, out -> out.write(manifest));
        makeFolder(file.getParent());
        rename(draft, file);
        force(file.getParent());
    }

    /** Makes releases that cannot read merged increments reject the backup. */
    final void markMerged(BackupFolder folder) throws IOException {
        if (Files.notExists(folder.formatMarker())) {
            publish(folder, folder.formatMarker(), ManifestFile.formatMarker());
        }
    }

    final void removeDrafts(BackupFolder folder) throws IOException {
        for (Path draft : BackupFolder.list(folder.drafts(), ".*\\.draft")) {
            delete(draft);
        }
    }

    /** Makes a folder and those above it, so that they survive a loss of power. */
    void makeFolder(Path folder) throws IOException {
        Path absolute = folder.toAbsolutePath();
        if (!Files.isDirectory(absolute)) {
            makeFolder(absolute.getParent());
            Files.createDirectory(absolute);
            force(absolute.getParent());
        }
    }
}
