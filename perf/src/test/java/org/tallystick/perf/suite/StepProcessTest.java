package org.tallystick.perf.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.perf.rig.ThisMachine;

/** A step in a JVM of its own. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
@Tag("process")
final class StepProcessTest {
    @TempDir
    private Path dir;

    /** Tells its arguments, and ends with a code or not at all. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws Exception {
            System.out.println(String.join(" ", arguments) + " " + System.getProperty("said"));
            if (arguments[0].equals("hang")) {
                Thread.currentThread().join();
            }
            System.exit(3);
        }
    }

    private int run(Step step, Duration limit) throws IOException {
        return new StepProcess(Program.class.getName()).run(step, dir.resolve("out"), dir.resolve("log"), limit);
    }

    @Test
    void shouldGiveTheProcessItsArgumentsAndFlagsAndKeepWhatItPrints() throws Exception {
        Step step = new Step("one", 1, "-J-Dsaid=yes go");

        assertEquals(3, run(step, Duration.ofSeconds(50)));
        assertEquals("go --out " + dir.resolve("out") + " yes", lastLine());
    }

    private String lastLine() throws IOException {
        List<String> lines = Files.readAllLines(dir.resolve("log"));
        return lines.get(lines.size() - 1);
    }

    @Test
    void shouldEndWhatTakesTooLong() {
        Step step = new Step("one", 1, "hang");

        IOException ended = assertThrows(IOException.class, () -> run(step, Duration.ofSeconds(1)));

        assertTrue(
                ended.getMessage().startsWith("ended after 1 s, instead of the planned 1 s; see "), ended::getMessage);
        assertTrue(ProcessHandle.current().descendants().noneMatch(StepProcessTest::isOurs));
    }

    private static boolean isOurs(ProcessHandle process) {
        return ThisMachine.argumentsOf(process.pid()).contains(Program.class.getName());
    }
}
