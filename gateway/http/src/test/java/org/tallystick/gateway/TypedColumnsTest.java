package org.tallystick.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TypedColumnsTest {
    @Test
    void shouldReadNoColumnByString() throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-c", "-p"));
        try (Stream<Path> files = Files.walk(Path.of("target/classes/org"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains("EventRow")) {
                    arguments.add(file.toString());
                }
            }
        }
        StringWriter code = new StringWriter();
        PrintWriter out = new PrintWriter(code);
        ToolProvider.findFirst("javap").orElseThrow().run(out, out, arguments.toArray(String[]::new));
        List<String> calls = code.toString()
                .lines()
                .filter(line -> line.contains("/EventRow."))
                .toList();

        assertTrue(calls.stream().anyMatch(call -> call.contains("ExportColumn")));
        assertEquals(
                List.of(),
                calls.stream()
                        .filter(call -> call.contains("(Ljava/lang/String;)"))
                        .toList());
    }
}
