package org.tallystick.node.storage;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What the archive's catalog says of one recording; lengths are in bytes. The stop position is {@link
 * AeronArchive#NULL_POSITION} where it was not stopped in order, and the offset of its descriptor {@link Aeron#NULL_VALUE}
 * where that was not read from the file. The layout is null where the files are the segments of an archive.
 */
public record Recording(
        Path folder,
        long id,
        long startPosition,
        long stopPosition,
        int initialTermId,
        int segmentLength,
        int termLength,
        int mtuLength,
        int sessionId,
        int streamId,
        String channel,
        int descriptorOffset,
        Layout layout) {
    private static final String SUFFIX = ".rec";

    /** Finds the bytes of a recording that lies in files of any lengths, as in a backup. No frame lies in two files. */
    @FunctionalInterface
    public interface Layout {
        Span at(long position);
    }

    /** The positions that a file holds from an offset on; the file is null where the recording has no bytes. */
    public record Span(Path file, long begin, long end, long offset) {
        /** A whole file. */
        public Span(Path file, long begin, long end) {
            this(file, begin, end, 0);
        }
    }

    /** Those of a running archive; the folder is null where its files are elsewhere. */
    public static List<Recording> list(AeronArchive archive, Path folder) {
        List<Recording> recordings = new ArrayList<>();
        archive.listRecordings(
                0,
                Integer.MAX_VALUE,
                (controlSessionId,
                        correlationId,
                        recordingId,
                        startTimestamp,
                        stopTimestamp,
                        startPosition,
                        stopPosition,
                        initialTermId,
                        segmentFileLength,
                        termBufferLength,
                        mtuLength,
                        sessionId,
                        streamId,
                        strippedChannel,
                        originalChannel,
                        sourceIdentity) -> recordings.add(new Recording(
                        folder,
                        recordingId,
                        startPosition,
                        stopPosition,
                        initialTermId,
                        segmentFileLength,
                        termBufferLength,
                        mtuLength,
                        sessionId,
                        streamId,
                        originalChannel,
                        Aeron.NULL_VALUE,
                        null)));
        return recordings;
    }

    /** Whether the archive closed it in order, and so noted its end. */
    public boolean isStopped() {
        return stopPosition != AeronArchive.NULL_POSITION;
    }

    /** Position at which the file begins that holds a position. */
    public long segmentBegin(long position) {
        return layout == null
                ? AeronArchive.segmentFileBasePosition(startPosition, position, termLength, segmentLength)
                : layout.at(position).begin();
    }

    /** Position at which the file ends that holds a position. */
    public long segmentEnd(long position) {
        return layout == null
                ? segmentBegin(position) + segmentLength
                : layout.at(position).end();
    }

    /** Offset in its term that the frame at a position has. */
    public int termOffset(long position) {
        return (int) (position & (termLength - 1));
    }

    /** Term of the frame at a position. */
    public int termId(long position) {
        return initialTermId + (int) (position >> Integer.numberOfTrailingZeros(termLength));
    }

    /** The file that begins at a position. */
    public Path segment(long segmentBegin) {
        return layout == null
                ? folder.resolve(id + "-" + segmentBegin + SUFFIX)
                : layout.at(segmentBegin).file();
    }

    /** The files that are there, by the position at which each begins. */
    public NavigableMap<Long, Path> files() {
        NavigableMap<Long, Path> found = new TreeMap<>();
        String prefix = id + "-";
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, prefix + "*" + SUFFIX)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                String begin = name.substring(prefix.length(), name.length() - SUFFIX.length());
                if (begin.matches("[0-9]{1,18}")) {
                    found.put(Long.parseLong(begin), file);
                }
            }
            return found;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + folder + ": " + e.getMessage(), e);
        }
    }
}
