package org.tallystick.node.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.testing.TestJvm;

@Timeout(60)
@Tag("process")
class DataFolderTest {
    private static final int REFUSED = 7;

    @TempDir
    Path path;

    /** Takes a folder in another process. */
    static final class Other {
        private Other() {}

        public static void main(String[] arguments) {
            try {
                DataFolder.take(Path.of(arguments[0])).close();
            } catch (IllegalStateException e) {
                System.exit(REFUSED);
            }
        }
    }

    private int takenElsewhere() throws Exception {
        Process process =
                TestJvm.of(List.of(), Other.class, path.toString()).inheritIO().start();
        assertTrue(process.waitFor(30, TimeUnit.SECONDS));
        return process.exitValue();
    }

    /** Where a process closes a file, the system ends all locks that it has on it. */
    @Test
    void shouldStayTakenWhereItsOwnProcessTriesAgain() throws Exception {
        DataFolder folder = DataFolder.take(path);
        assertThrows(IllegalStateException.class, () -> DataFolder.take(path.resolve(".")));

        assertEquals(REFUSED, takenElsewhere());

        folder.close();
        assertEquals(0, takenElsewhere());
        DataFolder.take(path).close();
    }
}
