package org.tallystick.archive.backup;

import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.tallystick.archive.backup.Manifest.DataFile;
import org.tallystick.archive.backup.Manifest.Part;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.LogReader;
import org.tallystick.archive.source.Text;
import org.tallystick.node.storage.EventChain;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;
import org.tallystick.node.storage.StoredSnapshot;

/** Checks the files of a backup run by run: each against its SHA-256, and then what it holds. */
final class BackupCheck {
    private final BackupFolder folder;
    private final JobProgress progress;
    private long done;
    private long total;

    BackupCheck(BackupFolder folder, JobProgress progress) {
        this.folder = folder;
        this.progress = progress;
    }

    void runs(Manifest newest) {
        total = newest.totalBytes();
        each(1, newest.run(), this::run);
    }

    /** Checks what a merge wrote. It has not touched large snapshots, nor the files that the replaced increments have too. */
    void rewritten(long run, Set<DataFile> replacedFiles) {
        ManifestFile holder = folder.checkComplete(run);
        if (!replacedFiles.containsAll(holder.manifest().log().files())) {
            log(holder);
        }
        if (!replacedFiles.containsAll(holder.manifest().events().files())) {
            events(holder);
        }
        extras(holder);
        holder.manifest().snapshots().stream()
                .filter(snapshot -> snapshot.files().stream().allMatch(holder::isPacked))
                .forEach(snapshot -> snapshot(holder, snapshot));
    }

    /** The increment before the first damaged one. Throws {@link StorageException} if the very first is damaged. */
    ManifestFile lastComplete(long newest) {
        try {
            total = folder.manifest(newest).totalBytes();
        } catch (StorageException e) {
            // The check comes to it in its turn.
            total = 0;
        }
        ManifestFile last = null;
        StorageException damage = null;
        long run = 1;
        while (run <= newest) {
            try {
                last = check(run, this::run);
                run = last.range().last() + 1;
                if (damage != null) {
                    progress.onNotice(BackupFolder.cause(damage) + ". Reading the increments that it was merged from");
                    damage = null;
                }
            } catch (StorageException e) {
                damage = Objects.requireNonNullElse(damage, e);
                if (!folder.range(run).isMerged()) {
                    break;
                }
                folder.ignore(folder.range(run));
            }
        }
        if (last == null) {
            throw new StorageException(BackupFolder.cause(damage) + ". No increment of the backup is complete", damage);
        }
        if (damage != null) {
            progress.onNotice(Text.of(
                    "%s. The last complete increment is %d of %d: it ends with event %,d, at %s",
                    BackupFolder.cause(damage),
                    run - 1,
                    newest,
                    last.manifest().eventSeq(),
                    last.manifest().recordTime().truncatedTo(ChronoUnit.SECONDS)));
        }
        return last;
    }

    /** Checks the increments that hold a range of the log or of the events. */
    void range(Function<Manifest, Part> part, Consumer<ManifestFile> check, long from, long to, long newest) {
        long first = folder.runAt(part, from, newest);
        long last = folder.runAt(part, to - 1, newest);
        total = part.apply(folder.manifest(last)).end()
                - part.apply(folder.manifest(first)).from();
        each(first, last, check);
    }

    private void each(long first, long last, Consumer<ManifestFile> check) {
        long run = first;
        while (run <= last) {
            run = check(run, check).range().last() + 1;
        }
    }

    private ManifestFile check(long run, Consumer<ManifestFile> check) {
        return folder.retrying(() -> {
            ManifestFile holder = folder.linked(run);
            check.accept(holder);
            return holder;
        });
    }

    /** Checks a snapshot, by its index from the oldest. */
    void snapshot(Manifest newest, int index) {
        Manifest manifest = newest;
        while (manifest.snapshotsBefore().count() > index) {
            manifest = folder.manifest(manifest.snapshotsBefore().run());
        }
        check(manifest.run(), holder -> {
            Manifest.Snapshot snapshot = holder.snapshot(index);
            snapshot.files().stream()
                    .filter(holder::isPacked)
                    .map(holder::stored)
                    .distinct()
                    .forEach(this::sum);
            snapshot(holder, snapshot);
        });
    }

    void files(Backup backup, Backup.FileListener listener) {
        each(1, backup.manifest().run(), holder -> {
            Manifest manifest = holder.manifest();
            Map<DataFile, String> wrong = wrongFiles(holder);
            files(holder, manifest.log(), backup.log(), wrong, listener);
            files(holder, manifest.events(), backup.events(), wrong, listener);
            int end = Math.min(
                    manifest.allSnapshots().count(),
                    backup.manifest().allSnapshots().count());
            for (int index = manifest.snapshotsBefore().count(); index < end; index++) {
                long id = Backup.snapshotId(index);
                files(holder, holder.snapshot(index).consensus(), backup.recording(id), wrong, listener);
                files(holder, holder.snapshot(index).service(), backup.recording(id + 1), wrong, listener);
            }
        });
    }

