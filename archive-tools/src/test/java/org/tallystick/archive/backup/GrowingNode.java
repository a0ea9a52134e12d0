package org.tallystick.archive.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.archive.seal.SteppedSeal;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageConfig;
import org.tallystick.testing.TestNode;

/** Reveals a stopped node's record in equal steps, with a growing seal, changing settings and revocations. */
final class GrowingNode implements NodeSource {
    private final NodeFolder node;
    private final Path beside;
    private final SteppedSeal seal;
    private final List<Long> ends = new ArrayList<>();
    private final Map<LogEntries.Snapshot, Long> eventPositions = new HashMap<>();
    private final int steps;
    private int step;
    private long end;

    GrowingNode(Path record, Path beside, int steps) throws IOException {
        this.node = NodeFolder.open(record);
        this.beside = beside;
        this.steps = steps;
        this.seal = new SteppedSeal(node, beside.resolve("seal"));
        node.snapshots()
                .forEach(each ->
                        eventPositions.put(each, node.read(each).eventStream().position()));
        try (EventReader reader = new EventReader(node)) {
            while (reader.next()) {
                if (reader.isAtCommit()) {
                    ends.add(reader.position());
                }
            }
        }
    }

    static void record(Path folder, int orders, int snapshots) {
        int each = orders / (snapshots + 1);
        try (TestNode node = TestNode.start(folder, StorageConfig.alone(StorageConfig.NO_LOSS, 0))) {
            node.open().bid(1, each);
            for (long i = 1; i <= snapshots; i++) {
                node.snapshot().bid(i * each + 1, each);
            }
        }
    }

    AttachmentSources attachments() {
        return new AttachmentSources(
                () -> Map.of("venue.conf", new byte[1 + step * 5 / steps]), beside.resolve("seal"), beside);
    }

    /** Grows by a step, and adds that as an increment to each backup. */
    void addTo(BackupWriter... writers) throws IOException {
        step++;
        end = ends.get((int) ((long) ends.size() * step / steps) - 1);
        seal.signAt(end);
        Attachments.addMissing(beside, Map.of("revoked-tokens/" + step * 7 / steps, new byte[1]));
        for (BackupWriter writer : writers) {
            writer.attach(attachments());
            assertEquals(
                    BackupWriter.Outcome.ADDED,
                    writer.add(this, JobProgress.NONE).outcome());
            assertEquals(List.of(), writer.problems());
        }
    }

    @Override
    public String name() {
        return node.name();
    }

    @Override
    public boolean isLive() {
        return false;
    }

    @Override
    public Recording log() {
        return node.log();
    }

    @Override
    public Recording events() {
        return node.events();
    }

    @Override
    public List<Recording> recordings() {
        return node.recordings();
    }

    @Override
    public List<LogEntries.Snapshot> snapshots() {
        return node.snapshots().stream()
                .filter(each -> eventPositions.get(each) <= end)
                .toList();
    }

    @Override
    public Frames frames(Recording recording, long from, long limit) {
        return node.recordedFrames(recording, from, recording.id() == events().id() ? Math.min(limit, end) : limit);
    }

    @Override
    public void close() {
        seal.close();
    }
}
