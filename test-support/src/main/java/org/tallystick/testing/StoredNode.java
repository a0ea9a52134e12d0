package org.tallystick.testing;

import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.aeron.cluster.RecordingLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.codecs.HighWaterMarkFormat;
import org.tallystick.node.storage.ArchiveCatalog;
import org.tallystick.node.storage.EventRecording;
import org.tallystick.node.storage.HighWaterMarkFile;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;

/** The folder of a node that does not run, to be looked into and damaged by tests. */
public final class StoredNode {
    public final Path path;

    public StoredNode(Path path) {
        this.path = path;
    }

    /** Copies the folder, of a running node too: that is what a killed node leaves. Files stay sparse. */
    public StoredNode copyTo(Path target) {
        try (Stream<Path> files = Files.walk(path)) {
            for (Path from : (Iterable<Path>) files::iterator) {
                Path to = target.resolve(path.relativize(from).toString());
                if (Files.isDirectory(from)) {
                    Files.createDirectories(to);
                } else {
                    TestFiles.copyFile(from, to);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new StoredNode(target);
    }

    public Path archive() {
        return path.resolve("archive");
    }

    public Path cluster() {
        return path.resolve("cluster");
    }

    public Path catalogFile() {
        return archive().resolve("archive.catalog");
    }

    public Path recordingLog() {
        return cluster().resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
    }

    public Path markFile() {
        return path.resolve(HighWaterMarkFormat.FILE_NAME);
    }

    public HighWaterMark mark() {
        return HighWaterMarkFile.read(path, false).mark();
    }

    public void writeMark(HighWaterMark mark) {
        TestFiles.io(() -> HighWaterMarkFile.read(path, false).write(mark));
    }

    public ArchiveCatalog catalog() {
        return ArchiveCatalog.read(archive());
    }

    public Recording recording(long id) {
        return catalog().find(id);
    }

    public Recording events() {
        return EventRecording.find(catalog());
    }

    public Recording log() {
        return recording(new LogEntries(cluster()).logRecordingId());
    }

    /** The leadership terms that recording.log lists, the oldest first. */
    public List<LogEntries.Entry> terms() {
        return LogEntries.terms(new LogEntries(cluster()).entries(damage -> {}));
    }

    /** The snapshots, the newest first. */
    public List<LogEntries.Snapshot> snapshots() {
        return new LogEntries(cluster()).snapshots();
    }

    /** As if what a recording has before a position, the begin of a term, had been purged. */
    public void purge(Recording recording, long position) {
        byte[] rest = new byte[(int) (recording.stopPosition() - position)];
        int length = recording.segmentLength();
        for (long at = position; at < recording.stopPosition(); ) {
            long end = Math.min(recording.stopPosition(), recording.segmentBegin(at) + length);
            System.arraycopy(
                    StoredRecording.read(recording, at, (int) (end - at)), 0, rest, (int) (at - position), (int)
                            (end - at));
            at = end;
        }
        for (long begin = 0; begin < recording.stopPosition(); begin += length) {
            TestFiles.delete(recording.segment(begin));
        }
        for (int begin = 0; begin < rest.length; begin += length) {
            byte[] segment =
                    Arrays.copyOf(Arrays.copyOfRange(rest, begin, Math.min(rest.length, begin + length)), length);
            Path file = recording.segment(position + begin);
            TestFiles.io(() -> Files.write(file, segment));
        }
        writeStartPosition(recording, position);
    }

    private void writeStartPosition(Recording recording, long position) {
        TestFiles.io(() -> {
            byte[] bytes = Files.readAllBytes(catalogFile());
            ByteBuffer buffer = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
            int descriptor = recording.descriptorOffset() + RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;
            buffer.putLong(descriptor + RecordingDescriptorDecoder.startPositionEncodingOffset(), position);
            int length = buffer.getInt(
                    recording.descriptorOffset() + RecordingDescriptorHeaderDecoder.lengthEncodingOffset());
            CRC32C checksum = new CRC32C();
            checksum.update(bytes, descriptor, length);
            buffer.putInt(
                    recording.descriptorOffset() + RecordingDescriptorHeaderDecoder.checksumEncodingOffset(),
                    (int) checksum.getValue());
            Files.write(catalogFile(), bytes);
        });
    }

    /** As if the node had been killed: the catalog knows no ends. */
    public StoredNode killed() {
        ArchiveCatalog catalog = catalog();
        catalog.writeStopPosition(log(), -1);
        catalog.writeStopPosition(events(), -1);
        return this;
    }

    public List<RecordingLog.Entry> entries() {
        try (RecordingLog log = new RecordingLog(cluster().toFile(), false)) {
            return List.copyOf(log.entries());
        }
    }

    /** Forgets what the node noted of its own record. */
    public StoredNode withoutMark() {
        TestFiles.io(() -> Files.deleteIfExists(markFile()));
        return this;
    }
}
