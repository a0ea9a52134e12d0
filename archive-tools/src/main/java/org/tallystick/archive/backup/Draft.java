package org.tallystick.archive.backup;

import java.io.IOException;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import org.tallystick.archive.backup.Manifest.DataFile;
import org.tallystick.base.Sha256;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.RecordingWriter;

/** A data file that is being written under a temporary name. */
final class Draft implements AutoCloseable {
    final Path path;
    final long from;

    private final String kind;
    private final Manifest.Stream stream;
    private final Disk disk;
    private final WritableByteChannel out;
    private final RecordingWriter writer;
    private DataFile file;

    Draft(Path path, String kind, Manifest.Stream stream, long from, Disk disk) throws IOException {
        this.path = path;
        this.kind = kind;
        this.stream = stream;
        this.from = from;
        this.disk = disk;
        this.out = disk.create(path);
        this.writer = new RecordingWriter(stream.recording(0, from, from, null), from, out);
    }

    void write(Frames frame) throws IOException {
        writer.write(frame);
    }

    /** Bytes that were written. */
    long length() {
        return writer.position() - from;
    }

    Recording.Span span() {
        return new Recording.Span(path, from, writer.position());
    }

    /** Finishes writing, and returns the file as a recording up to a position. */
    Recording written(long end) throws IOException {
        writer.flush();
        out.close();
        Recording.Span span = new Recording.Span(path, from, end);
        return stream.recording(0, from, end, position -> span);
    }

    /** Keeps the frames up to a position, which were read back, as a file of an increment. */
    DataFile keep(long run, long to) throws IOException {
        disk.finish(path, to - from);
        String sha256 = Sha256.of(path, bytes -> {});
        file = new DataFile(BackupFolder.dataName(run, kind, sha256, BackupFolder.FRAMES), from, to, sha256);
        return file;
    }

    IOException readsWrong(String how) {
        return new IOException(path + " does not read back as it was written" + (how == null ? "" : ": " + how));
    }

    /** Null unless it is kept. */
    DataFile file() {
        return file;
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
