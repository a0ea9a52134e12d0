package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.node.local.NodeStatus.State;
import org.tallystick.node.local.TestPorts;
import org.tallystick.node.log.NodeLog;
import org.tallystick.node.status.StatusReader;
import org.tallystick.testing.Page;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestJvm;

/** A warm-up trades, leaves nothing, and never keeps a node from starting or stopping. */
@Timeout(180)
class WarmUpTest {
    private static final int COMMANDS = 4_000;
    private static final Duration AMPLE = Duration.ofSeconds(120);

    @TempDir
    Path folder;

    @Test
    @Tag("slow")
    void shouldTradeAndLeaveNothing() {
        assertTradesAndLeavesNothing(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 5})
    @Tag("slow")
    void shouldPlayEveryShapeOfCluster(int members) {
        assertTradesAndLeavesNothing(members);
    }

    @Test
    void shouldEndWhenItsTimeIsUp() {
        String said = warmUp(3, Duration.ofNanos(1));

        assertTrue(said.contains("INFO warmed up with 0 commands"), said);
        assertEquals(List.of(), filesIn(folder.resolve("driver")));
    }

    @Test
    void shouldTakeOnlyALastingElectionForAnOutage() {
        List<State> electing = List.of(State.STARTING, State.UNREACHABLE, State.ELECTION);
        List<State> catchingUp = List.of(State.STARTING, State.UP, State.ELECTION);
        List<State> allStarting = Collections.nCopies(3, State.STARTING);
        try (OutageWatch watch = new OutageWatch()) {
            List.of(allStarting, allStarting, electing, catchingUp, catchingUp, electing)
                    .forEach(watch::onStates);
            assertFalse(watch.isOutage());

            watch.onStates(electing);
            assertTrue(watch.isOutage());
        }
    }

    @Test
    void shouldOnlyWarnOfAFailure() throws IOException {
        Files.createFile(folder.resolve("driver"));

        String said = warmUp(1, AMPLE);

        assertTrue(said.contains("WARN the warm-up ended early, after 0 commands"), said);
    }

    @Test
    @Tag("process")
    void shouldLeaveNoTraceAfterAKillAndStopWhenTold() throws Exception {
        Process process = startProcess();
        try {
            Path killed = awaitScratchRecording(process);
            process.destroyForcibly().waitFor();
            process = startProcess();
            Path stopped = awaitScratchRecording(process);
            assertFalse(Files.exists(killed));
            assertEquals("warming up", StatusReader.warmingUp(stopped));
            int port = numberAfter("metrics page on port ", Files.readString(folder.resolve("stderr")));
            assertEquals(new Page.Answer(503, "warming up\n"), Page.get(port, "/ready"));
            assertEquals(200, Page.get(port, "/live").status());

            process.destroy();

            assertEquals(ExitCode.STOPPED.number(), process.waitFor());
            assertFalse(Files.exists(stopped));
            assertEquals(
                    List.of("lock", "member-count.txt", "node.log", "settings.txt"), filesIn(folder.resolve("data")));
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private Process startProcess() throws IOException {
        List<String> flags = List.of(
                "-Xmx256m", "-Dtallystick.folder=" + folder.resolve("data"), "-Dtallystick.metrics=127.0.0.1:0");
        ProcessBuilder builder = TestJvm.of(flags, NodeMain.class);
        builder.environment().remove(NodeSettings.Key.WARM_UP.variable());
        return builder.redirectError(folder.resolve("stderr").toFile()).start();
    }

    /** Returns the process's shared memory. */
    private Path awaitScratchRecording(Process process) {
        Supplier<Optional<Path>> found = () -> RunningFile.read(folder.resolve("data"))
                .filter(file -> file.pid() == process.pid())
                .map(RunningFile::aeronFolder)
                .filter(driver -> Files.exists(StatusReader.warmUpFolder(driver).resolve("node-0/archive/0-0.rec")));
        Polling.await(() -> found.get().isPresent(), Polling::pause);
        return found.get().orElseThrow();
    }

    private void assertTradesAndLeavesNothing(int members) {
        String said = warmUp(members, AMPLE);

        assertTrue(numberAfter("INFO warmed up with ", said) >= COMMANDS, said);
        assertEquals(List.of("driver"), filesIn(folder));
        assertEquals(List.of(), filesIn(folder.resolve("driver")));
    }

    private String warmUp(int members, Duration longest) {
        NodeConfig config = NodeConfig.builder(folder.resolve("data"))
                .member(0, Collections.nCopies(members, new Member("127.0.0.1", TestPorts.next())))
                .durability(Durability.MEMORY)
                .build();
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        try (NodeLog log = NodeLog.toStream(0, new PrintStream(said, true, StandardCharsets.UTF_8))) {
            new WarmUp(config, COMMANDS, longest, log, () -> false).run(folder.resolve("driver"));
        }
        return said.toString(StandardCharsets.UTF_8);
    }

    private static int numberAfter(String words, String text) {
        Matcher number = Pattern.compile(words + "(\\d+)").matcher(text);
        assertTrue(number.find(), text);
        return Integer.parseInt(number.group(1));
    }

    private static List<String> filesIn(Path path) {
        return Stream.of(path.toFile().list()).sorted().toList();
    }
}
