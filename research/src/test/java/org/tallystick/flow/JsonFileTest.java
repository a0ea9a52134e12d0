package org.tallystick.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JsonFileTest {
    @TempDir
    private Path folder;

    private record Figures(long wallNs, String missing, Map<FlowAction, Long> byAction, List<String> names) {}

    @Test
    void shouldNameFiguresInSnakeCaseAndLeaveOutWhatIsNull() throws IOException {
        Path file = folder.resolve("a/b.json");

        JsonFile.write(file, new Figures(5, null, Map.of(FlowAction.MASS_CANCEL, 2L), List.of("\"x\"")));

        assertEquals("""
                {
                  "wall_ns" : 5,
                  "by_action" : {
                    "MASS_CANCEL" : 2
                  },
                  "names" : [ "\\"x\\"" ]
                }
                """, Files.readString(file));
    }
}
