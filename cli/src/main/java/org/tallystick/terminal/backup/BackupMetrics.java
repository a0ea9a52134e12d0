package org.tallystick.terminal.backup;

import java.time.Instant;
import org.tallystick.archive.backup.BackupJob;
import org.tallystick.archive.backup.Manifest;
import org.tallystick.metrics.Metrics;

/** A backup's age and size in Prometheus' text format. */
final class BackupMetrics {
    private BackupMetrics() {}

    static String of(Manifest newest) {
        return backup(newest).text();
    }

    static String of(BackupJob.Status status, long mergeFailures) {
        return backup(status.newest())
                .add(
                        "checked_timestamp_seconds",
                        "When the backup last held all that a running node had, except for idle event blocks.",
                        status.checkedAt() == null ? 0 : status.checkedAt().toEpochMilli() / 1e3)
                .add("read_bytes_total", "Bytes that this process copied from nodes.", status.bytesRead())
                .add("written_bytes_total", "Bytes that this process added to the backup.", status.bytesWritten())
                .add(
                        "failures_total",
                        "Times that no node could be read, or the backup could not be written.",
                        status.failures())
                .add(
                        "merge_failures_total",
                        "Times that a merge met a damaged file, or could not be written.",
                        mergeFailures)
                .text();
    }

    /** All is 0 before the first run, so that an alert on the age fires. */
    private static Metrics backup(Manifest newest) {
        boolean isNone = newest == null;
        return new Metrics("backup")
                .add(
                        "last_run_timestamp_seconds",
                        "When the last complete increment ended.",
                        isNone ? 0 : Instant.parse(newest.createdAt()).toEpochMilli() / 1e3)
                .add(
                        "record_timestamp_seconds",
                        "Log time up to which the backup holds the record.",
                        isNone ? 0 : newest.recordTime().toEpochMilli() / 1e3)
                .add("last_event", "Number of the backup's last event.", isNone ? 0 : newest.eventSeq())
                .add("size_bytes", "Bytes of the backup's data files.", isNone ? 0 : newest.totalBytes())
                .add("runs", "Complete increments in the backup.", isNone ? 0 : newest.run())
                .add(
                        "snapshots",
                        "Snapshots in the backup.",
                        isNone ? 0 : newest.allSnapshots().count());
    }
}
