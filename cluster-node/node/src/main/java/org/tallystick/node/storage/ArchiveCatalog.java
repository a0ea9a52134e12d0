package org.tallystick.node.storage;

import io.aeron.archive.ArchiveMarkFile;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.CatalogHeaderEncoder;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderEncoder;
import io.aeron.archive.codecs.RecordingState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.BitUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** The catalog of an archive, read from its file. An archive makes the file up to 2 GiB long, so it is mapped. */
public final class ArchiveCatalog {
    public static final String FILE_NAME = "archive.catalog";

    private static final int HEADER_LENGTH = RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;
    private static final int MIN_ENTRY_LENGTH = HEADER_LENGTH + RecordingDescriptorDecoder.BLOCK_LENGTH;

    /** Room for two channels of any length that a node uses. */
    private static final int NEW_ENTRY_LENGTH = 4096;

    private final Path folder;
    private final Path file;
    private final Consumer<String> damages;
    private final List<Recording> recordings = new ArrayList<>();

    private ArchiveCatalog(Path folder, Consumer<String> damages) {
        this.folder = folder;
        this.file = folder.resolve(FILE_NAME);
        this.damages = damages;
    }

    /** Reads a catalog, which is empty where there is no file yet. A {@link StorageException} says how it is damaged. */
    public static ArchiveCatalog read(Path archiveFolder) {
        return read(archiveFolder, null);
    }

    /**
     * Reads what can be read of a catalog, checks its checksums, and tells what is wrong. Where nobody takes that, damage is
     * thrown, and checksums do not matter.
     */
    public static ArchiveCatalog read(Path archiveFolder, Consumer<String> damages) {
        ArchiveCatalog catalog = new ArchiveCatalog(archiveFolder, damages);
        if (Files.exists(catalog.file)) {
            try {
                catalog.mapped(catalog::readEntries);
            } catch (UncheckedIOException e) {
                catalog.damaged(e.getCause().getMessage());
            }
        }
        return catalog;
    }

    /** Reads the entry of a recording again; null where the archive has moved it. */
    public static Recording readAgain(Recording recording) {
        ArchiveCatalog catalog = new ArchiveCatalog(recording.folder(), null);
        int at = recording.descriptorOffset();
        try {
            Recording now = catalog.mapped(
                    buffer -> catalog.length(buffer, at) == 0 ? null : catalog.recording(buffer, at, true));
            return now != null && now.id() == recording.id() ? now : null;
        } catch (StorageException e) {
            // Something else stands there now.
            return null;
        }
    }

    /** Writes the catalog of a new archive, forced to the disk. Its recordings have stopped, and their ids rise from 0. */
    public static void write(Path archiveFolder, List<Recording> recordings) throws IOException {
        UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect((recordings.size() + 1) * NEW_ENTRY_LENGTH));
        new CatalogHeaderEncoder()
                .wrap(buffer, 0)
                .version(ArchiveMarkFile.SEMANTIC_VERSION)
                .length(CatalogHeaderEncoder.BLOCK_LENGTH)
                .nextRecordingId(recordings.size())
                .alignment(BitUtil.CACHE_LINE_LENGTH);
        int at = CatalogHeaderEncoder.BLOCK_LENGTH;
        for (Recording recording : recordings) {
            writeEntry(new UnsafeBuffer(buffer, at, NEW_ENTRY_LENGTH), recording);
            at += NEW_ENTRY_LENGTH;
        }
        try (FileChannel channel = FileChannel.open(
                archiveFolder.resolve(FILE_NAME), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            while (buffer.byteBuffer().hasRemaining()) {
                channel.write(buffer.byteBuffer());
            }
            channel.force(true);
        }
    }

