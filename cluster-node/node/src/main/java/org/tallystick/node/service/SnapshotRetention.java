package org.tallystick.node.service;

import io.aeron.archive.client.AeronArchive;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.tallystick.base.Daemons;
import org.tallystick.node.NodeStorage;
import org.tallystick.node.storage.LogEntries;

/**
 * Removes the recordings of snapshots that newer ones have made superfluous, each marked as invalid before, so that no
 * start can choose it. What is left is removed in the next run.
 *
 * <p>Forcing that mark, and freeing a file, can take seconds on a busy disk. A silent node would cause an election, so
 * another thread does both.
 */
final class SnapshotRetention implements AutoCloseable {
    /** The consensus module lists a snapshot a little after the service has written its part. */
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long HOLD_STEP_MS = 50;
    private static final int HOLD_STEPS = 40;

    private final ExecutorService disk = Executors.newSingleThreadExecutor(Daemons.named("snapshot-retention"));
    private final Queue<LogEntries.Snapshot> removable = new ConcurrentLinkedQueue<>();
    private final NodeStorage storage;
    private final LogEntries entries;
    private final RecordingPurge purge;
    private final int keep;
    private final List<Long> leftBefore;
    private long awaitedLogPosition;
    private long lastNs;
    private int attemptsLeft;

    SnapshotRetention(NodeStorage storage, AeronArchive.Context archive) {
        this.storage = storage;
        this.entries = storage.logEntries();
        this.purge = new RecordingPurge(archive, storage::say);
        this.keep = storage.config.snapshotsToKeep();
        this.leftBefore = new ArrayList<>(storage.invalidSnapshots);
        // At once: the replay takes it again, and then nothing lists these recordings any more.
        storage.atStart.unfinishedSnapshots().forEach(this::purge);
    }

    void onSnapshot(long logPosition) {
        awaitedLogPosition = logPosition;
        attemptsLeft = 60;
        lastNs = System.nanoTime();
    }

    /** Finds out what is superfluous, once the snapshot is listed. */
    void onTimer() {
        while (!removable.isEmpty()) {
            purge(removable.remove());
        }
        long nowNs = System.nanoTime();
        if (keep > 0 && attemptsLeft > 0 && nowNs - lastNs >= INTERVAL_NS) {
            lastNs = nowNs;
            attemptsLeft--;
            List<LogEntries.Snapshot> snapshots = entries.snapshots();
            if (!snapshots.isEmpty() && snapshots.get(0).logPosition() >= awaitedLogPosition) {
                attemptsLeft = 0;
                remove(snapshots);
            }
        }
    }

    void poll(long nowNs) {
        purge.poll(nowNs);
    }

    @Override
    public void close() {
        disk.shutdownNow();
        purge.close();
    }

    private void remove(List<LogEntries.Snapshot> snapshots) {
        leftBefore.forEach(purge::add);
        leftBefore.clear();
        for (LogEntries.Snapshot old : snapshots.subList(Math.min(keep, snapshots.size()), snapshots.size())) {
            entries.invalidate(old, false);
            disk.execute(() -> retire(old));
        }
    }

    /** Holds the files open while the archive removes their names, so that closing them here frees their blocks. */
    private void retire(LogEntries.Snapshot old) {
        Map<Path, FileChannel> held = new HashMap<>();
        String names = "{" + old.consensusRecordingId() + "," + old.serviceRecordingId() + "}-*.rec";
        try (FileChannel list = FileChannel.open(entries.file(), StandardOpenOption.WRITE);
                DirectoryStream<Path> files = Files.newDirectoryStream(storage.archiveFolder(), names)) {
            list.force(true);
            for (Path file : files) {
                held.put(file, FileChannel.open(file));
            }
            removable.add(old);
            for (int i = 0; i < HOLD_STEPS && held.keySet().stream().anyMatch(Files::exists); i++) {
                Thread.sleep(HOLD_STEP_MS);
            }
            // The archive renames a file, and removes it in a later round.
            Thread.sleep(HOLD_STEP_MS);
        } catch (InterruptedException | ClosedByInterruptException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            storage.say("an old snapshot stays until the next start: " + e);
        } finally {
            CloseHelper.quietCloseAll(held.values());
        }
    }

    private void purge(LogEntries.Snapshot snapshot) {
        purge.add(snapshot.consensusRecordingId());
        purge.add(snapshot.serviceRecordingId());
    }
}
