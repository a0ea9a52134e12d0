package org.tallystick.archive.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.RecordingBytes;
import org.tallystick.testing.Seeded;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;

/**
 * One bit that is turned anywhere in what was recorded is found, and told as one thing. {@code -Dtallystick.damage.flips}
 * and {@code -Dtallystick.damage.seed} ask for more, and for others.
 */
@Timeout(600)
@Tag("slow")
class RandomDamageTest {
    private static final int FLIPS = Integer.getInteger("tallystick.damage.flips", 6);
    private static final long SEED = Seeded.seed("tallystick.damage.seed", 20_230_207);

    @TempDir
    Path folder;

    @Test
    void shouldFindAnyBitThatIsTurned() {
        StoredNode node = new StoredNode(RecordedCluster.get().node(1)).copyTo(folder.resolve("node"));
        List<Recording> recordings = node.catalog().recordings();
        SplittableRandom random = new SplittableRandom(SEED);
        for (int i = 0; i < FLIPS; i++) {
            Recording recording = recordings.get(random.nextInt(recordings.size()));
            long position = place(recording, random);
            int bit = random.nextInt(Byte.SIZE);
            StoredRecording.flip(recording, position, bit);

            VerifyReport report = new RecordVerification(List.of(node.path), false, JobProgress.NONE).run();

            String what = "seed " + SEED + ", flip " + i + ": bit " + bit + " at " + position + " of recording "
                    + recording.id() + " (stream " + recording.streamId() + ")\n"
                    + String.join("\n", ReportText.lines(report));
            List<Finding> bad = report.findings().stream()
                    .filter(finding -> finding.severity().isBad())
                    .toList();
            assertEquals(1, bad.size(), what);
            // Where only the replay shows it, the place is that in the event stream.
            boolean isPlaced = !bad.get(0).place().part().equals(Parts.EVENTS) || recording.equals(node.events());
            assertTrue(!isPlaced || bad.get(0).place().position() <= position, what);
            StoredRecording.flip(recording, position, bit);
        }
        assertEquals(
                VerifyReport.Verdict.CLEAN,
                new RecordVerification(List.of(node.path), false, JobProgress.NONE)
                        .run()
                        .verdict());
    }

    @Test
    void shouldFindAnyStretchThatIsLost() {
        StoredNode node = new StoredNode(RecordedCluster.get().node(2)).copyTo(folder.resolve("node"));
        List<Recording> recordings = node.catalog().recordings();
        SplittableRandom random = new SplittableRandom(SEED);
        for (int i = 0; i < FLIPS; i++) {
            Recording recording = recordings.get(random.nextInt(recordings.size()));
            long from = random.nextLong(recording.startPosition(), recording.stopPosition());
            long fileEnd = recording.segmentBegin(from) + recording.segmentLength();
            long end = Math.min(Math.min(fileEnd, recording.stopPosition()), from + 1 + random.nextInt(100_000));
            byte[] before = StoredRecording.read(recording, from, (int) (end - from));
            byte[] instead = new byte[before.length];
            if (random.nextBoolean()) {
                new java.util.Random(random.nextLong()).nextBytes(instead);
            }
            StoredRecording.write(recording, from, instead);

            VerifyReport report = new RecordVerification(List.of(node.path), false, JobProgress.NONE).run();

            String what = "seed " + SEED + ", stretch " + i + ": " + from + " to " + end + " of recording "
                    + recording.id() + " (stream " + recording.streamId() + ")\n"
                    + String.join("\n", ReportText.lines(report));
            boolean isSame = Arrays.equals(before, instead);
            assertEquals(isSame, report.verdict() == VerifyReport.Verdict.CLEAN, what);
            assertTrue(report.count(Severity.DAMAGE) <= 1, what);
            StoredRecording.write(recording, from, before);
        }
    }

    /** A byte of a frame: of its header as often as of its data. */
    private static long place(Recording recording, SplittableRandom random) {
        long from = random.nextLong(recording.startPosition(), recording.stopPosition());
        StoredRecording.Frame frame = StoredRecording.frame(recording, Math.max(0, from - recording.mtuLength()));
        int length = random.nextBoolean() ? RecordingBytes.HEADER_LENGTH : (int) (frame.end() - frame.position());
        return frame.position() + random.nextInt(length);
    }
}
