package org.tallystick.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program of docs/operating/install.md, as a reader copies it: the source, the flags for Java, and what it prints. */
@Tag("process")
class FirstOrderTest {
    private static final String FENCE = "```";

    @TempDir
    private Path folder;

    @Test
    void shouldTradeFromTheProgramOfTheManual() throws Exception {
        List<String> blocks = blocksFrom("## In your own program");
        Path source = folder.resolve("FirstOrder.java");
        Files.writeString(source, blocks.get(0));

        JavaProgram program = JavaProgram.run(flags(blocks.get(1)), source.toString());

        assertEquals(blocks.get(2).lines().toList(), program.lines());
        assertEquals(0, program.exitCode());
    }

    /** The flags of a command, up to the class path, which here is that of the tests. */
    private static List<String> flags(String command) {
        List<String> words = Arrays.asList(command.split("[\\s\\\\]+"));
        return words.subList(1, words.indexOf("-cp"));
    }

    private static List<String> blocksFrom(String heading) throws IOException {
        String page = Files.readString(Path.of(System.getProperty("tallystick.root"), "docs/operating/install.md"));
        String[] parts = page.substring(page.indexOf(heading)).split("(?m)^" + FENCE);
        List<String> blocks = new ArrayList<>();
        for (int i = 1; i < parts.length; i += 2) {
            blocks.add(parts[i].substring(parts[i].indexOf('\n') + 1));
        }
        return blocks;
    }
}
