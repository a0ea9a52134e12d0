package org.tallystick.terminal.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.shell.Typed;

/** The benchmarks of the load rig on the command line. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
final class BenchRigCommandTest {
    @TempDir
    private Path dir;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int tally(String... arguments) {
        return Typed.execute(out, err, arguments);
    }

    @Test
    @Tag("process")
    void shouldTellConditionsFiguresAndVerdictAndKeepThem() throws Exception {
        Path run = dir.resolve("run");

        int code = tally(
                "bench",
                "rtt",
                "--nodes=embedded",
                "--rate=500",
                "--rounds=1",
                "--seconds=1",
                "--warm-up=0",
                "--out=" + run);

        String said = out.toString();
        BenchRun file = BenchRun.read(run);
        assertEquals(file.isGood() ? ExitCodes.DONE : ExitCodes.FAILED, code, () -> said + err);
        assertTrue(said.startsWith("rtt; nodes embedded, durability memory, profile auto; commit "), said);
        assertTrue(said.contains("mix 'orders': "), said);
        assertTrue(said.contains("p99.9"), said);
        assertTrue(said.contains(file.isGood() ? "verdict: ok" : "verdict: FAIL"), said);
        assertEquals(2, file.series().size());
        assertEquals(0, file.series().stream().mapToLong(BenchRun.Series::lost).sum());
        assertTrue(Files.exists(run.resolve(file.series().get(0).hlog())));
        assertFalse(Files.exists(run.resolve("clusters")));
    }

    @Test
    @Tag("process")
    void shouldLetEightParticipantsTradeWhileAFeedProcessReads() throws Exception {
        Path run = dir.resolve("run");

        int code = tally("bench", "defaults", "--rounds=1", "--seconds=1", "--warm-up=0", "--no-echo", "--out=" + run);

        assertEquals(ExitCodes.DONE, code, () -> out + "\n" + err);
        assertTrue(out.toString().startsWith("defaults; nodes 3, durability disk, profile auto;"), out::toString);
        assertTrue(out.toString().contains("feed process: lag after a round"), out::toString);
        assertTrue(out.toString().contains("CPU time per command: feed process"), out::toString);
        assertTrue(
                BenchRun.read(run).values().stream()
                        .anyMatch(each -> each.name().startsWith("trades") && each.value() > 0),
                out::toString);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "bench rtt --nodes 2            | expected one of embedded, 1, 3, 5 but was '2'",
                "bench rtt --nodes 1,3          | --nodes takes one value, but got 2 of them",
                "bench rtt --durability none    | expected one of [DISK, MEMORY] (case-insensitive) but was 'none'",
                "bench rtt --rate 0             | --rate must be 1 or more but was 0",
                "bench rtt --mix stocks         | there is no mix 'stocks', there are orders, trades,",
                "bench rtt --sessions 0         | --sessions must be 1 to 10000",
                "bench rtt --nodes embedded --profile quiet | --profile is for nodes that are processes",
                "bench throughput --durability disk,memory  | --durability must be memory, disk or 'memory,disk'",
                "bench idle --against missing   | missing has no tally.jar",
                "bench rtt --nodes embedded --against . | --against needs --nodes 1, 3 or 5",
                "bench defaults --seconds 0     | --seconds must be 1 or more",
                "bench knee --rates 10,5        | --rates must be ascending",
                "bench sessions --counts 0      | --counts must be 1 to 10000",
                "bench soak --hours 0           | --hours must be more than 0",
                "bench idle --nodes embedded    | --nodes must be one of [1, 3, 5] but was embedded",
            })
    void shouldCallWrongUsageWrong(String arguments, String expected) {
        assertEquals(ExitCodes.WRONG_USAGE, tally(arguments.strip().split(" ")), err::toString);
        assertTrue(err.toString().contains(expected), err::toString);
    }

    @Test
    void shouldRefuseAFolderThatIsNotEmpty() throws Exception {
        Files.createFile(dir.resolve("something"));

        assertEquals(ExitCodes.FAILED, tally("bench", "rtt", "--out", dir.toString()));
        assertTrue(err.toString().contains("is not empty"), err::toString);
    }
}
