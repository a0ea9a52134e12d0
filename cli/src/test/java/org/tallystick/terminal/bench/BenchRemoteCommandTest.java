package org.tallystick.terminal.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.TestPorts;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestJvm;

/** Benchmarks of a running exchange, in which the benchmark's participant also has a real order. */
@Tag("process")
@Timeout(180)
final class BenchRemoteCommandTest {
    private static final String BRIEFLY = " --rounds 1 --seconds 1 --warm-up 0";
    private static final String TRADER = " --cluster @/c --key @/bench.key";
    private static final String ENDLESS = "bench rtt --rate 200 --rounds 100 --seconds 1 --warm-up 0" + TRADER;

    @TempDir
    private static Path dir;

    @BeforeAll
    static void startExchange() {
        tally("cluster start --dir @/c --require-keys --durability memory --threading quiet --set warmUp=off"
                        + " --set heartbeatTimeout=2s --set connectionTimeout=4s --jvm=-XX:TieredStopAtLevel=1")
                .done();
        refuses(" --cluster @/c", "It is empty");
        tally("keys new @/bench.key --participant BENCH").done();
        operate(
                "instrument add BENCH --tick 0.05 --lot 10 --min-qty 30 --protect --reference 2.00",
                "instrument add ABC",
                "participant add BENCH",
                "participant add ALICE",
                "keys register @/bench.key --roles trade",
                "order buy 7 ABC at 1.00 --as BENCH");
    }

    @AfterAll
    static void stopExchange() {
        tally("cluster stop --dir @/c").done();
    }

    @AfterEach
    void leavesOnlyTheRealOrder() {
        assertEquals(List.of("ABC"), openOrders());
    }

    @Test
    void shouldMeasureRunAfterRunOnTheSameSessions() throws IOException {
        for (String bench : List.of("rtt --rate 1500", "throughput", "knee --rates 100")) {
            Path folder = dir.resolve("runs").resolve(bench.split(" ")[0]);
            Typed typed = tally("bench " + bench + BRIEFLY + TRADER + " --sessions 3 --json @/f.json --out " + folder);

            assertTrue(typed.out().contains("verdict: "), typed::toString);
            BenchRun run = BenchRun.read(folder);
            BenchRun.Series round = run.series().get(0);
            assertEquals(run.isGood() ? 0 : 1, typed.exitCode());
            assertTrue(round.answered() >= 100);
            assertEquals(0, round.lost() + round.outOfOrder());
            assertEquals("", run.topology() + run.durability() + run.profile());
            assertFalse(Files.readString(folder.resolve(round.hlog())).contains("Tag="));
            assertTrue(Files.readString(dir.resolve("f.json")).contains(round.hlog()));
        }
        tally("bench report @/runs").done();
        String sessions = tally("participant sessions BENCH --cluster @/c").done();
        assertEquals(
                4,
                sessions.lines().filter(line -> line.contains("tally-bench.")).count(),
                sessions);
    }

    @Test
    void shouldRefuseOptionsThatDoNotApply() {
        for (String option : List.of(
                "--nodes=3",
                "--durability=disk",
                "--no-echo",
                "--mix=trades",
                "--sessions=33",
                "--instrument=ABC",
                "--rate=5")) {
            tally("bench knee " + option + TRADER).fails(2, option.split("=")[0]);
        }
        tally("bench rtt --key @/bench.key").fails(2, "--key is for a running exchange");
    }

    @Test
    void shouldSayWhatIsMissing() {
        refuses(" --timeout 1 --members 127.0.0.1:" + TestPorts.next(), "no leader");
        refuses(TRADER + " --instrument BENCH9", "tally instrument add BENCH9");
        refuses(" --cluster @/c --as NOBODY", "tally participant add NOBODY");
        refuses(TRADER + " --timeout 3 --feed 127.0.0.1:" + TestPorts.next(), "'tally feed'");
        tally("keys new @/reader.key --participant BENCH").done();
        operate("keys register @/reader.key --client reader --roles read");
        refuses(" --cluster @/c --key @/reader.key", "a key with the role trade");
    }

