package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.flow.FlowFormatException;

/** The limit on the length of a line in a JSON log. */
final class JsonLinesTest {
    private static final int MIB = 1 << 20;

    @Test
    void shouldSampleTheBeginningOfALineThatIsTooLongAndThenRefuseIt(@TempDir Path folder) throws IOException {
        Path log = folder.resolve("log.gz");
        byte[] part = gzip("9".repeat(MIB));
        try (OutputStream out = Files.newOutputStream(log)) {
            out.write(gzip("{\"type\": \"snapshot\", \"bids\": "));
            for (int i = 0; i <= JsonLines.MAX_LINE_LENGTH / MIB; i++) {
                out.write(part);
            }
        }

        assertTrue(JsonLines.sample(log).startsWith("{\"type\": \"snapshot\""));
        try (JsonLines lines = new JsonLines(log, Pattern.compile("type"))) {
            String message =
                    assertThrows(FlowFormatException.class, lines::next).getMessage();
            assertTrue(message.contains("longer than " + JsonLines.MAX_LINE_LENGTH + " bytes"), message);
        }
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(StandardCharsets.US_ASCII));
        }
        return bytes.toByteArray();
    }
}
