package org.tallystick.embedded;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.testing.TestJvm;

/** What a program said that ran in a JVM of its own, with this one's class path. */
record JavaProgram(int exitCode, List<String> lines) {
    private static final long TIMEOUT_S = 60;

    /** Runs a program to its end: flags for Java, then a class or a source file, and its arguments. */
    static JavaProgram run(List<String> flags, String... program) throws IOException, InterruptedException {
        Path said = Files.createTempFile("tallystick-program-", ".txt");
        try {
            Process process = TestJvm.bare(flags, TestJvm.CLASS_PATH, program)
                    .redirectErrorStream(true)
                    .redirectOutput(said.toFile())
                    .start();
            try {
                assertTrue(process.waitFor(TIMEOUT_S, TimeUnit.SECONDS), "the program does not end");
            } finally {
                process.destroyForcibly();
            }
            return new JavaProgram(process.exitValue(), Files.readAllLines(said));
        } finally {
            Files.delete(said);
        }
    }
}
