package org.tallystick.terminal.backup;

import java.time.Instant;
import org.tallystick.archive.backup.BackupJob;
import org.tallystick.archive.backup.Manifest;
import org.tallystick.node.metrics.PrometheusText;

/** A backup's age and size in Prometheus' text format. */
final class BackupMetrics {
    private static final int MILLIS = 3;

    private BackupMetrics() {}

    static String of(Manifest newest) {
        return backup(newest).toString();
    }

    static String of(BackupJob.Status status) {
        return backup(status.newest())
                .family(
                        "backup_checked_timestamp_seconds",
                        "gauge",
                        "When the backup last held all that a running node had, but for idle blocks.")
                .sample(status.checkedAt() == null ? 0 : status.checkedAt().toEpochMilli(), MILLIS)
                .family("backup_read_bytes_total", "counter", "Bytes that this process copied from nodes.")
                .sample(status.bytesRead())
                .family("backup_written_bytes_total", "counter", "Bytes that this process added to the backup.")
                .sample(status.bytesWritten())
                .family(
                        "backup_failures_total",
                        "counter",
                        "Times that no node could be read, or the backup could not be written.")
                .sample(status.failures())
                .toString();
    }

    /** All is 0 before the first run, so that an alert on the age fires. */
    private static PrometheusText backup(Manifest newest) {
        boolean isNone = newest == null;
        return new PrometheusText()
                .family("backup_last_run_timestamp_seconds", "gauge", "When the last complete run ended.")
                .sample(isNone ? 0 : Instant.parse(newest.createdAt()).toEpochMilli(), MILLIS)
                .family("backup_record_timestamp_seconds", "gauge", "Log time up to which the backup holds the record.")
                .sample(isNone ? 0 : newest.recordTime().toEpochMilli(), MILLIS)
                .family("backup_last_event", "gauge", "Number of the backup's last event.")
                .sample(isNone ? 0 : newest.eventSeq())
                .family("backup_size_bytes", "gauge", "Bytes of the backup's data files.")
                .sample(isNone ? 0 : newest.totalBytes())
                .family("backup_runs", "gauge", "Complete runs in the backup.")
                .sample(isNone ? 0 : newest.run())
                .family("backup_snapshots", "gauge", "Snapshots in the backup.")
                .sample(isNone ? 0 : newest.allSnapshots().count());
    }
}
