package org.tallystick.archive.backup;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import java.util.zip.Checksum;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.Sha256;

/**
 * Every step by which an incremental backup changes the disk. Any of them can fail, and the process can end between any
 * two.
 */
class Disk {
    private static final int BUFFER_LENGTH = 1 << 16;

    /** A disk takes about a millisecond for so many bytes. */
    private static final int SYNC_STEP_BYTES = 512 << 10;

    private boolean syncsInSteps;

    /** Writes the bytes of a file. */
    @FunctionalInterface
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Makes new files reach the disk in small steps. A node on the same disk would wait for one sync of a whole file. */
    final void syncInSteps() {
        syncsInSteps = true;
    }

    /** Opens a new file for writing. */
    WritableByteChannel create(Path file) throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        return syncsInSteps ? new SyncingChannel(channel) : channel;
    }

    /** Cuts a file to a length, and forces it to the disk. */
    void finish(Path file, long length) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(length).force(true);
        }
    }

    void rename(Path draft, Path file) throws IOException {
        AtomicFile.rename(draft, file);
    }

    /** Forces the names in a folder to the disk. */
    void force(Path folder) throws IOException {
        AtomicFile.force(folder);
    }

    void delete(Path file) throws IOException {
        Files.deleteIfExists(file);
    }

    /** Writes a new file, forces it, reads it back, and returns its SHA-256. */
    final String write(Path draft, Content content) throws IOException {
        MessageDigest sha256 = Sha256.digest();
        Checksum written = new CRC32C();
        try (OutputStream file = Channels.newOutputStream(create(draft))) {
            OutputStream out = new BufferedOutputStream(
                    new DigestOutputStream(new CheckedOutputStream(file, written), sha256), BUFFER_LENGTH);
            content.writeTo(out);
            out.flush();
        }
        finish(draft, Files.size(draft));
        // A CRC finds a faulty write as a second SHA-256 would, in a twentieth of the time.
        try (CheckedInputStream back = new CheckedInputStream(Files.newInputStream(draft), new CRC32C())) {
            back.transferTo(OutputStream.nullOutputStream());
            if (back.getChecksum().getValue() != written.getValue()) {
                throw new IOException(draft + " does not read back as it was written");
            }
        }
        return HexFormat.of().formatHex(sha256.digest());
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

    private static final class SyncingChannel implements WritableByteChannel {
        private final FileChannel file;
        private int unsyncedBytes;

        SyncingChannel(FileChannel file) {
            this.file = file;
        }

        @Override
        public int write(ByteBuffer source) throws IOException {
            int length = file.write(
                    source.slice(source.position(), Math.min(source.remaining(), SYNC_STEP_BYTES - unsyncedBytes)));
            source.position(source.position() + length);
            unsyncedBytes += length;
            if (unsyncedBytes == SYNC_STEP_BYTES) {
                unsyncedBytes = 0;
                file.force(false);
            }
            return length;
        }

        @Override
        public boolean isOpen() {
            return file.isOpen();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
