package org.tallystick.terminal.backup;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.archive.backup.Attachments;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.backup.Manifest;
import org.tallystick.archive.source.Text;
import org.tallystick.node.access.AccessConfig;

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

    /** What it holds beside the record. */
    static List<String> attachments(Backup backup) throws IOException {
        SavedSettings saved = new SavedSettings(backup);
        Attachments attachments = backup.attachments();
        List<String> lines = new ArrayList<>();
        lines.add("Settings: " + (saved.files.isEmpty() ? "none" : String.join(", ", saved.files.keySet())) + "; "
                + (saved.requiresKeys == null ? "a restore requires keys" : AccessConfig.describe(saved.requiresKeys))
                + ".");
        attachments.seals().forEach(seal -> lines.add(Text.of("Seal: %s, %,d events.", seal.origin(), seal.events())));
        if (attachments.seals().isEmpty()) {
            lines.add("Seal: none.");
        }
        if (attachments.tokenCount() > 0) {
            lines.add(Text.of("File-based API tokens: %,d.", attachments.tokenCount()));
        }
        return lines;
    }

    static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
