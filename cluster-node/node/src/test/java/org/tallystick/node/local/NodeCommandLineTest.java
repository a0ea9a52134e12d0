package org.tallystick.node.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.testing.LauncherFlags;

final class NodeCommandLineTest {
    private static final String PROGRAM = "org.example.Node";
    private static final Path SETTINGS = Path.of("/c/node-0.properties");

    private static List<String> command(String heap, List<String> flags) {
        return NodeCommandLine.of(ClusterFile.LOOPBACK, PROGRAM, heap, flags, SETTINGS);
    }

    @Test
    void shouldStartWithNoMoreHeapThanItMayHave() {
        assertTrue(command("64m", List.of()).containsAll(List.of("-Xms67108864", "-Xmx64m")));
        assertTrue(command("67108864", List.of()).contains("-Xms67108864"));
        assertTrue(command("2G", List.of()).containsAll(List.of("-Xms268435456", "-Xmx2G")));
    }

    @Test
    void shouldLeaveTheCollectorToWhoeverChoosesOne() {
        List<String> command = command("1g", List.of("-XX:+UseParallelGC"));

        assertTrue(command.contains("-XX:+UseParallelGC"));
        assertFalse(command.contains("-XX:+UseSerialGC"));
    }

    @Tag("process")
    @ParameterizedTest
    @CsvSource({"4g,", "64m,", "300M,-XX:+UseSerialGC", "1g,-XX:+UseParallelGC", "1g,-XX:+UseG1GC", "1g,-XX:NewRatio=2"
    })
    void shouldGiveTheSameFlagsAsTheLauncher(String heap, String own, @TempDir Path home) throws Exception {
        List<String> flags = Stream.ofNullable(own).toList();

        assertEquals(
                LauncherFlags.effective(command(heap, flags)),
                LauncherFlags.of(home, "-Xmx" + heap + " " + String.join(" ", flags), "node", "run"));
    }

    @Tag("process")
    @ParameterizedTest
    @CsvSource({
        "JAVA_TOOL_OPTIONS, '', G1",
        "JDK_JAVA_OPTIONS, '', G1",
        "_JAVA_OPTIONS, '', G1",
        "JAVA_TOOL_OPTIONS, -XX:+UseParallelGC, Parallel",
        "_JAVA_OPTIONS, -XX:+UseSerialGC, Serial"
    })
    void shouldGetOneCollectorFromTheLauncherAndJavasVariables(
            String variable, String own, String collector, @TempDir Path home) throws Exception {
        List<String> words = LauncherFlags.launch(
                home, Map.of(variable, "-Dkept=1\t-XX:+UseG1GC", "TALLY_JAVA_OPTS", own), "node", "run");

        assertEquals(
                List.of("-XX:+Use" + collector + "GC"),
                words.stream().filter(word -> word.endsWith("GC")).distinct().toList());
        assertTrue(words.contains("-Dkept=1"), words::toString);
    }

    @Test
    void shouldEndWithTheProgramAndTheSettingsOfTheNode() {
        List<String> command = command("1g", List.of());

        assertEquals(List.of(PROGRAM, SETTINGS.toString()), command.subList(command.size() - 2, command.size()));
    }

    @Test
    void shouldRunTheClassesThatAFlagNames() {
        List<String> command = command("1g", List.of("-Djava.class.path=/other/tally.jar"));

        assertEquals("/other/tally.jar", command.get(command.indexOf("-cp") + 1));
    }

    @Test
    void shouldBeginWhereTheNodeRuns() {
        NodeHost host = new NodeHost("lab-0", List.of("ip", "netns", "exec", "lab-0"), List.of("-Dhost=0"));

        List<String> command = NodeCommandLine.of(host, PROGRAM, "1g", List.of("-Dhost=none"), SETTINGS);

        int launcher = command.indexOf("ip");
        assertEquals(host.launcher(), command.subList(launcher, launcher + 4));
        assertTrue(command.get(launcher + 4).endsWith("java"), command::toString);
        assertTrue(command.indexOf("-Dhost=0") > command.indexOf("-Dhost=none"), command::toString);
    }
}