    private static void writeEntry(UnsafeBuffer entry, Recording recording) {
        long nowMs = System.currentTimeMillis();
        new RecordingDescriptorEncoder()
                .wrap(entry, HEADER_LENGTH)
                .recordingId(recording.id())
                .startTimestamp(nowMs)
                .stopTimestamp(nowMs)
                .startPosition(recording.startPosition())
                .stopPosition(recording.stopPosition())
                .initialTermId(recording.initialTermId())
                .segmentFileLength(recording.segmentLength())
                .termBufferLength(recording.termLength())
                .mtuLength(recording.mtuLength())
                .sessionId(recording.sessionId())
                .streamId(recording.streamId())
                .strippedChannel(recording.channel())
                .originalChannel(recording.channel())
                .sourceIdentity("copy");
        new RecordingDescriptorHeaderEncoder()
                .wrap(entry, 0)
                .length(NEW_ENTRY_LENGTH - HEADER_LENGTH)
                .state(RecordingState.VALID)
                .checksum(checksum(entry));
    }

    /** The valid recordings, in order of id. */
    public List<Recording> recordings() {
        return recordings;
    }

    /** A recording, null where there is none of that id. */
    public Recording find(long recordingId) {
        return recordings.stream()
                .filter(recording -> recording.id() == recordingId)
                .findFirst()
                .orElse(null);
    }

