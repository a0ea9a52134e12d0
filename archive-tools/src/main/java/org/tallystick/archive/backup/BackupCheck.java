package org.tallystick.archive.backup;

import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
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
        for (long run = 1; run <= newest.run(); run++) {
            run(run);
        }
    }

    /** The increment before the first damaged one. Throws {@link StorageException} if the very first is damaged. */
    long lastComplete(long newest) {
        try {
            total = folder.manifest(newest).totalBytes();
        } catch (StorageException e) {
            // The check comes to it in its turn.
            total = 0;
        }
        for (long run = 1; run <= newest; run++) {
            try {
                run(run);
            } catch (StorageException e) {
                if (run == 1) {
                    throw new StorageException(cause(e) + ". No increment of the backup is complete", e);
                }
                Manifest last = folder.manifest(run - 1);
                progress.onNotice(Text.of(
                        "%s. The last complete increment is %d of %d: it ends with event %,d, at %s",
                        cause(e),
                        last.run(),
                        newest,
                        last.eventSeq(),
                        last.recordTime().truncatedTo(ChronoUnit.SECONDS)));
                return last.run();
            }
        }
        return newest;
    }

    /** Checks the increments that hold a range of the log or of the events. */
    void range(Function<Manifest, Part> part, Consumer<Manifest> check, long from, long to, long newest) {
        long first = folder.runAt(part, from, newest);
        long last = folder.runAt(part, to - 1, newest);
        total = part.apply(folder.manifest(last)).end()
                - part.apply(folder.manifest(first)).from();
        for (long run = first; run <= last; run++) {
            check.accept(folder.linked(run));
        }
    }

    /** Checks a snapshot, by its index from the oldest. */
    void snapshot(Manifest newest, int index) {
        Manifest manifest = newest;
        while (manifest.snapshotsBefore().count() > index) {
            manifest = folder.manifest(manifest.snapshotsBefore().run());
        }
        snapshot(
                manifest.run(),
                manifest.snapshots().get(index - manifest.snapshotsBefore().count()));
    }

    void files(Backup backup, Backup.FileListener listener) {
        for (long run = 1; run <= backup.manifest().run(); run++) {
            Manifest manifest = folder.linked(run);
            files(run, manifest.log(), backup.log(), listener);
            files(run, manifest.events(), backup.events(), listener);
            int index = manifest.snapshotsBefore().count();
            for (Manifest.Snapshot snapshot : manifest.snapshots()) {
                long id = Backup.snapshotId(index++);
                files(run, snapshot.consensus(), backup.recording(id), listener);
                files(run, snapshot.service(), backup.recording(id + 1), listener);
            }
        }
    }

    void log(Manifest manifest) {
        Recording log = sums(manifest.run(), manifest.log());
        checkBegin(manifest, Manifest::log);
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

    void events(Manifest manifest) {
        Recording events = sums(manifest.run(), manifest.events());
        checkBegin(manifest, Manifest::events);
        EventChain chain = manifest.run() == 1
                ? Manifest.chainFrom(manifest.events().start())
                : folder.manifest(manifest.run() - 1).chain();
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

    private void run(long run) {
        Manifest manifest = folder.linked(run);
        log(manifest);
        events(manifest);
        manifest.snapshots().forEach(snapshot -> snapshot(run, snapshot));
        for (Attachment attachment : folder.read(run).added()) {
            new Attachments(folder, run).check(attachment);
            onRead(attachment.file().length());
        }
    }

    private void checkBegin(Manifest manifest, Function<Manifest, Part> of) {
        Part part = of.apply(manifest);
        long expected = manifest.run() == 1
                ? part.start()
                : of.apply(folder.manifest(manifest.run() - 1)).end();
        if (part.from() != expected) {
            throw BackupFolder.damaged(
                    folder.manifestFile(manifest.run()),
                    "continues at position " + part.from() + ", expected " + expected);
        }
    }

    private void snapshot(long run, Manifest.Snapshot snapshot) {
        List<Recording> parts = List.of(sums(run, snapshot.consensus()), sums(run, snapshot.service()));
        try {
            StoredSnapshot.read(id -> parts.get((int) id), new LogEntries.Snapshot(snapshot.logPosition(), 0, 1));
        } catch (StorageException e) {
            throw BackupFolder.damaged(
                    folder.manifestFile(run), "names a snapshot that is incomplete: " + e.getMessage(), e);
        }
    }

    /** Verifies the checksums of what an increment added to a recording, and returns that part. */
    private Recording sums(long run, Part part) {
        part.files().forEach(file -> sum(run, file));
        return folder.recording(0, run, part);
    }

    private void files(long run, Part part, Recording recording, Backup.FileListener listener) {
        for (DataFile file : part.files()) {
            String wrong = null;
            try {
                sum(run, file);
            } catch (StorageException e) {
                wrong = cause(e);
            }
            listener.onFile(recording, folder.span(run, part, file.from()), wrong);
        }
    }

    private void sum(long run, DataFile file) {
        BackupFolder.checkSum(folder.dataFile(run, file), file, this::onRead);
    }

    private void onRead(long bytes) {
        done += bytes;
        progress.onProgress("verifying " + folder.path, "bytes", done, total);
    }

    private static Frames frames(Recording recording) {
        return new BackupFrames(recording, recording.startPosition(), recording.stopPosition());
    }

    private StorageException wrong(Recording recording, long position, String how) {
        Path file = recording.segment(position);
        return BackupFolder.damaged(file == null ? folder.path : file, "is wrong at position " + position + ": " + how);
    }

    private static String cause(StorageException damage) {
        return damage.getMessage().replace(BackupFolder.ADVICE, "");
    }
}
