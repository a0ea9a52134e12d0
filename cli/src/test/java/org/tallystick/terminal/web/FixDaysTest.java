package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.cluster.FakeTime;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestJvm;

/** One process of QuickFIX C++, with the printed settings, trades through two midnights that libfaketime brings. */
@Tag("process")
class FixDaysTest {
    private static final String SCHEDULE = "00:00";
    private static final Duration EVENING = Duration.ofSeconds(45);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Pattern FILL = Pattern.compile("accepted .*\\|6=10.00\\|.*\\|14=(\\d+)\\|.*\\|150=F\\|.*");

    private final List<Process> processes = new ArrayList<>();
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final int port = TestPorts.free();
    private Process gateway;
    private Process client;
    private Trader seller;
    private int sold;

    /** The next midnight of the client and the gateway, by the real clock. */
    private Instant midnight;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @AfterEach
    void stop() {
        processes.forEach(FixDaysTest::kill);
    }

    private static void kill(Process process) {
        process.destroyForcibly().onExit().join();
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldDeliverEachFillOnce() throws IOException, InterruptedException {
        compile();
        try (LocalCluster cluster = LocalCluster.start(LocalClusterConfig.builder(folder)
                        .nodes(1)
                        .durability(Durability.MEMORY)
                        .heap("1g")
                        .build());
                RemoteExchange exchange = RemoteExchange.at(cluster).open();
                MarketSetup market = MarketSetup.on(exchange)) {
            seller = market.instrument("ABC")
                    .participant("ALICE")
                    .participant("BOB")
                    .trader("BOB");
            beginEvening(1, "--schedule", SCHEDULE);
            startClient();
            order("all", "38=1000000|44=10|59=1");
            sellUntil(midnight.plusSeconds(5));
            killWhenConfirmed();
            beginEvening(2);
            order("evening", "38=1|44=1");
            sellUntil(midnight.minusSeconds(8));
            killWhenConfirmed();
            sellUntil(midnight.plusSeconds(1));
            startGateway();
            order("morning", "38=1|44=1");
            sellUntil(Instant.now().plusSeconds(2));
            killWhenConfirmed();

            assertEquals(IntStream.rangeClosed(1, sold).boxed().toList(), fills());
            assertEquals(
                    3, lines.stream().filter(line -> line.contains("|150=0|")).count());
            assertEquals(
                    List.of(),
                    lines.stream()
                            .filter(line -> line.startsWith("complained") && !line.contains("|35=2|"))
                            .toList());
            long carried =
                    lines.stream().filter(line -> line.contains("|97=Y|")).count();
            assertTrue(carried > 0);
            System.out.printf("%d fills, each once; %d of them carried through a reset%n", sold, carried);
        }
    }

    private void compile() throws IOException, InterruptedException {
        assumeTrue(Files.exists(Path.of("/usr/include/quickfix")), "needs g++ and Debian's libquickfix-dev");
        List<String> command = List.of(
                "g++",
                "-std=c++14",
                "-w",
                "../gateway/fix/src/test/cpp/initiator.cpp",
                "-o",
                folder + "/initiator",
                "-lquickfix",
                "-pthread");
        assertEquals(
                0,
                new ProcessBuilder(command)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start()
                        .waitFor());
    }

    /** No gateway runs while the clock jumps, because Aeron would take that for a timeout. */
    private void beginEvening(int day, String... options) throws IOException {
        midnight = Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(EVENING);
        Instant faked = Instant.parse("2036-01-01T00:00:00Z").plus(Duration.ofDays(day));
        Path next = Files.writeString(
                folder.resolve("next-clock"),
                "%+d".formatted(Duration.between(midnight, faked).toSeconds()));
        Files.move(next, folder.resolve("clock"), StandardCopyOption.ATOMIC_MOVE);
        startGateway(options);
    }

    private void startGateway(String... options) throws IOException {
        List<String> command = new ArrayList<>(TestJvm.of(
                        List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + folder),
                        Tally.class,
                        "fix",
                        "--cluster",
                        folder.toString(),
                        "--port",
                        Integer.toString(port))
                .command());
        command.addAll(List.of(options));
        gateway = start(
                command,
                ProcessBuilder.Redirect.appendTo(folder.resolve("gateway.log").toFile()));
    }

    private void startClient() throws IOException {
        String settings = run(
                FixSettingsCommand.class,
                "ALICE",
                "--schedule",
                SCHEDULE,
                "--connect",
                "127.0.0.1:" + port,
                "--out",
                folder.toString());
        String token = run(TokenCommand.class, "new", "ALICE", "--cluster", folder.toString());
        Path file = Files.writeString(folder.resolve("alice.cfg"), settings);
        client = start(
                List.of(folder + "/initiator", file.toString(), folder + "/TALLYSTICK44.xml", token.strip()),
                ProcessBuilder.Redirect.PIPE);
        CompletableFuture.runAsync(
                () -> client.inputReader().lines().forEach(lines::add), task -> new Thread(task).start());
    }

    private static String run(Class<? extends TallyCommand> command, String... words) {
        StringWriter out = new StringWriter();
        assertEquals(
                0,
                Tally.COMMANDS
                        .build(command, "command")
                        .setOut(new PrintWriter(out))
                        .execute(words));
        return out.toString();
    }

    private Process start(List<String> command, ProcessBuilder.Redirect output) throws IOException {
        List<String> faked = Stream.concat(FakeTime.following(folder.resolve("clock")).stream(), command.stream())
                .toList();
        Process process = new ProcessBuilder(faked)
                .redirectErrorStream(true)
                .redirectOutput(output)
                .start();
        processes.add(process);
        return process;
    }

    /** Once logged on: QuickFIX C++ restarts its numbers when it connects, and would drop an order that it has queued. */
    private void order(String id, String terms) throws IOException {
        await(() -> lines.contains("logged on"));
        client.outputWriter()
                .append("35=D|11=" + id + "|55=ABC|54=1|40=2|60=20360101-00:00:00|" + terms + "\n")
                .flush();
        await(() -> lines.stream().anyMatch(line -> line.contains("|11=" + id + "|")));
    }

    private void sellUntil(Instant end) {
        while (Instant.now().isBefore(end)) {
            Instant next = Instant.now().plusMillis(50);
            seller.await(seller.execute(seller.order("ABC").sell(1).limit(1000)));
            sold++;
            await(() -> Instant.now().isAfter(next));
        }
    }

    /** A fill that is on its way at the kill would rightly come again, with PossResend(97). */
    private void killWhenConfirmed() {
        await(() -> fills().size() >= sold);
        Instant confirmed = Instant.now().plusSeconds(1);
        await(() -> Instant.now().isAfter(confirmed));
        kill(gateway);
        lines.removeIf("logged on"::equals);
    }

    private List<Integer> fills() {
        return lines.stream()
                .map(FILL::matcher)
                .filter(Matcher::matches)
                .map(fill -> Integer.valueOf(fill.group(1)))
                .toList();
    }

    private void await(BooleanSupplier condition) {
        assertTrue(
                Polling.within(PATIENCE, condition, () -> {
                    seller.poll();
                    Polling.pause();
                }),
                () -> folder + ": " + lines.subList(Math.max(0, lines.size() - 5), lines.size()));
    }
}
