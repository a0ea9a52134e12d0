package org.tallystick.archive.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.codecs.SessionOpenEventDecoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;
import org.tallystick.testing.StoredRecording.Frame;
import org.tallystick.testing.TestFiles;

/** Nodes against each other: who differs is named, and what a node's own records say about it is not told again. */
@Timeout(300)
@Tag("slow")
class AcrossNodesTest {
    @TempDir
    Path folder;

    private final List<StoredNode> nodes = new ArrayList<>();

    @BeforeEach
    void copy() {
        for (int id = 0; id < RecordedCluster.NODES; id++) {
            nodes.add(new StoredNode(RecordedCluster.get().node(id)).copyTo(folder.resolve("node-" + id)));
        }
    }

    @AfterEach
    void delete() {
        nodes.forEach(node -> IoUtil.delete(node.path.toFile(), true));
    }

    @Test
    void shouldCallALogEditedThatNeitherItsEventsNorThePeersAgreeWith() {
        RecordDamage.ENTRY_ALTERED.plant(nodes.get(2));

        Finding found = only(verify(false, 0, 1, 2));

        assertEquals(Problem.LOG_EDITED, found.problem());
        assertEquals(name(2), found.node());
        assertEquals(Parts.LOG, found.place().part());
    }

    @Test
    void shouldNameTheEditedLogAlsoWhereTwoNodesHaveNoMajority() {
        RecordDamage.ENTRY_ALTERED.plant(nodes.get(0));

        Finding found = only(verify(false, 0, 1));

        assertEquals(Problem.LOG_EDITED, found.problem());
        assertEquals(name(0), found.node());
    }

    @Test
    void shouldNameTheNodeWhoseLogDiffersInWhatMakesNoEvents() {
        Frame open = StoredRecording.frame(
                nodes.get(1).log(),
                0,
                frame -> ByteBuffer.wrap(frame.data())
                                .order(ByteOrder.LITTLE_ENDIAN)
                                .getShort(2)
                        == SessionOpenEventDecoder.TEMPLATE_ID);
        // The last letter of the channel that answers go to.
        StoredRecording.forge(nodes.get(1).log(), open.position(), 8 + SessionOpenEventDecoder.BLOCK_LENGTH + 4 + 20);

        Finding found = only(verify(false, 0, 1, 2));

        assertEquals(Problem.LOGS_DIFFER, found.problem());
        assertEquals(name(1), found.node());
        assertEquals(open.position(), found.place().position());
        assertTrue(found.expected().contains("as most of the nodes have it"), found.expected());
    }

    @Test
    void shouldNameTheNodeWhoseEventsDiffer() {
        long position = editTime(nodes.get(0));

        Finding found = only(verify(true, 0, 1, 2));

        assertEquals(Problem.EVENTS_DIFFER, found.problem());
        assertEquals(name(0), found.node());
        assertEquals(position, found.place().position());
    }

    @Test
    void shouldCallEventsEditedThatNeitherTheLogNorThePeersAgreeWith() {
        long position = editTime(nodes.get(0));

        Finding found = only(verify(false, 0, 1));

        assertEquals(Problem.EVENT_EDITED, found.problem());
        assertEquals(name(0), found.node());
        assertEquals(position, found.place().position());
    }

    @Test
    void shouldTellOfEditedEventsOnceWhereTheChainShowsThem() {
        RecordDamage.EVENT_ALTERED.plant(nodes.get(0));

        Finding found = only(verify(false, 0, 1));

        assertEquals(Problem.EVENT_EDITED, found.problem());
        assertEquals(name(0), found.node());
    }

    @Test
    void shouldNameTheNodeWhoseSnapshotDiffers() {
        Frames.forgeSnapshot(
                nodes.get(2).recording(nodes.get(2).snapshots().get(0).serviceRecordingId()));

        Finding found = only(verify(true, 0, 1, 2));

        assertEquals(Problem.SNAPSHOTS_DIFFER, found.problem());
        assertEquals(name(2), found.node());
    }

    @Test
    void shouldCompareWhatLiesBehindDamage() {
        FrameDamage.LOG_PAYLOAD_BIT.plant(nodes.get(0));
        FrameDamage.ZEROED_BLOCK_OF_THE_DISK.plant(nodes.get(1));
        RecordDamage.ENTRY_ALTERED.plant(nodes.get(2));

        List<Finding> found = verify(false, 0, 1, 2).findings().stream()
                .filter(finding -> finding.severity().isBad())
                .toList();

        assertEquals(
                List.of(Problem.PAYLOAD_CHANGED, Problem.FRAMES_OVERWRITTEN, Problem.LOG_EDITED),
                found.stream().map(Finding::problem).toList());
        assertEquals(
                List.of(name(0), name(1), name(2)),
                found.stream().map(Finding::node).toList());
    }

