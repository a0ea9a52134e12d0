package org.tallystick.node.service;

import io.aeron.archive.client.AeronArchive;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.node.NodeStorage;
import org.tallystick.node.storage.LogEntries;

/**
 * Removes the recordings of snapshots that newer ones have made superfluous, each marked as invalid before, so that no
 * start can choose it. What is left is removed in the next run.
 */
final class SnapshotRetention implements AutoCloseable {
    /** The consensus module lists a snapshot a little after the service has written its part. */
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final LogEntries entries;
    private final RecordingPurge purge;
    private final int keep;
    private final List<Long> leftBefore;
    private long awaitedLogPosition;
    private long lastNs;
    private int attemptsLeft;

    SnapshotRetention(NodeStorage storage, AeronArchive.Context archive) {
        this.entries = storage.logEntries();
        this.purge = new RecordingPurge(archive, storage::say);
        this.keep = storage.config.snapshotsToKeep();
        this.leftBefore = new ArrayList<>(storage.invalidSnapshots);
        // At once: the replay takes it again, and then nothing lists these recordings any more.
        storage.unfinishedSnapshots().forEach(this::purge);
    }

    void onSnapshot(long logPosition) {
        awaitedLogPosition = logPosition;
        attemptsLeft = 60;
        lastNs = System.nanoTime();
    }

    /** Finds out what is superfluous, once the snapshot is listed. */
    void onTimer() {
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
        purge.close();
    }

    private void remove(List<LogEntries.Snapshot> snapshots) {
        leftBefore.forEach(purge::add);
        leftBefore.clear();
        for (LogEntries.Snapshot old : snapshots.subList(Math.min(keep, snapshots.size()), snapshots.size())) {
            entries.invalidate(old);
            purge(old);
        }
    }

    private void purge(LogEntries.Snapshot snapshot) {
        purge.add(snapshot.consensusRecordingId());
        purge.add(snapshot.serviceRecordingId());
    }
}
