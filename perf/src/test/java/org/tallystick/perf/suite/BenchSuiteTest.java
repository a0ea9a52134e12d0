package org.tallystick.perf.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.perf.report.BenchReport;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;

/** Suites, of steps that only pretend: what is run, what is not, and what comes of one that fails. */
@Tag("process")
final class BenchSuiteTest {
    private static final Step FAILOVER = new Step("kill", 10, "bench failover --nodes 3 --runs 1");
    private static final Step SNAPSHOT = new Step("snapshot", 20, "bench snapshot --nodes 1 --durability memory");

    @TempDir
    private Path dir;

    private final List<String> ran = new ArrayList<>();
    private final StringWriter heard = new StringWriter();
    private final Map<String, Step.Runner> pretenders = new HashMap<>();

    /** Writes a run with one figure, of two rounds that differ by a thousandth. */
    private static Step.Runner writes(String bench, String topology, String value, double ms, int code) {
        return (step, out, log, limit) -> {
            BenchNotes notes = BenchNotes.begin(bench, out).nodes(topology, Durability.MEMORY, Threading.LOCAL);
            notes.figure(value, "ms").add(ms);
            notes.figure(value, "ms").add(ms * 1.001);
            notes.finish();
            Files.writeString(log, "verdict: as it is\n");
            return code;
        };
    }

    private BenchSuite.Outcome run(boolean isAgain, Step... steps) throws IOException {
        return new BenchSuite(
                        List.of(steps),
                        (step, out, log, limit) -> {
                            ran.add(step.name());
                            return pretenders.get(step.name()).run(step, out, log, limit);
                        },
                        new PrintWriter(heard, true))
                .run(dir, isAgain);
    }

    private void pretendAll() {
        pretenders.put("kill", writes("failover", "3", "first answer after the kill", 700, 0));
        pretenders.put("snapshot", writes("snapshot", "1", "pause, 1,000,000 orders", 300, 0));
    }

    private BenchRun runOf(String step) throws IOException {
        return BenchReport.read(dir).runs().get(step);
    }

    @Test
    void shouldRunEachStepAndReportItsFigures() throws Exception {
        pretendAll();

        assertEquals(new BenchSuite.Outcome(2, 0, 0), run(false, FAILOVER, SNAPSHOT));

        assertEquals(List.of("kill", "snapshot"), ran);
        assertEquals(300, runOf("snapshot").figures().get(0).min());
        assertTrue(Files.exists(dir.resolve("index.html")));
        assertTrue(Files.exists(dir.resolve("report.md")));
        assertTrue(Files.readString(dir.resolve("report.md"))
                .contains("scripts/tally bench failover --nodes 3 --runs 1 --out target/bench/kill"));
    }

    @Test
    void shouldShowTheIntervalOfAFigure() throws Exception {
        pretenders.put("kill", writes("failover", "3", "first answer after the kill", 999, 0));
        run(false, FAILOVER);
        assertTrue(Files.readString(dir.resolve("index.html")).contains("993 ms … 1.01 s"), "no interval");
        assertEquals(new Step("kill", 50, "bench failover --nodes 3 --runs 5"), FAILOVER.withRounds(5));
    }

    @Test
    void shouldNotRepeatWhatIsComplete() throws Exception {
        pretendAll();
        run(false, FAILOVER);

        assertEquals(new BenchSuite.Outcome(2, 0, 1), run(false, FAILOVER, SNAPSHOT));

        assertEquals(List.of("kill", "snapshot"), ran);
        assertTrue(heard.toString().contains("[2/2] snapshot, about 20 s; all of it in about 20 s"), heard::toString);
    }

    @Test
    void shouldRepeatWhatIsCompleteWhereThatIsAskedFor() throws Exception {
        pretendAll();
        run(false, FAILOVER);

        run(true, FAILOVER);

        assertEquals(List.of("kill", "kill"), ran);
    }

    @Test
    void shouldRepeatAStepWhoseCommandIsAnother() throws Exception {
        pretendAll();
        run(false, FAILOVER);

        run(false, new Step("kill", 10, "bench failover --nodes 3 --runs 9"));

        assertEquals(List.of("kill", "kill"), ran);
    }

    @Test
    void shouldTellAStepThatFailsAndGoOn() throws Exception {
        pretendAll();
        pretenders.put("kill", (step, out, log, limit) -> {
            Files.createDirectories(out);
            Files.writeString(log, "starting\ntally: no port is free\n\n");
            return 1;
        });

        assertEquals(new BenchSuite.Outcome(1, 1, 0), run(false, FAILOVER, SNAPSHOT));

        assertEquals(List.of("kill", "snapshot"), ran);
        assertEquals(List.of(), runOf("kill").figures());
        BenchRun.Series failed = BenchRun.read(dir.resolve("kill")).series().get(0);
        assertEquals("FAIL: ended with 1: tally: no port is free", failed.verdict());
    }

    @Test
    void shouldTakeUpAgainWhatFailedOrWasBrokenOff() throws Exception {
        pretendAll();
        Step.Runner good = pretenders.put("kill", (step, out, log, limit) -> {
            throw new IOException("ended after 90 s");
        });
        assertEquals(1, run(false, FAILOVER).failed());
        pretenders.put("kill", good);

        assertEquals(0, run(false, FAILOVER).failed());

        assertEquals(700, runOf("kill").figures().get(0).min());
    }

    @Test
    void shouldNotRepeatARunThatIsWholeAndOfWhichRoundsFailed() throws Exception {
        pretenders.put("kill", writes("failover", "3", "first answer after the kill", 700, 1));

        assertEquals(1, run(false, FAILOVER).failed());
        assertEquals(new BenchSuite.Outcome(1, 0, 1), run(false, FAILOVER));
    }

    @Test
    void shouldNotTakeAFolderForCompleteThatASuiteDidNotFinish() throws Exception {
        pretendAll();
        writes("failover", "3", "first answer after the kill", 5, 0)
                .run(FAILOVER, dir.resolve("kill"), dir.resolve("log"), Duration.ZERO);

        run(false, FAILOVER);

        assertEquals(List.of("kill"), ran);
    }

    @Test
    void shouldWriteAFailedStepAsARunOfItsNodes() throws Exception {
        Step fast = new Step("fast", 1, "-J-Xmx1g bench rtt --nodes 3 --rate 100000 --durability disk");
        pretenders.put("fast", (step, out, log, limit) -> {
            throw new IOException("no port is free");
        });

        run(false, fast);

        BenchRun run = BenchRun.read(dir.resolve("fast"));
        assertEquals("rtt 3 disk", run.bench() + " " + run.topology() + " " + run.durability());
        assertEquals(100_000, run.series().get(0).ratePerSecond());
        assertEquals("FAIL: no port is free", run.series().get(0).verdict());
    }

    @Test
    void shouldPlanLessThanTheTimeThatIsPromised() {
        assertTrue(Suites.quick().stream().mapToInt(Step::plannedSeconds).sum() <= 8 * 60);
        assertTrue(Suites.full(dir).stream().mapToInt(Step::plannedSeconds).sum() <= 75 * 60);
    }

    @Test
    void shouldRefuseTwoStepsOfOneName() {
        assertThrows(IllegalArgumentException.class, () -> run(false, FAILOVER, FAILOVER));
    }
}
