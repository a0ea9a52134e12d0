package org.tallystick.terminal.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.terminal.console.ExitCodes;
import picocli.CommandLine;

class DemoCommandTest {
    @Test
    @Tag("slow")
    void shouldWarmUpAndThenMeasureEveryCommand(@TempDir Path folder) throws IOException {
        StringWriter output = new StringWriter();
        File json = folder.resolve("figures.json").toFile();

        int exitCode = new CommandLine(new DemoCommand())
                .setOut(new PrintWriter(output, true))
                .execute("--count=1000", "--out=" + folder, "--json=" + json);

        assertEquals(ExitCodes.DONE, exitCode, output::toString);
        JsonNode figures = new ObjectMapper().readTree(json);
        assertTrue(figures.get("warm_up_commands").asLong() >= 1000);
        for (String level : Set.of("memory", "disk")) {
            assertEquals(1000, figures.at("/" + level + "/latency_ns/count").asLong());
            long rate = figures.get("fast_" + level).get("commands_per_second").asLong();
            String throughput = String.format(Locale.ROOT, "%,d commands a second with %s", rate, level);
            assertTrue(output.toString().contains(throughput), output::toString);
        }
        assertEquals(
                Set.of("memory", "fast-memory", "disk", "fast-disk", "engine"),
                Stream.of(folder.toFile().listFiles(File::isDirectory))
                        .map(File::getName)
                        .collect(Collectors.toSet()));
    }
}