    @Test
    void shouldRefuseUnsuitableInstruments() {
        operate(
                "instrument add BENCH1 --phase closed",
                "money asset USD 2",
                "instrument add BENCH2 --quote USD --future --margin 10/5 --max-price-age off --mark 10",
                "instrument add BENCH3 --uncleared",
                "order buy 1 BENCH3 stop 20.00 --as ALICE");
        refuses(TRADER + " --instrument BENCH1", "tally instrument phase BENCH1 continuous");
        refuses(TRADER + " --instrument BENCH2", "would move money");
        refuses(" --cluster @/c --as BENCH --instrument BENCH3", "BENCH3 has orders");
        operate("order buy 1 BENCH3 at 1.00 --as ALICE");
        refuses(TRADER + " --instrument BENCH3", "BENCH3 has orders");
    }

    @Test
    void shouldGiveNoFigureUnderARateLimit() {
        operate("participant add SLOW", "participant limit SLOW message-rate 10");
        refuses(" --cluster @/c --as SLOW --rate 100", "limit MESSAGE_RATE");

        // Now the engine rejects nothing, but the leader still keeps to the general limit.
        operate("participant limit SLOW message-rate 1000000 --symbol BENCH");
        refuses(" --cluster @/c --as SLOW --rate 50000", "the leader delayed orders");
    }

    @Test
    void shouldKeepASecondRunOutAndStopWhenSomebodyTrades() {
        CompletableFuture<Typed> first = CompletableFuture.supplyAsync(() -> tally(ENDLESS + " --out @/spoiled"));
        Polling.await(() -> first.isDone() || Files.exists(dir.resolve("spoiled/tallystick-200-1.hlog")));

        refuses(TRADER, "Another benchmark is running");
        operate("order sell 30 BENCH at 2.00 ioc --as ALICE");

        assertEquals("", first.join().fails(1, "Somebody else has traded").out());
        assertEquals(List.of(), List.of(dir.resolve("spoiled").toFile().list()));
    }

    @Test
    void shouldCancelItsOrdersWhenInterruptedDuringAFailover() throws Exception {
        LocalCluster cluster = LocalCluster.open(dir.resolve("c"));
        Process bench = startTrading();
        try {
            awaitOrders();
            cluster.kill(cluster.awaitLeader(LocalCluster.TIMEOUT));
        } finally {
            bench.destroy();
        }
        bench.waitFor();

        String said = Files.readString(dir.resolve("bench.log"));
        assertTrue(said.endsWith("The benchmark was interrupted.\n"), said);
    }

    @Test
    void shouldLeaveItsOrdersToCancelOnDisconnectWhenKilled() throws IOException {
        Process bench = startTrading();
        try {
            awaitOrders();
        } finally {
            bench.destroyForcibly();
        }
        Polling.await("the orders are gone", () -> !openOrders().contains("BENCH"));
    }

    private static Process startTrading() throws IOException {
        return TestJvm.of(
                        List.of("-XX:TieredStopAtLevel=1"),
                        Tally.class,
                        placed(ENDLESS).split(" "))
                .redirectErrorStream(true)
                .redirectOutput(dir.resolve("bench.log").toFile())
                .start();
    }

    private static void awaitOrders() {
        Polling.await("the benchmark has orders", () -> openOrders().contains("BENCH"));
    }

    private static List<String> openOrders() {
        return tally("order open --json" + TRADER).says("ABC").json().findValuesAsText("symbol");
    }

    private static void refuses(String options, String cause) {
        assertEquals("", tally("bench rtt" + BRIEFLY + options).fails(1, cause).out());
    }

    private static void operate(String... commands) {
        for (String command : commands) {
            tally(command + " --cluster @/c").done();
        }
    }

    private static Typed tally(String line) {
        return Typed.alone(placed(line));
    }

    private static String placed(String line) {
        return line.replace("@", dir.toString());
    }
}
