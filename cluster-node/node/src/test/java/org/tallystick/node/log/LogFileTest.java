package org.tallystick.node.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.core.Appender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log file is bounded. */
class LogFileTest {
    @TempDir
    Path folder;

    private final List<String> warnings = new ArrayList<>();

    private void append(Path path, long maxBytes, String... lines) throws IOException {
        Appender<String> file = LogFile.open(path, maxBytes, 2, warnings::add);
        Stream.of(lines).forEach(file::doAppend);
        file.stop();
    }

    @ParameterizedTest
    @ValueSource(strings = {"log", "a%2Fb (1).gz"})
    void shouldPutFullFilesAsideAndKeepTheNewest(String name) throws IOException {
        append(folder.resolve(name), 6, "line1", "line2", "line3", "line4", "line5");

        assertEquals("line5\n", Files.readString(folder.resolve(name)));
        assertEquals("line4\n", Files.readString(folder.resolve(name + ".1")));
        assertEquals("line3\n", Files.readString(folder.resolve(name + ".2")));
        assertFalse(Files.exists(folder.resolve(name + ".3")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-------", "rw-r-----"})
    void shouldGiveTheNextFileTheSameAccess(String mode) throws IOException {
        Path path = Files.writeString(folder.resolve("log"), "before\n");
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));

        append(path, 6, "after");

        assertEquals("after\n", Files.readString(path));
        assertEquals(mode, PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
    }

    @Test
    void shouldGoOnWithWhatIsThere() throws IOException {
        Path path = Files.writeString(folder.resolve("log"), "before\n");

        append(path, 100, "grüße");

        assertEquals("before\ngrüße\n", Files.readString(path));
    }

    @Test
    void shouldWarnOfAFullDisk() throws IOException {
        append(Path.of("/dev/full"), 100, "lost");

        assertTrue(warnings.get(0).startsWith("the log file /dev/full cannot be written: "), warnings::toString);
    }

    @Test
    void shouldRejectADirectory() {
        assertThrows(IOException.class, () -> append(folder, 100));
    }
}
