package org.tallystick.gateway.fix.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MessageLogTest {
    @Test
    void keepsTheNewestLinesInEightFiles(@TempDir Path folder) throws IOException {
        List<String> warnings = new ArrayList<>();
        // Each line fills a file, and the second log continues where the first has ended.
        for (int first = 0; first < 20; first += 10) {
            try (MessageLog log = new MessageLog(folder.resolve("log"), 8 * 16, warnings::add)) {
                for (int line = first; line < first + 10; line++) {
                    log.add("ALICE", MessageLog.EVENT, "line " + line);
                    log.flush();
                }
            }
        }

        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(8, files.count());
        }
        for (int age = 0; age < 8; age++) {
            Path file = folder.resolve(age == 0 ? "log" : "log." + age);
            assertEquals(
                    "ALICE * line " + (19 - age) + "\n", Files.readString(file).split(" ", 2)[1]);
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        }
        assertEquals(List.of(), warnings);
    }
}
