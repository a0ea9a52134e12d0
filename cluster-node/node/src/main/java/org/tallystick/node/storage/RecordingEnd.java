package org.tallystick.node.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.function.Consumer;
import org.tallystick.base.AtomicFile;

/**
 * Where a recording really ends, by its frames and their checksums, and what is wrong with the next frame, null where
 * nothing was written there. It is torn where anything lies behind the end, or the catalog says that more was recorded.
 */
public record RecordingEnd(Recording recording, long position, String damage, boolean isTorn) {
    /**
     * Reads a recording to its end, and hands over the frames. Up to a known position it need not be read; where it does not
     * reach that far, all of it is.
     */
    public static RecordingEnd find(Recording recording, long known, Consumer<RecordingFrames> handler) {
        long from = known <= recording.startPosition()
                ? recording.startPosition()
                : Math.max(recording.startPosition(), known - 1 & -recording.termLength());
        RecordingEnd end = read(recording, from, handler);
        return end.position < known && from > recording.startPosition()
                ? read(recording, recording.startPosition(), handler)
                : end;
    }

    /**
     * Makes this the end for the archive, too: what lies behind it is removed, and the catalog says so. What is removed is
     * kept in a folder, unless that is null.
     */
    public void repair(ArchiveCatalog catalog, Path keepIn) {
        try {
            if (keepIn != null) {
                Files.createDirectories(keepIn);
            }
            for (Path file : filesBehind()) {
                if (keepIn == null) {
                    Files.delete(file);
                } else {
                    Files.move(file, keepIn.resolve(file.getFileName()));
                }
            }
            long last = recording.segmentBegin(position);
            Path file = recording.segment(last);
            if (Files.exists(file)) {
                if (keepIn != null) {
                    Files.copy(file, keepIn.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
                }
                try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                    channel.truncate(position - last);
                    channel.write(ByteBuffer.allocate(1), recording.segmentLength() - 1L);
                    channel.force(true);
                }
            }
            AtomicFile.force(recording.folder());
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot cut recording " + recording.id() + " at " + position + ": " + e.getMessage(), e);
        }
        catalog.writeStopPosition(recording, position);
    }

    /** Gives the files from a position on their length again. One that ends within its last padding has lost no frame. */
    void restoreLengths(long from) {
        for (Path file : recording.files().tailMap(recording.segmentBegin(from)).values()) {
            if (file.toFile().length() < recording.segmentLength()) {
                try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                    channel.write(ByteBuffer.allocate(1), recording.segmentLength() - 1L);
                } catch (IOException e) {
                    throw new UncheckedIOException("cannot extend " + file + ": " + e.getMessage(), e);
                }
            }
        }
    }

    private static RecordingEnd read(Recording recording, long from, Consumer<RecordingFrames> handler) {
        long limit = recording.isStopped() ? recording.stopPosition() : Long.MAX_VALUE;
        try (RecordingFrames frames = new RecordingFrames(recording, from, limit)) {
            while (frames.next()) {
                handler.accept(frames);
            }
            long end = frames.end();
            boolean isShort = recording.isStopped() && end < limit;
            RecordingEnd found = new RecordingEnd(recording, end, frames.damage(), true);
            return isShort || frames.damage() != null || found.hasRemains()
                    ? found
                    : new RecordingEnd(recording, end, null, false);
        }
    }

    private Collection<Path> filesBehind() {
        return recording
                .files()
                .tailMap(recording.segmentBegin(position), false)
                .values();
    }

    /** What was once written behind the end would be taken for the recording's own after the next crash. */
    private boolean hasRemains() {
        long end = recording.segmentBegin(position) + recording.segmentLength();
        try (RecordingBytes bytes = new RecordingBytes(recording)) {
            return !filesBehind().isEmpty() || bytes.firstByte(position, end) < end;
        }
    }
}
