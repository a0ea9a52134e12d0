package org.tallystick.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Seeded;
import org.tallystick.testing.TestJvm;

/** Runs the tests of {@code client/python} against the classes of this build. */
@Tag("process")
final class PythonClientTest {
    private static final Path ROOT = Path.of(System.getProperty("tallystick.root"));
    private static final String PORTS = System.getProperty("tallystick.ports", "20000-29999");
    private static final String LIBRARIES = "httpx websocket pandas matplotlib pytest setuptools ensurepip";
    private static final String HAS_LIBRARIES = "import sys, importlib.util as u;"
            + " sys.exit(sys.version_info < (3, 10) or not all(map(u.find_spec, sys.argv[1].split())))";

    @TempDir
    private Path folder;

    @Test
    void shouldPassTheTestsOfThePackageAndItsGuide() throws Exception {
        pytest("not campaign");
    }

    @Test
    @Tag("campaign")
    void shouldPassTheBacktestsOfMoreAndLongerDays() throws Exception {
        pytest("campaign");
    }

    private void pytest(String selection) throws IOException, InterruptedException {
        Path log = folder.resolve("pytest.log");
        ProcessBuilder builder = new ProcessBuilder(
                        python(), "-B", "-m", "pytest", "-qrP", "--durations=10", "-pno:cacheprovider", "-m", selection)
                .directory(ROOT.resolve("client/python").toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.command().add("--basetemp=" + folder.resolve("tests"));
        builder.environment().put("TALLY", launcher().toString());
        builder.environment().put("TALLYSTICK_PORTS", TestPorts.RANGE);
        builder.environment().put("TALLYSTICK_SEED", Long.toString(Seeded.seed(1)));
        Process pytest = builder.start();
        try {
            assertTrue(pytest.waitFor(25, TimeUnit.MINUTES), "pytest has not ended");
            assertEquals(0, pytest.exitValue(), Files.readString(log));
            Files.copy(log, System.out);
        } finally {
            pytest.descendants().forEach(ProcessHandle::destroy);
            pytest.destroy();
        }
    }

    /** An interpreter that the user has named must do. Another one may lack the libraries, which skips the test. */
    private static String python() throws InterruptedException {
        String named = System.getenv("TALLYSTICK_PYTHON");
        if (named != null) {
            return named;
        }
        Path installed = ROOT.resolve("target/python/bin/python");
        String python = Files.isExecutable(installed) ? installed.toString() : "python3";
        assumeTrue(
                hasLibraries(python), "needs Python 3.10 with " + LIBRARIES + "; scripts/python-env.sh installs them");
        return python;
    }

    private static boolean hasLibraries(String python) throws InterruptedException {
        try {
            return new ProcessBuilder(python, "-c", HAS_LIBRARIES, LIBRARIES)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Stands for {@code scripts/tally}, which would start a build. */
    private Path launcher() throws IOException {
        String java =
                TestJvm.of(List.of("-XX:+UseSerialGC", "-Dtallystick.ports=" + PORTS), Tally.class).command().stream()
                        .map(word -> "'" + word.replace("'", "'\\''") + "'")
                        .collect(Collectors.joining(" "));
        Path file = Files.writeString(folder.resolve("tally"), "#!/bin/sh\nexec " + java + " \"$@\"\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
