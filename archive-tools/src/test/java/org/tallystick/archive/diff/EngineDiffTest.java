package org.tallystick.archive.diff;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.replay.RecordedMarket;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.engine.seededbugs.PlantedDifference;
import org.tallystick.engine.seededbugs.PlantedFailure;
import org.tallystick.node.storage.StorageException;

/** What was recorded, against another build of the engine in a process of its own. */
@Timeout(120)
@Tag("process")
class EngineDiffTest {
    @TempDir
    private static Path shared;

    private static Path node;

    @TempDir
    private Path folder;

    /** At one price the older order of ALPHA trades; the planted build has the younger one of BETA trade. */
    @BeforeAll
    static void record() {
        node = shared.resolve("node");
        try (RecordedMarket market = new RecordedMarket(node, ClockMode.FLOW)) {
            market.answered();
            market.alpha.selfTradeDefault(RecordedMarket.ALPHA, SelfTradePrevention.NONE);
            market.limit(RecordedMarket.ALPHA, 1, Side.SELL, 1_000, 10);
            market.answered();
            market.limit(RecordedMarket.BETA, 2, Side.SELL, 1_000, 10);
            market.answered();
            market.limit(RecordedMarket.ALPHA, 3, Side.BUY, 1_000, 4);
            market.cancel(RecordedMarket.ALPHA, 1);
            market.limit(RecordedMarket.ALPHA, 4, Side.BUY, 1_100, 5);
            market.limit(RecordedMarket.ALPHA, 5, Side.BUY, 900, 5);
            market.limit(RecordedMarket.ALPHA, PlantedFailure.CL_ORD_ID, Side.BUY, 900, 5);
            market.hash();
        }
    }

    private EngineDiff.Result compare(String classPath) throws IOException {
        try (NodeFolder opened = NodeFolder.open(node)) {
            return EngineDiff.compare(opened, classPath, 10, JobProgress.NONE);
        }
    }

    @Test
    void shouldFindNothingWithTheSameEngine() throws IOException {
        Path nothing = Files.createDirectories(folder.resolve("nothing"));

        EngineDiff.Result result = compare(nothing.toString());

        assertTrue(result.diff().isSame(), result::toString);
        assertTrue(result.diff().same() > 10);
        assertEquals(2, result.diff().first().trades());
        assertEquals(result.diff().first().position(), result.diff().second().position());
        assertEquals(0, result.behind());
    }

    @Test
    void shouldTellWhatWouldHaveTradedDifferently() throws IOException {
        assertTrue(PlantedDifference.writeTo(folder) > 0);

        RunDiffResult diff = compare(folder.toString()).diff();

        assertFalse(diff.isSame());
        // Order 3 trades with BETA, so that the cancel of order 1 takes all 10, and order 4 trades with the rest of
        // BETA's;
        // the request for the hashes is answered with another market.
        assertEquals(
                Map.of(RunDiffResult.Change.OTHER_TRADES, 2L, RunDiffResult.Change.OTHER_EVENTS, 2L), diff.changes());
        assertEquals(2, diff.ordersFilled());
        RunDiffResult.Example first = diff.examples().get(0);
        assertEquals(RunDiffResult.Change.OTHER_TRADES, first.change());
        assertTrue(first.command().matches("ALPHA/orders #\\d+ NEW ABC B 4 @ 10.00 LIMIT GTC cl=3\\(house\\)"));
        assertTrue(first.first().get(1).contains(" sell=1(house) "), first::toString);
        assertTrue(first.second().get(1).contains(" sell=2 "), first::toString);
        assertEquals(
                List.of(
                        new RunDiffResult.Volume("ALPHA", "ABC", new BigDecimal(13), new BigDecimal(9)),
                        new RunDiffResult.Volume("BETA", "ABC", new BigDecimal(5), new BigDecimal(9))),
                diff.volumes());
        String text = String.join("\n", diff.lines());
        assertTrue(text.contains("           2  traded differently\n"), text);
        assertTrue(text.contains("traded by ALPHA of ABC: first 13, second 9\n"), text);
    }

    @Test
    void shouldSayHowTheOtherEngineFailed() throws IOException {
        assertTrue(PlantedFailure.writeTo(folder) > 0);

        RunDiffResult diff = compare(folder.toString()).diff();

        assertFalse(diff.isSame());
        assertEquals("the other engine failed: planted", diff.second().damage());
        assertEquals(0, diff.different());
    }

    @Test
    void shouldRefuseAClassPathThatIsNotThere() {
        StorageException failure = assertThrows(
                StorageException.class, () -> compare(folder.resolve("none").toString()));

        assertEquals(
                folder.resolve("none") + ": no such file or folder; expected classes of another build",
                failure.getMessage());
    }

    @Test
    void shouldSayThatTheOtherBuildCannotBegin() throws IOException {
        Path broken = Files.createDirectories(folder.resolve("org/tallystick/archive/diff"));
        Files.write(broken.resolve("EngineMain.class"), new byte[] {1, 2, 3});

        StorageException failure = assertThrows(StorageException.class, () -> compare(folder.toString()));

        assertTrue(
                failure.getMessage().startsWith("the other engine's process ended before it began: "),
                failure.getMessage());
    }

    @Test
    void shouldTakeTheJarsOfAFolder() throws IOException {
        Path build = Files.createDirectories(folder.resolve("build"));
        Files.createFile(build.resolve("tally.jar"));

        assertEquals(build + "/*" + File.pathSeparator + build + "/lib/*", EngineProcess.expand(build.toString()));
    }
}
