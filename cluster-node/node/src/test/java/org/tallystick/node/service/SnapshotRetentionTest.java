package org.tallystick.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.aeron.AeronCounters;
import io.aeron.archive.Archive;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageConfig;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.TestNode;

/** Old snapshots go when new ones are taken. */
@Timeout(120)
@Tag("slow")
class SnapshotRetentionTest {
    @TempDir
    Path folder;

    private final List<LogEntries.Snapshot> taken = new ArrayList<>();

    @Test
    void shouldKeepTheNewestTwo() {
        run(StorageConfig.alone(StorageConfig.NO_LOSS, 2), 4, 2);

        for (int i = 0; i < 4; i++) {
            Recording consensus = stored().recording(taken.get(i).consensusRecordingId());
            Recording service = stored().recording(taken.get(i).serviceRecordingId());
            if (i < 2) {
                assertNull(consensus);
                assertNull(service);
            } else {
                assertNotNull(consensus);
                assertNotNull(service);
            }
        }
        try (TestNode node = TestNode.start(folder)) {
            node.join().bid(10_001, 10);
        }
    }

    @Test
    void shouldKeepAllWhereThatIsAsked() {
        run(StorageConfig.alone(StorageConfig.NO_LOSS, 0), 3, 3);
    }

    @Test
    void shouldRemoveWhatAnEarlierRunLeft() {
        run(StorageConfig.alone(StorageConfig.NO_LOSS, 0), 3, 3);
        new LogEntries(folder.resolve("cluster")).invalidate(taken.get(0));

        try (TestNode node = TestNode.start(folder)) {
            node.snapshot();
            node.await(() -> stored().recording(taken.get(0).serviceRecordingId()) == null);
            node.await(() -> stored().recording(taken.get(1).serviceRecordingId()) == null);
        }
    }

    /** An archive closes the session of a client that does not read: after some minutes, here after moments. */
    @Test
    void shouldRemoveOldOnesWhenTheArchiveHasClosedIdleSessions() {
        String interval = Archive.Configuration.SESSION_LIVENESS_CHECK_INTERVAL_PROP_NAME;
        String timeout = Archive.Configuration.CONNECT_TIMEOUT_PROP_NAME;
        System.setProperty(interval, "1ms");
        System.setProperty(timeout, "3s");
        try (TestNode node = TestNode.start(folder)) {
            LogEntries entries = new LogEntries(folder.resolve("cluster"));
            node.await(() -> controlSessions(node) == 1);
            node.snapshot();
            long oldest = entries.snapshots().get(0).serviceRecordingId();
            node.snapshot().snapshot();
            node.await(() -> stored().recording(oldest) == null);
            assertEquals(2, entries.snapshots().size());
        } finally {
            System.clearProperty(interval);
            System.clearProperty(timeout);
        }
    }

    /** The consensus module has one always. */
    private static long controlSessions(TestNode node) {
        long[] sessions = {0};
        CountersReader counters = node.node.counters();
        counters.forEach((id, typeId, key, label) -> {
            if (typeId == AeronCounters.ARCHIVE_CONTROL_SESSIONS_TYPE_ID) {
                sessions[0] = counters.getCounterValue(id);
            }
        });
        return sessions[0];
    }

    private void run(StorageConfig config, int snapshots, int kept) {
        LogEntries entries = new LogEntries(folder.resolve("cluster"));
        try (TestNode node = TestNode.start(folder, config)) {
            node.open();
            for (int i = 0; i < snapshots; i++) {
                node.bid(1 + 100 * i, 100).snapshot();
                taken.add(entries.snapshots().get(0));
            }
            LogEntries.Snapshot oldest = taken.get(0);
            node.await(() -> entries.snapshots().size() == kept
                    && (kept == snapshots) == (stored().recording(oldest.serviceRecordingId()) != null));
        }
        assertEquals(kept, entries.snapshots().size());
    }

    private StoredNode stored() {
        return new StoredNode(folder);
    }
}
