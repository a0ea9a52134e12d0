package org.tallystick.terminal.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.console.ExitCodes;

/** The reader in Python, which knows only the schemas and docs/reference/protocol.md, reads what {@code log dump} reads. */
@Tag("process")
final class PythonReaderTest {
    private static final Path READER =
            Path.of(System.getProperty("tallystick.root"), "client/python/read_recording.py");

    @TempDir
    private static Path folder;

    private static Path node;

    @BeforeAll
    static void recordOrdersOfAllTypes() {
        Path flow = folder.resolve("day.csv");
        node = folder.resolve("node");
        tally("flow", "generate", "--profile=all-types", "--count=1500", "--out=" + flow);
        tally(
                "flow",
                "run",
                flow,
                "--mode=embedded",
                "--durability=memory",
                "--dir",
                node,
                "--out",
                folder.resolve("run"));
    }

    @Test
    void shouldReadEveryEvent() throws Exception {
        assertSameRows(dump("events"), rows(python(0, "events", node)), "event");
    }

    @Test
    void shouldReadEveryCommand() throws Exception {
        List<JsonNode> dumped = dump("commands");
        dumped.removeIf(row -> !row.path("entry").asText().equals("MESSAGE"));

        assertSameRows(dumped, rows(python(0, "commands", node)), "command");
    }

    @Test
    void shouldSelectASessionAndHideItsToken() throws Exception {
        long clientSeq = 0;
        for (JsonNode row : rows(python(0, "commands", node, "--session=flow"))) {
            if (row.has("header")) {
                assertEquals("***", row.at("/header/token").asText());
                clientSeq = Math.max(clientSeq, row.at("/header/clientSeq").asLong());
            }
        }
        assertTrue(clientSeq > 1_000, "commands of the session: " + clientSeq);
        assertTrue(python(1, "events", node, "--session=desk").contains("no session desk; it has: flow"));
    }

    @Test
    void shouldNoticeAChangedEvent() throws Exception {
        Path copy = Files.createDirectories(folder.resolve("changed/archive"));
        try (DirectoryStream<Path> segments = Files.newDirectoryStream(node.resolve("archive"), "*-0.rec")) {
            for (Path segment : segments) {
                try (InputStream in = Files.newInputStream(segment)) {
                    String bytes = new String(in.readNBytes(1 << 16), StandardCharsets.ISO_8859_1);
                    Files.writeString(
                            copy.resolve(segment.getFileName()),
                            bytes.replace("flow", "flaw"),
                            StandardCharsets.ISO_8859_1);
                }
            }
        }

        assertTrue(python(1, "events", copy.getParent()).contains("the running hash is wrong"));
    }

    private static void assertSameRows(List<JsonNode> dumped, List<JsonNode> read, String nameKey) {
        assertEquals(dumped.size(), read.size());
        int compared = 0;
        for (int i = 0; i < read.size(); i++) {
            assertEquals(dumped.get(i).get(nameKey), read.get(i).get("message"));
            compared += compare(dumped.get(i), read.get(i));
        }
        assertTrue(compared > 10_000, "values compared: " + compared);
    }

    /** Compares the values that both have, and counts them. A dump flattens some composites. */
    private static int compare(JsonNode dumped, JsonNode read) {
        int compared = 0;
        for (Map.Entry<String, JsonNode> field : read.properties()) {
            JsonNode value = field.getValue();
            JsonNode expected = dumped.get(field.getKey() + (dumped.has(field.getKey() + "Ns") ? "Ns" : ""));
            if (value.isObject()) {
                compared += compare(expected == null ? dumped : expected, value);
            } else if (expected != null) {
                String actual = value.isArray() ? value.toString() : value.asText("");
                assertEquals(asOnTheWire(expected, value.isNumber()), actual, () -> field.getKey() + " of " + dumped);
                compared++;
            }
        }
        return compared;
    }

    private static String asOnTheWire(JsonNode dumped, boolean isNumber) {
        String text = dumped.isArray() ? dumped.toString() : dumped.asText("");
        if (!isNumber || !dumped.isTextual()) {
            return text;
        }
        return text.matches("\\p{XDigit}{16}")
                ? Long.toString(Long.parseUnsignedLong(text, 16))
                : new BigDecimal(text).unscaledValue().toString();
    }

    private static List<JsonNode> rows(String lines) throws IOException {
        return new ObjectMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(lines)
                .readAll();
    }

    private static List<JsonNode> dump(String what) throws IOException {
        Path file = folder.resolve(what + ".jsonl");
        tally("log", "dump", what, "--format=jsonl", "--dir", node, "--out", file);
        return rows(Files.readString(file));
    }

    private static void tally(Object... arguments) {
        String[] words = Stream.of(arguments).map(Object::toString).toArray(String[]::new);
        assertEquals(
                ExitCodes.DONE,
                Tally.commandLine().setOut(new PrintWriter(new StringWriter())).execute(words));
    }

    private static String python(int exitCode, Object... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("python3", READER.toString()));
        Stream.of(arguments).map(Object::toString).forEach(command::add);
        Process process;
        try {
            process = new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            return Assumptions.abort("python3 is not installed");
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exitCode, process.waitFor(), () -> output.substring(Math.max(0, output.length() - 1_000)));
        return output;
    }
}
