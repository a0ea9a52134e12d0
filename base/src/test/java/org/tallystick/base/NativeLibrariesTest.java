package org.tallystick.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test of a temporary directory, and the message about it. */
final class NativeLibrariesTest {
    @TempDir
    private Path folder;

    @Test
    void shouldAcceptAnOrdinaryDirectoryAndLeaveNothingThere() {
        assertFalse(NativeLibraries.isNoexec(folder));
        assertEquals(0, folder.toFile().list().length);
    }

    @Test
    @Tag("process")
    void shouldRecognizeADirectoryThatIsMountedNoexec() throws IOException, InterruptedException {
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "noexec", "tmpfs", folder.toString()), "mounting needs root");
        try {
            assertTrue(NativeLibraries.isNoexec(folder));
        } finally {
            run("umount", folder.toString());
        }
    }

    @Test
    void shouldNameAnotherCauseAndTheSettingInOneLine() {
        String problem =
                NativeLibraries.problem("DuckDB", new ExceptionInInitializerError(new IOException("no\nspace")));

        assertTrue(problem.matches("DuckDB .*no space.*-Djava.io.tmpdir=DIR"), problem);
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).start().waitFor() == 0;
    }
}
