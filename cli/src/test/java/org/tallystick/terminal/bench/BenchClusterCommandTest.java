package org.tallystick.terminal.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.shell.Typed;

/** The benchmarks of clusters, as small as they can be: what they print, and what they end with. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
final class BenchClusterCommandTest {
    @TempDir
    private Path dir;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int tally(String... arguments) {
        return Typed.execute(out, err, arguments);
    }

    private void assertDone(String... arguments) {
        assertEquals(ExitCodes.DONE, tally(arguments), () -> out + "\n" + err);
    }

    private void assertSaid(String expected) {
        assertTrue(out.toString().contains(expected), () -> expected + " in\n" + out);
    }

    /** The run that closes out writes more than a term of the event stream. */
    @Test
    @Tag("process")
    void shouldTimeRunsWhoseEventsAReaderGetsWhole() {
        assertDone("bench", "runs", "--nodes=1", "--positions=20000", "--rounds=1");

        assertTrue(out.toString().matches("(?s).*closes out half +20,000 +90,006 +10,000 .*"), out::toString);
        assertSaid("pause of a snapshot, 20,000 positions");
        assertSaid("longest garbage collection, 20,000 positions");
    }

    @Test
    @Tag("process")
    void shouldTellHowLongAFailoverTakesAndThatNothingWasLost() throws Exception {
        Path json = dir.resolve("failover.json");
        String folder = dir.resolve("clusters").toString();

        assertDone(
                "bench",
                "failover",
                "--runs=1",
                "--heartbeat=1s",
                "--rate=200",
                "--out",
                folder,
                "--json",
                json.toString());

        assertSaid("nodes 3, durability memory, profile auto, heartbeat timeout 1s, 200 orders a second");
        assertSaid("elections that no kill caused");
        assertSaid("verdict: ok");
        assertTrue(Files.readString(json).contains("\"answer_median_ns\" : "), () -> out.toString());
        BenchRun run = BenchRun.read(dir.resolve("clusters"));
        assertEquals("failover", run.bench());
        assertTrue(run.isGood());
        assertTrue(run.values().stream().anyMatch(value -> value.name().equals("first answer after the kill")));
        List<String> timeLine = Files.readAllLines(
                dir.resolve("clusters").resolve(run.series().get(0).timeline()));
        assertEquals("ms_from_kill,answered,silence", timeLine.get(0));
        assertTrue(timeLine.get(1).startsWith("-1000,"), timeLine.get(1));
        assertEquals(401, timeLine.size());
        assertFalse(Files.exists(dir.resolve("clusters").resolve("clusters")));
    }

    @Test
    @Tag("process")
    void shouldTellHowLongASnapshotHoldsAMarketUpAndAStartFromItTakes() throws Exception {
        Path json = dir.resolve("snapshot.json");

        assertDone(
                "bench",
                "snapshot",
                "--orders=5000",
                "--nodes=1",
                "--durability=memory",
                "--rate=200",
                "--rounds=1",
                "--out=" + dir.resolve("run"),
                "--json=" + json);

        BenchRun run = BenchRun.read(dir.resolve("run"));
        assertEquals("snapshot 1 memory", run.bench() + " " + run.topology() + " " + run.durability());
        assertSaid("5,000 resting orders");
        assertSaid("restore, 5,000 orders");
        String figures = Files.readString(json);
        assertTrue(figures.contains("\"1-memory\" : "), figures);
        assertTrue(figures.contains("\"doubts\" : 0"), figures);
    }

    @Test
    @Tag("process")
    void shouldTellWhatAClientThatStopsReadingDoesToAnother() throws Exception {
        Path json = dir.resolve("slow.json");

        assertDone(
                "bench",
                "slow-client",
                "--nodes=1",
                "--rate=200",
                "--rounds=1",
                "--seconds=1",
                "--heartbeat=2s",
                "--out=" + dir.resolve("run"),
                "--json=" + json);

        BenchRun run = BenchRun.read(dir.resolve("run"));
        assertEquals("slow-consumer", run.bench());
        assertEquals(2, run.series().size());

        assertSaid("nodes 1, durability memory, profile auto, heartbeat timeout 2s, 200 orders a second");
        assertSaid("reports that were lost and told as lost");
        assertTrue(Files.readString(json).contains("\"stopped\" : "), out::toString);
    }

    @Test
    @Tag("process")
    void shouldMeasureATraderAloneAndBesideAFlood() throws Exception {
        assertDone(
                "bench",
                "flood",
                "--nodes=1",
                "--rate=200",
                "--flood-rate=8000",
                "--rounds=1",
                "--seconds=1",
                "--warm-up=1",
                "--out=" + dir.resolve("run"));

        BenchRun run = BenchRun.read(dir.resolve("run"));
        assertEquals(
                List.of("alone", "flood", "limited flood"),
                run.series().stream().map(BenchRun.Series::name).toList());
        assertSaid("p99 of flood to alone");
        assertSaid("p99 of limited flood to alone");
        assertSaid("limited flood: log added in a second");
    }

    @Test
    @Tag("process")
    void shouldMeasureATraderBesideTheHeaviestCommands() throws Exception {
        assertDone(
                "bench",
                "stall",
                "--nodes=1",
                "--sequences=brackets",
                "--rounds=1",
                "--repeats=1",
                "--heartbeat=5s",
                "--out=" + dir.resolve("run"));

        assertEquals(
                List.of("alone", "brackets"),
                BenchRun.read(dir.resolve("run")).series().stream()
                        .map(BenchRun.Series::name)
                        .toList());
        assertSaid("brackets: longest wait");
    }

    @Test
    @Tag("process")
    void shouldPostOrdersWhileReadersFollowAndOneIsStuck() throws Exception {
        Path json = dir.resolve("gateway.json");

        // On a busy machine a round may miss its rate, so the exit code says nothing here.
        tally(
                "bench",
                "gateway",
                "--readers=20",
                "--rate=100",
                "--rounds=1",
                "--seconds=1",
                "--warm-up=1",
                "--heartbeat=2s",
                "--out=" + dir.resolve("run"),
                "--json=" + json);

        assertSaid("the stuck reader");
        BenchRun run = BenchRun.read(dir.resolve("run"));
        assertEquals(
                List.of(100L, 100L),
                run.series().stream().map(BenchRun.Series::answered).toList());
        assertTrue(run.failures().stream().allMatch(failure -> failure.endsWith("messages a second")), out::toString);
        assertTrue(Files.readString(json).contains("\"readers_unharmed\" : 20"), out::toString);
    }

    @Test
    @Tag("process")
    void shouldAnswerEveryOrderByFixBesideABareAcceptorAndWithManySessions() throws Exception {
        // On a busy machine a round may miss its rate, so the exit code says nothing here.
        tally(
                "bench",
                "fix",
                "--rate=100",
                "--rounds=1",
                "--seconds=1",
                "--warm-up=4",
                "--heartbeat=2s",
                "--out=" + dir.resolve("run"));

        assertSaid("throughput of tallystick by FIX to QuickFIX/J");
        BenchRun run = BenchRun.read(dir.resolve("run"));
        assertEquals(
                List.of(100L, 100L, 100L, 100L),
                run.series().stream()
                        .filter(each -> each.ratePerSecond() > 0)
                        .map(BenchRun.Series::answered)
                        .toList());
        assertTrue(run.failures().stream().allMatch(failure -> failure.endsWith("messages a second")), out::toString);
        assertTrue(out.toString().matches("(?s).*sessions with fills in a round +500 sessions.*"), out::toString);
    }

    @Test
    @Tag("process")
    void shouldAnswerEveryOrderThroughTheBinaryGatewayAndItsPeers() throws Exception {
        tally("bench", "binary", "--rate=100", "--rounds=1", "--warm-up=4", "--out=" + dir.resolve("run"));

        assertSaid("throughput of tallystick by TLS to tallystick by FIX");
        BenchRun run = BenchRun.read(dir.resolve("run"));
        assertEquals(
                5, run.series().stream().filter(each -> each.answered() == 100).count());
        assertTrue(run.failures().stream().allMatch(failure -> failure.endsWith("messages a second")), out::toString);
    }

    @Test
    @Tag("process")
    void shouldAcceptEverySideOfTheLargestMassQuotes() throws Exception {
        tally(
                "bench",
                "quotes",
                "--instruments=25",
                "--rate=100",
                "--rounds=1",
                "--warm-up=1",
                "--out=" + dir.resolve("run"));

        assertSaid("two-sided quote updates a second, tallystick by TLS");
        BenchRun run = BenchRun.read(dir.resolve("run"));
        assertEquals(
                2, run.series().stream().filter(each -> each.answered() == 100).count());
        assertTrue(run.failures().stream().allMatch(failure -> failure.endsWith("messages a second")), out::toString);
    }

    @Test
    void shouldCallMoreFixSessionsThanAParticipantMayHaveWrongUsage() {
        assertEquals(ExitCodes.WRONG_USAGE, tally("bench", "fix", "--sessions", "1001"));
        assertTrue(err.toString().contains("--sessions must be 1 to 1000"), err::toString);
    }

    @Test
    void shouldCallASnapshotOfTwoNodesWrongUsage() {
        assertEquals(ExitCodes.WRONG_USAGE, tally("bench", "snapshot", "--nodes", "1,2"));
        assertTrue(err.toString().contains("embedded, 1, 3, 5"), err::toString);
    }

    @Test
    void shouldRefuseAFolderThatIsNotEmpty() throws Exception {
        Files.createFile(dir.resolve("something"));

        assertEquals(ExitCodes.FAILED, tally("bench", "failover", "--out", dir.toString()));
        assertTrue(err.toString().contains("is not empty"), err::toString);
    }

    @Test
    void shouldCallAFailoverOfOneNodeWrongUsage() {
        assertEquals(ExitCodes.WRONG_USAGE, tally("bench", "failover", "--nodes", "1"));
        assertTrue(err.toString().contains("[3, 5]"), err::toString);
    }
}