    /** Notes where a recording ends, in the file, forced to the disk. */
    public void writeStopPosition(Recording recording, long position) {
        int at = recording.descriptorOffset();
        UnsafeBuffer entry = mapped(
                buffer -> copy(buffer, at, HEADER_LENGTH + header(buffer, at).length()));
        new RecordingDescriptorEncoder().wrap(entry, HEADER_LENGTH).stopPosition(position);
        new RecordingDescriptorHeaderEncoder().wrap(entry, 0).checksum(checksum(entry));
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = entry.byteBuffer();
            while (bytes.hasRemaining()) {
                channel.write(bytes, at + (long) bytes.position());
            }
            channel.force(true);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    private <T> T mapped(Function<UnsafeBuffer, T> reader) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            long length = Math.min(channel.size(), Integer.MAX_VALUE);
            MappedByteBuffer bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, length);
            try {
                return reader.apply(new UnsafeBuffer(bytes));
            } finally {
                IoUtil.unmap(bytes);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private void damaged(String what) {
        if (damages == null) {
            throw new StorageException("the archive's catalog " + file + " cannot be read: " + what);
        }
        damages.accept(what);
    }

    private Void readEntries(UnsafeBuffer buffer) {
        int alignment = buffer.capacity() < CatalogHeaderDecoder.BLOCK_LENGTH
                ? 0
                : new CatalogHeaderDecoder()
                        .wrap(buffer, 0, CatalogHeaderDecoder.BLOCK_LENGTH, CatalogHeaderDecoder.SCHEMA_VERSION)
                        .alignment();
        if (!BitUtil.isPowerOfTwo(alignment)) {
            damaged("it has " + buffer.capacity() + " bytes, and states an alignment of " + alignment);
            return null;
        }
        long at = CatalogHeaderDecoder.BLOCK_LENGTH;
        int length;
        while ((length = length(buffer, at)) > 0) {
            readEntry(buffer, (int) at, length);
            at += BitUtil.align((long) length + HEADER_LENGTH, alignment);
        }
        return null;
    }

    /** Length of an entry behind its header, 0 where there is none. */
    private int length(UnsafeBuffer buffer, long at) {
        if (at + MIN_ENTRY_LENGTH > buffer.capacity()) {
            return 0;
        }
        int length = header(buffer, (int) at).length();
        boolean isPossible =
                length >= RecordingDescriptorDecoder.BLOCK_LENGTH && length <= buffer.capacity() - at - HEADER_LENGTH;
        if (length != 0 && !isPossible) {
            damaged("an entry of " + length + " bytes at offset " + at);
        }
        return isPossible ? length : 0;
    }

    private void readEntry(UnsafeBuffer buffer, int at, int length) {
        int state = header(buffer, at).stateRaw();
        if (state == RecordingState.DELETED.value() || state == RecordingState.INVALID.value()) {
            return;
        }
        boolean isRight = damages == null || isChecksumRight(buffer, at, length);
        Recording recording = recording(buffer, at, isRight);
        if (state != RecordingState.VALID.value()) {
            damaged("at offset " + at + " an entry in the unknown state " + state);
        }
        if (!isRight) {
            damaged("the entry at offset " + at + " does not match its checksum");
        }
        if (recording != null && (isRight || hasFirstFrame(recording))) {
            recordings.add(recording);
        }
    }

    /** After a crash the archive notes where a recording ends, and leaves the checksum of the entry without an end. */
    private static boolean isChecksumRight(UnsafeBuffer buffer, int at, int length) {
        int stated = header(buffer, at).checksum();
        UnsafeBuffer entry = copy(buffer, at, HEADER_LENGTH + length);
        if (checksum(entry) == stated) {
            return true;
        }
        new RecordingDescriptorEncoder()
                .wrap(entry, HEADER_LENGTH)
                .stopPosition(AeronArchive.NULL_POSITION)
                .stopTimestamp(AeronArchive.NULL_TIMESTAMP);
        return checksum(entry) == stated;
    }

    /** Whether a damaged entry still describes what its files hold. */
    private static boolean hasFirstFrame(Recording recording) {
        try (RecordingBytes bytes = new RecordingBytes(recording)) {
            return bytes.isFrame(recording.startPosition());
        }
    }

    private Recording recording(UnsafeBuffer buffer, int at, boolean hasEnd) {
        RecordingDescriptorDecoder descriptor = new RecordingDescriptorDecoder()
                .wrap(
                        buffer,
                        at + HEADER_LENGTH,
                        RecordingDescriptorDecoder.BLOCK_LENGTH,
                        RecordingDescriptorDecoder.SCHEMA_VERSION);
        int termLength = descriptor.termBufferLength();
        int segmentLength = descriptor.segmentFileLength();
        if (!BitUtil.isPowerOfTwo(termLength)
                || !BitUtil.isPowerOfTwo(segmentLength)
                || segmentLength < termLength
                || descriptor.startPosition() < 0) {
            damaged("recording " + descriptor.recordingId() + " has terms of " + termLength + " bytes in files of "
                    + segmentLength + ", from " + descriptor.startPosition());
            return null;
        }
        return new Recording(
                folder,
                descriptor.recordingId(),
                descriptor.startPosition(),
                hasEnd ? descriptor.stopPosition() : AeronArchive.NULL_POSITION,
                descriptor.initialTermId(),
                segmentLength,
                termLength,
                descriptor.mtuLength(),
                descriptor.sessionId(),
                descriptor.streamId(),
                channel(descriptor, at + HEADER_LENGTH + header(buffer, at).length()),
                at,
                null);
    }

    /** The channel that was recorded; empty where the entry is damaged there. */
    private static String channel(RecordingDescriptorDecoder descriptor, int end) {
        int stripped = descriptor.strippedChannelLength();
        if (stripped < 0 || stripped > end - descriptor.limit() - 2 * Integer.BYTES) {
            return "";
        }
        descriptor.skipStrippedChannel();
        int original = descriptor.originalChannelLength();
        return original < 0 || original > end - descriptor.limit() - Integer.BYTES ? "" : descriptor.originalChannel();
    }

    private static RecordingDescriptorHeaderDecoder header(UnsafeBuffer buffer, int at) {
        return new RecordingDescriptorHeaderDecoder()
                .wrap(buffer, at, HEADER_LENGTH, RecordingDescriptorHeaderDecoder.SCHEMA_VERSION);
    }

    private static UnsafeBuffer copy(UnsafeBuffer buffer, int at, int length) {
        UnsafeBuffer copy = new UnsafeBuffer(ByteBuffer.allocateDirect(length));
        copy.putBytes(0, buffer, at, length);
        return copy;
    }

    /** Checksum of an entry, which covers all behind its header. */
    private static int checksum(UnsafeBuffer entry) {
        return Checksums.crc32c().compute(entry.addressOffset(), HEADER_LENGTH, entry.capacity() - HEADER_LENGTH);
    }
}
