package org.tallystick.archive.listing;

import java.util.List;
import org.tallystick.codecs.HighWaterMark;

/**
 * What a node has recorded, by the name of its folder or its address. Numbers that are not known are {@link #UNKNOWN}, the
 * cluster id is 0 then; log, events and mark are null where there are none. Recordings are in order of id, terms begin with
 * the oldest, snapshots with the newest. Checked is a listing for which everything was read.
 */
public record NodeListing(
        String name,
        boolean isLive,
        long clusterId,
        int memberId,
        long diskBytes,
        boolean isChecked,
        List<RecordingLine> recordings,
        LogLine log,
        EventsLine events,
        List<TermLine> terms,
        List<SnapshotLine> snapshots,
        HighWaterMark mark,
        List<String> problems) {
    public static final int UNKNOWN = -1;

    /** A recording; {@code isStopped} tells whether the archive noted its end. */
    public record RecordingLine(
            long id, String what, long beginPosition, long endPosition, boolean isStopped, int files, long fileBytes) {}

    /** The Raft log, known to be committed up to a position. Times are those of its first and last entry, ns. */
    public record LogLine(
            long beginPosition, long endPosition, long committed, long firstTimeNs, long lastTimeNs, long entries) {}

    /** The event stream; {@code logPosition} is that of the last event's cause. */
    public record EventsLine(
            long endPosition,
            long events,
            long logPosition,
            long firstEngineTimeNs,
            long lastEngineTimeNs,
            long runningHash) {}

    /** A term of leadership, which began at a time of the log. */
    public record TermLine(long id, int leader, long beginPosition, long endPosition, long timeNs) {}

    /** A snapshot with the last event before it, the bytes of its two recordings, and how it reads. */
    public record SnapshotLine(long logPosition, long lastSeq, long bytes, String state) {}

    public boolean isGood() {
        return problems.isEmpty();
    }

    /** How the node's record is, in one line. */
    public String health() {
        if (!problems.isEmpty()) {
            int more = problems.size() - 1;
            return problems.get(0) + (more == 0 ? "" : " (and " + more + " more)");
        }
        return isChecked
                ? "good: everything was read"
                : "good, as far as ends and high-water marks show; --check reads everything";
    }
}
