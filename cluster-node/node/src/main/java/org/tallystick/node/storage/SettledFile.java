package org.tallystick.node.storage;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.tallystick.codecs.HighWaterMark;

/**
 * The part of a recording's file that must never change again: log and events up to the high-water mark, and whole snapshots.
 *
 * @param begin position at which the file begins
 * @param limit position up to which its recording is settled
 */
record SettledFile(Kind kind, Recording recording, long begin, long limit) {
    /** What a recording holds. */
    enum Kind {
        LOG("the log"),
        EVENTS("the event stream"),
        SNAPSHOT("a snapshot");

        final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    /** The first file of each recording of a node, by rising id. The node may run. */
    static List<SettledFile> firstOfEach(Path folder) {
        HighWaterMark mark = HighWaterMarkFile.read(folder, false).mark();
        LogEntries entries = new LogEntries(folder.resolve("cluster"));
        long logId = entries.logRecordingId();
        Set<Long> snapshots = new HashSet<>();
        entries.snapshots()
                .forEach(each -> snapshots.addAll(List.of(each.consensusRecordingId(), each.serviceRecordingId())));
        ArchiveCatalog catalog = ArchiveCatalog.read(folder.resolve("archive"));
        Recording events = EventRecording.find(catalog);
        List<SettledFile> files = new ArrayList<>();
        for (Recording recording : catalog.recordings()) {
            long begin = recording.segmentBegin(recording.startPosition());
            long stop = recording.stopPosition();
            if (recording.id() == logId) {
                files.add(new SettledFile(Kind.LOG, recording, begin, mark == null ? 0 : mark.logPosition()));
            } else if (recording.equals(events)) {
                files.add(new SettledFile(Kind.EVENTS, recording, begin, mark == null ? 0 : mark.eventPosition()));
            } else if (snapshots.contains(recording.id())) {
                files.add(new SettledFile(Kind.SNAPSHOT, recording, begin, stop));
            }
        }
        files.removeIf(file -> file.from() >= file.limit);
        files.sort(Comparator.comparingLong(file -> file.recording.id()));
        return files;
    }

    /** The first file at or after a place; null if there is none. */
    static SettledFile atOrAfter(List<SettledFile> firsts, FilePlace place) {
        for (SettledFile first : firsts) {
            if (first.place().compareTo(place) >= 0) {
                return first;
            }
            if (first.recording.id() == place.recordingId() && place.begin() < first.limit) {
                return new SettledFile(
                        first.kind, first.recording, first.recording.segmentBegin(place.begin()), first.limit);
            }
        }
        return null;
    }

    /** Null if the node does not keep that file. */
    static SettledFile at(List<SettledFile> firsts, FilePlace place) {
        SettledFile file = atOrAfter(firsts, place);
        return file != null && file.place().equals(place) ? file : null;
    }

    FilePlace place() {
        return new FilePlace(recording.id(), begin);
    }

    FilePlace next() {
        return new FilePlace(recording.id(), recording.segmentEnd(begin));
    }

    Path path() {
        return recording.segment(begin);
    }

    long from() {
        return Math.max(begin, recording.startPosition());
    }

    long to() {
        return Math.min(limit, recording.segmentEnd(begin));
    }

    /** Whether the archive may still append to it. */
    boolean isGrowing() {
        return kind != Kind.SNAPSHOT && limit < recording.segmentEnd(begin);
    }
}