    /** Throws instead if the increment has been merged meanwhile. */
    private Map<DataFile, String> wrongFiles(ManifestFile holder) {
        Map<DataFile, String> wrong = new HashMap<>();
        for (DataFile file : holder.manifest().files().stream()
                .map(holder::stored)
                .distinct()
                .toList()) {
            try {
                sum(file);
            } catch (StorageException e) {
                folder.refresh(holder.range().last());
                if (!folder.range(holder.range().last()).equals(holder.range())) {
                    throw e;
                }
                wrong.put(file, BackupFolder.cause(e));
            }
        }
        return wrong;
    }

    void log(ManifestFile holder) {
        Recording log = sums(holder, holder.manifest().log());
        checkBegin(holder, Manifest::log);
        try (LogReader reader = new LogReader(frames(log), Long.MAX_VALUE, () -> false)) {
            LogEntry entry = new LogEntry();
            boolean hasEntry;
            do {
                hasEntry = reader.next(entry);
            } while (hasEntry);
            if (reader.end() != log.stopPosition()) {
                throw wrong(log, reader.end(), reader.damage() == null ? "it ends within an entry" : reader.damage());
            }
        }
    }

    void events(ManifestFile holder) {
        Manifest manifest = holder.manifest();
        Recording events = sums(holder, manifest.events());
        checkBegin(holder, Manifest::events);
        long first = holder.range().first();
        EventChain chain = first == 1
                ? Manifest.chainFrom(manifest.events().start())
                : folder.manifest(first - 1).chain();
        try (Frames frames = frames(events)) {
            while (frames.next()) {
                String wrong = chain.accept(frames.buffer(), frames.dataOffset(), frames.dataLength(), frames.flags());
                if (wrong != null) {
                    throw wrong(events, frames.position(), wrong);
                }
            }
            if (!chain.point(frames.end()).equals(manifest.eventsEnd())) {
                throw BackupFolder.damaged(
                        folder.manifestFile(manifest.run()),
                        "states a last event or running hash that its events do not have");
            }
        }
    }

    private void run(ManifestFile holder) {
        log(holder);
        events(holder);
        extras(holder);
        holder.manifest().snapshots().forEach(snapshot -> snapshot(holder, snapshot));
    }

    /** The attachments, and the index and pack of a merged increment. */
    private void extras(ManifestFile holder) {
        for (Attachment attachment : holder.added()) {
            new Attachments(folder, holder.attachments()).check(attachment);
            onRead(attachment.file().length());
        }
        if (holder.merged() != null) {
            sum(holder.merged().index());
            holder.merged().pack().forEach(this::sum);
        }
    }

    private void checkBegin(ManifestFile holder, Function<Manifest, Part> of) {
        Part part = of.apply(holder.manifest());
        long first = holder.range().first();
        folder.checkContinues(
                holder,
                part.from(),
                first == 1 ? part.start() : of.apply(folder.manifest(first - 1)).end());
    }

    private void snapshot(ManifestFile holder, Manifest.Snapshot snapshot) {
        List<Recording> parts = List.of(sums(holder, snapshot.consensus()), sums(holder, snapshot.service()));
        try {
            StoredSnapshot.read(id -> parts.get((int) id), new LogEntries.Snapshot(snapshot.logPosition(), 0, 1));
        } catch (StorageException e) {
            throw BackupFolder.damaged(
                    folder.manifestFile(holder.range()), "names a snapshot that is incomplete: " + e.getMessage(), e);
        }
    }

    /** Verifies the checksums of what an increment added to a recording, unless that is in its pack, and returns that part. */
    private Recording sums(ManifestFile holder, Part part) {
        part.files().stream().filter(file -> !holder.isPacked(file)).forEach(this::sum);
        return folder.recording(holder, part);
    }

    private void files(
            ManifestFile holder,
            Part part,
            Recording recording,
            Map<DataFile, String> wrong,
            Backup.FileListener listener) {
        for (DataFile file : part.files()) {
            listener.onFile(recording, folder.span(holder, part, file.from()), wrong.get(holder.stored(file)));
        }
    }

    private void sum(DataFile file) {
        BackupFolder.checkSum(folder.dataFile(file), file, this::onRead);
    }

    private void onRead(long bytes) {
        done += bytes;
        progress.onProgress("verifying " + folder.path, "bytes", done, total == 0 ? 0 : Math.max(done, total));
    }

    private static Frames frames(Recording recording) {
        return new BackupFrames(recording, recording.startPosition(), recording.stopPosition());
    }

    private StorageException wrong(Recording recording, long position, String how) {
        Path file = recording.segment(position);
        return BackupFolder.damaged(file == null ? folder.path : file, "is wrong at position " + position + ": " + how);
    }
}
