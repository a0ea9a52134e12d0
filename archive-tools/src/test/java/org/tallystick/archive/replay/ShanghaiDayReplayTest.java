package org.tallystick.archive.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.flow.run.EmbeddedAccess;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.flow.run.SessionRunner;
import org.tallystick.node.Durability;
import org.tallystick.testing.ShanghaiDay;

/** A recorded day of a real exchange through a node, and its log through an engine again. */
@Timeout(120)
@Tag("slow")
class ShanghaiDayReplayTest {
    @TempDir
    private Path folder;

    @Test
    void shouldGiveTheTradesOfTheDay() throws IOException {
        Path data = folder.resolve("node");
        new SessionRunner(
                        new FlowRun(
                                ShanghaiDay.file("flow.csv.gz"),
                                ShanghaiDay.file("instruments.csv"),
                                folder.resolve("ran"),
                                0),
                        () -> new EmbeddedAccess(
                                EmbeddedConfig.defaults().folder(data).durability(Durability.MEMORY)),
                        0,
                        (stage, done, total) -> {})
                .run();

        ReplayResult result;
        try (NodeFolder node = NodeFolder.open(data)) {
            result = new ReplayRun(node, ReplayPlan.all().writing(folder.resolve("replayed"), false), JobProgress.NONE)
                    .run();
        }

        assertTrue(result.isGood(), () -> result.doubts().toString());
        assertEquals(18_685, result.work().trades());
        assertTrue(result.areHashesAsRecorded());
        try (BufferedReader expected = new BufferedReader(new InputStreamReader(
                        new GZIPInputStream(Files.newInputStream(ShanghaiDay.file("trades.csv.gz"))),
                        StandardCharsets.US_ASCII));
                BufferedReader found = Files.newBufferedReader(folder.resolve("replayed/trades.csv"))) {
            for (String line = expected.readLine(); line != null; line = expected.readLine()) {
                assertEquals(line, found.readLine());
            }
            assertEquals(null, found.readLine());
        }
    }
}
