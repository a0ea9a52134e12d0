package org.tallystick.archive.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.NodeConfig;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;
import org.tallystick.testing.TestNode;

/** A hole in the events is damage only where they had been forced to the disk. */
@Timeout(120)
@Tag("slow")
class UnforcedTailTest {
    private static final int PAGE = 4096;

    @TempDir
    Path folder;

    @Test
    void shouldTellAHoleAfterTheMarkFromOneBeforeIt() {
        StoredNode stored = new StoredNode(folder);
        NodeConfig config = NodeConfig.builder(folder).build();
        try (TestNode node = TestNode.start(config)) {
            node.open().bid(1, 200);
        }
        HighWaterMark mark = stored.mark();
        try (TestNode node = TestNode.start(config)) {
            node.join().bid(201, 200);
        }
        stored.writeMark(mark);
        long page = mark.eventPosition() & -PAGE;

        StoredRecording.zero(stored.events(), page + 2 * PAGE, page + 3 * PAGE);
        assertOnlyTorn();
        stored.killed();
        assertOnlyTorn();

        StoredRecording.zero(stored.events(), page - 2 * PAGE, page - PAGE);
        assertTrue(verify().findings().stream().anyMatch(each -> each.severity().isBad()));
    }

    private void assertOnlyTorn() {
        VerifyReport report = verify();
        String text = String.join("\n", ReportText.lines(report));
        assertEquals(VerifyReport.Verdict.CLEAN, report.verdict(), text);
        assertTrue(report.findings().stream().anyMatch(each -> each.problem() == Problem.TAIL_TORN), text);
    }

    private VerifyReport verify() {
        return new RecordVerification(List.of(folder), false, JobProgress.NONE).run();
    }
}
