package org.tallystick.terminal.backup;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.tallystick.archive.backup.Manifest;
import org.tallystick.archive.source.Text;

/** What the commands say of a backup. */
final class BackupText {
    private BackupText() {}

    static String holds(Manifest newest) {
        int snapshots = newest.allSnapshots().count();
        return Text.of(
                "cluster %d up to %s: events %,d to %,d, %,d %s, %,d bytes in %,d %s",
                newest.clusterId(),
                time(newest.recordTime()),
                newest.firstEventSeq(),
                newest.eventSeq(),
                snapshots,
                snapshots == 1 ? "snapshot" : "snapshots",
                newest.totalBytes(),
                newest.run(),
                newest.run() == 1 ? "increment" : "increments");
    }

    /** Says where a backup begins that lacks the start of the record; null for any other. */
    static String lateBegin(Manifest newest) {
        return newest.log().start() == 0 && newest.events().start() == 0
                ? null
                : Text.of(
                        "The node had purged its oldest record: this backup begins at log position %,d and event %,d.",
                        newest.log().start(), newest.firstEventSeq());
    }

    static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