    @Test
    void shouldTellAFolderOfAnotherClusterAndCompareTheRest() {
        Path other = OtherCluster.record(folder.resolve("other"), 712);

        VerifyReport report = new RecordVerification(
                        List.of(nodes.get(0).path, other, nodes.get(2).path), false, JobProgress.NONE)
                .run();

        Finding found = only(report);
        assertEquals(Problem.FOLDER_FOREIGN, found.problem());
        assertTrue(found.found().contains(other.toString()), found.found());
        assertTrue(
                report.across().stream()
                        .filter(check -> check.check.equals("logs of all"))
                        .allMatch(check -> check.outcome() == VerifyReport.Outcome.OK),
                () -> text(report));
    }

    @Test
    void shouldTellAnotherRunOfTheSameClusterId() {
        Path other = OtherCluster.record(folder.resolve("other"), 1);

        Finding found = only(
                new RecordVerification(List.of(nodes.get(0).path, nodes.get(1).path, other), true, JobProgress.NONE)
                        .run());

        assertEquals(Problem.FOLDER_FOREIGN, found.problem());
        assertTrue(found.found().contains("a different genesis"), found.found());
    }

    @Test
    void shouldFindTheEventStreamOfAnotherClusterInAFolder() {
        StoredNode other = new StoredNode(OtherCluster.record(folder.resolve("other"), 712));
        StoredNode node = nodes.get(1);
        TestFiles.replace(node.events().segment(0), other.events().segment(0));
        TestFiles.setLength(node.events().segment(0), node.events().segmentLength());
        TestFiles.delete(node.events().segment(node.events().segmentLength()));
        node.catalog().writeStopPosition(node.events(), other.events().stopPosition());

        Finding found = only(verify(false, 1));

        assertEquals(Problem.CLUSTERS_MIXED, found.problem());
        assertEquals(Parts.EVENTS, found.place().part());
    }

    @Test
    void shouldTellACopyOfAMember() {
        StoredNode copy = nodes.get(0).copyTo(folder.resolve("copy"));

        Finding found =
                only(new RecordVerification(List.of(nodes.get(0).path, copy.path), true, JobProgress.NONE).run());

        assertEquals(Problem.MEMBER_TWICE, found.problem());
    }

    @Test
    void shouldFindTheWrongHashOfABlockWithoutAReplay() {
        RecordDamage.BLOCK_HASH_ALTERED.plant(nodes.get(0));

        Finding found = only(verify(true, 0));

        assertEquals(Problem.BLOCK_HASH_WRONG, found.problem());
    }

    @Test
    void shouldWarnOfAMemberThatTheRecordCallsDifferent() {
        StoredNode node = nodes.get(0);
        Frames.insertDivergence(node, 2);

        List<Finding> warnings = verify(true, 0).findings().stream()
                .filter(finding -> finding.severity() == Severity.WARNING)
                .toList();

        assertEquals(1, warnings.size());
        assertEquals(Problem.MEMBER_DIVERGED, warnings.get(0).problem());
        assertTrue(
                warnings.get(0).found().startsWith("member 2 reported a different hash"),
                warnings.get(0).found());
    }

    /** Changes a time in the header of a frame, which is under no hash. */
    private static long editTime(StoredNode node) {
        Frame frame = StoredRecording.frame(node.events(), 3_000_000);
        StoredRecording.forge(node.events(), frame.position(), 8 + FrameHeaderDecoder.logTimeEncodingOffset());
        return frame.position();
    }

    private VerifyReport verify(boolean isQuick, int... ids) {
        List<Path> folders = new ArrayList<>();
        for (int id : ids) {
            folders.add(nodes.get(id).path);
        }
        return new RecordVerification(folders, isQuick, JobProgress.NONE).run();
    }

    private String name(int id) {
        return nodes.get(id).path.toString();
    }

    private static Finding only(VerifyReport report) {
        List<Finding> bad = report.findings().stream()
                .filter(finding -> finding.severity().isBad())
                .toList();
        assertEquals(1, bad.size(), () -> text(report));
        return bad.get(0);
    }

    private static String text(VerifyReport report) {
        return String.join("\n", ReportText.lines(report));
    }
}
