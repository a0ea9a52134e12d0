package org.tallystick.terminal.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.shell.Typed;

/** {@code tally bench shards}, at a size that proves no figure. */
@Tag("process")
final class BenchShardsCommandTest {
    @Test
    void shouldReportTheRatioOfTwoShardsToOne(@TempDir Path dir) throws IOException {
        StringWriter said = new StringWriter();
        Path out = dir.resolve("run");
        String line = "bench shards --orders 20000 --rounds 2 --warm-up 0 --idle-seconds 1 --out " + out;

        int exitCode = Typed.execute(said, said, line.split(" "));

        assertEquals(ExitCodes.DONE, exitCode, said::toString);
        BenchRun.Value ratio = BenchRun.read(out).figures().stream()
                .filter(each -> "<=".equals(each.relation()))
                .findFirst()
                .orElseThrow();
        assertEquals("processor time of two shards to one", ratio.name());
        assertTrue(ratio.min() > 0 && ratio.interval() != null, ratio::toString);
    }
}
