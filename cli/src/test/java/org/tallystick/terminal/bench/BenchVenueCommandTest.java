package org.tallystick.terminal.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.base.JvmFlags;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.ChildProcess;
import org.tallystick.perf.rig.ThisMachine;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.testing.Polling;

/** {@code tally bench venue}, at a size that proves no figure. */
final class BenchVenueCommandTest {
    @TempDir
    private Path dir;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --nodes 2                        | --nodes must be 1, 3 or 5
            --rates 2000,1000                | --rates must be ascending
            --burst 2000000                  | --burst must be 1 to 1000000
            --seconds 0                      | --seconds must be 1 to 3600
            --rounds 0 --no-climb --no-burst | nothing to measure
            --set shards=2                   | the benchmark sets this key
            --set backup=elsewhere           | the only value is off
            --against no-such-checkout       | has no tally.jar
            --launcher no-such-script        | --launcher: name scripts/tally
            """)
    void shouldExplainWrongUsage(String options, String problem) {
        Typed typed = Typed.alone("bench venue " + options);

        assertEquals(2, typed.exitCode(), typed::toString);
        assertTrue(typed.err().contains(problem), typed::toString);
    }

    @Test
    @Tag("process")
    @Tag("slow")
    void shouldMeasureEachPartAndNameOneThatDies() throws IOException {
        Path out = dir.resolve("run");
        String line = "bench venue --nodes 1 --rates 300 --rounds 2 --seconds 2 --starts 1 --warm-up 0 --no-bare"
                + " --no-climb --no-burst --set http=off --set fix=off --set backup=off --set export=off"
                + " --launcher " + launcher() + " --out " + out;
        CompletableFuture<Typed> running = CompletableFuture.supplyAsync(() -> Typed.alone(line));
        Polling.within(
                Duration.ofMinutes(5),
                () -> running.isDone() || Files.exists(out.resolve("tallystick-300-1.csv")),
                Polling::pause);
        parts().stream()
                .filter(part -> ThisMachine.argumentsOf(part.pid()).contains("seal"))
                .forEach(ProcessHandle::destroyForcibly);
        Typed typed = running.join();

        assertEquals(ExitCodes.FAILED, typed.exitCode(), typed::toString);
        assertTrue(typed.out().contains("tallystick at 300/s, round 2: FAIL: seal died"), typed::toString);
        assertEquals(List.of(), parts());
        BenchRun run = BenchRun.read(out);
        BenchRun.Series first = run.series().get(0);
        assertEquals(600, first.answered(), typed::toString);
        // A busy machine may miss the rate, and then the first round has no figures either.
        assertTrue(first.isGood() || first.verdict().matches("FAIL: \\d+ of 300 messages a second"), first::verdict);
        if (first.isGood()) {
            Map<String, BenchRun.Value> values =
                    run.values().stream().collect(Collectors.toMap(BenchRun.Value::name, value -> value));
            assertTrue(values.get("tallystick at 300/s: trades to commands").value() > 0);
            assertTrue(values.get("tallystick at 300/s, part binary-0: CPU time a command")
                            .value()
                    > 0);
            assertFalse(values.get("tallystick at 300/s, part seal: memory")
                    .spread()
                    .isRange());
        }
    }

    /** The running processes of the benchmark's venue, whose data is in this test's folder. */
    private List<ProcessHandle> parts() {
        return ProcessHandle.allProcesses()
                .filter(each -> String.join(" ", ThisMachine.argumentsOf(each.pid()))
                        .contains(dir.getFileName() + "/run/clusters"))
                .toList();
    }

    /** Stands in for {@code scripts/tally}, whose jar is packed only after the tests. */
    private Path launcher() throws IOException {
        List<String> flags = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
        String java = ChildProcess.java(
                        Stream.concat(JvmFlags.REQUIRED.stream(), flags.stream())
                                .toList(),
                        Tally.class.getName(),
                        List.of())
                .stream()
                .collect(Collectors.joining("' '", "'", "'"));
        Path script = Files.writeString(dir.resolve("tally"), "#!/bin/sh\nexec " + java + " \"$@\"\n");
        return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }
}
