package org.tallystick.archive.verify;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.verify.Finding.Place;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.RecordingBytes;

/** The files of all recordings: each is there, has its length, and stands in its own place. */
final class FilesCheck {
    final CheckRun run;

    private final NodeView node;
    private final Map<Long, DamagedRanges> broken = new HashMap<>();
    private final Set<Path> known = new HashSet<>();
    private int files;

    /** A file of a recording, by the position at which it begins. */
    private record Segment(Recording recording, long begin) {
        Path file() {
            return recording.segment(begin);
        }

        long end() {
            return begin + recording.segmentLength();
        }
    }

    FilesCheck(NodeView node) {
        this.node = node;
        this.run = new CheckRun(node.name(), "files");
    }

    /** Each file of a backup has the SHA-256 that its manifest states. */
    void checkBackup(Work work) {
        node.backup.checkFiles((recording, file, wrong) -> {
            files++;
            work.read(file.end() - file.begin());
            if (wrong != null) {
                broken(recording).add(file.begin(), file.end());
                Place place = Place.of(Parts.of(node, recording), recording, file.begin(), file.end());
                run.find(Problem.BACKUP_FILE_WRONG, place, wrong, "the file that its manifest states");
            }
        });
        run.detail(
                "%,d files of %,d increments, each against its SHA-256",
                files, node.backup.manifest().run());
    }

    void checkArchive() {
        if (node.recordings().isEmpty()) {
            run.notChecked("the catalog names no recording");
            return;
        }
        Map<Segment, Segment> strangers = new HashMap<>();
        node.recordings().forEach(recording -> check(recording, strangers));
        strangers.forEach((segment, home) -> {
            if (segment.equals(strangers.get(home))) {
                findSwapped(segment, home);
            }
        });
        if (!node.isLive()) {
            findUnknown();
        }
        run.detail("%,d files of %,d recordings", files, node.recordings().size());
    }

    /** Stretches of a recording in files that are missing or hold something else. */
    DamagedRanges broken(Recording recording) {
        return broken.computeIfAbsent(recording.id(), id -> new DamagedRanges());
    }

    private void check(Recording recording, Map<Segment, Segment> strangers) {
        NavigableMap<Long, Path> found = recording.files();
        long start = recording.startPosition();
        found.tailMap(recording.segmentBegin(start)).forEach((begin, file) -> {
            if (recording.segmentBegin(begin) == begin) {
                known.add(file);
            }
        });
        long limit = node.limit(recording);
        boolean isOpen = limit == Long.MAX_VALUE;
        boolean isBeingTaken = isOpen && node.isLive();
        if (limit <= start || isBeingTaken) {
            return;
        }
        long first = recording.segmentBegin(start);
        long last = isOpen ? found.isEmpty() ? first : found.lastKey() : recording.segmentBegin(limit - 1);
        try (RecordingBytes bytes = new RecordingBytes(recording)) {
            for (long begin = first; begin <= last; begin += recording.segmentLength()) {
                Segment segment = new Segment(recording, begin);
                long from = Math.max(begin, start);
                files++;
                checkLength(segment, from, Math.min(limit, segment.end()));
                Segment home = home(recording, bytes, from);
                if (home != null && !home.equals(segment)) {
                    strangers.put(segment, home);
                }
            }
        }
    }

    private void checkLength(Segment segment, long from, long to) {
        Recording recording = segment.recording();
        boolean isThere = Files.exists(segment.file());
        long length = segment.file().toFile().length();
        if (isThere && length == recording.segmentLength() || node.hasRemoved(recording.id())) {
            return;
        }
        long end = Math.min(Math.max(from, segment.begin() + length), to);
        if (end < to) {
            broken(recording).add(end & -RecordingBytes.ALIGNMENT, to);
        } else if (node.hasUnforcedHole(recording) && to == node.limit(recording)) {
            return;
        }
        run.find(
                isThere ? Problem.SEGMENT_LENGTH : Problem.SEGMENT_MISSING,
                Place.of(Parts.of(node, recording), recording, end, to),
                isThere ? length + " bytes" : "no file " + segment.file().getFileName(),
                "a file of " + recording.segmentLength() + " bytes");
    }

    /** The file in which the first frame of a file belongs; null where that is no whole frame, or none of the archive. */
    private Segment home(Recording recording, RecordingBytes bytes, long from) {
        int length = bytes.length(from);
        if (length <= RecordingBytes.HEADER_LENGTH || !bytes.isChecksumRight(from, RecordingBytes.aligned(length))) {
            return null;
        }
        for (Recording other : node.recordings()) {
            long place = bytes.home(from, other);
            boolean isOfOther = bytes.streamId(from) == other.streamId();
            if (isOfOther && place >= other.startPosition() && place < node.limit(other)) {
                return new Segment(other, other.segmentBegin(place));
            }
        }
        return null;
    }

    /** Told once of both files. */
    private void findSwapped(Segment segment, Segment home) {
        Recording recording = segment.recording();
        broken(recording).add(Math.max(segment.begin(), recording.startPosition()), segment.end());
        boolean isFirst = recording.id() != home.recording().id()
                ? recording.id() < home.recording().id()
                : segment.begin() < home.begin();
        if (isFirst) {
            run.find(
                    Problem.SEGMENTS_SWAPPED,
                    Place.of(Parts.of(node, recording), recording, segment.begin(), segment.end()),
                    segment.file().getFileName() + " and " + home.file().getFileName() + " hold each other's frames",
                    "each its own");
        }
    }

    private void findUnknown() {
        Path archive = NodeFolder.archive(node.path);
        try (DirectoryStream<Path> found = Files.newDirectoryStream(archive, "*.rec")) {
            for (Path file : found) {
                if (!known.contains(file)) {
                    run.find(
                            Problem.FILE_UNKNOWN,
                            Place.in("archive", file),
                            file.getFileName().toString(),
                            "only files of recordings");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + archive + ": " + e.getMessage(), e);
        }
    }
}
