package org.tallystick.gateway.fix.dialog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.TextStyle;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.gateway.fix.RawFixClient;
import org.tallystick.testing.Polling;
import quickfix.DataDictionary;

/**
 * QuickFIX C++ runs the same scripts. It checks every message against the stock dictionary, and must object to none.
 */
@Tag("process")
class QuickFixCppTest extends FirmDialogsTest {
    private static final String SETTINGS = """
            [DEFAULT]
            ConnectionType=initiator
            StartTime=00:00:00
            EndTime=00:00:00
            StartDay=%s
            EndDay=%s
            HeartBtInt=30
            UseDataDictionary=Y
            ValidateFieldsOutOfOrder=Y
            ValidateFieldsHaveValues=Y
            ValidateUserDefinedFields=Y
            SocketNodelay=Y
            SocketConnectHost=127.0.0.1
            [SESSION]
            BeginString=FIX.4.4
            TargetCompID=TALLYSTICK
            SenderCompID=%s
            SocketConnectPort=%d
            DataDictionary=%s
            """;

    private static Path program;
    private static Path dictionary;

    /** A compiler that the user has named must do. Without one, a missing compiler or library skips the tests. */
    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException, InterruptedException {
        String named = System.getenv("TALLYSTICK_CXX");
        String compiler = Objects.requireNonNullElse(named, "g++");
        assumeTrue(
                named != null || findsLibrary(compiler),
                "needs g++ and QuickFIX C++; Debian has it as libquickfix-dev");
        program = folder.resolve("initiator");
        Process build = new ProcessBuilder(
                        compiler,
                        "-std=c++14",
                        "-O0",
                        "-w",
                        "src/test/cpp/initiator.cpp",
                        "-o",
                        program.toString(),
                        "-lquickfix",
                        "-pthread")
                .redirectErrorStream(true)
                .start();
        String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, build.waitFor(), output);
        dictionary = folder.resolve("FIX44.xml");
        try (InputStream stock = DataDictionary.class.getResourceAsStream("/FIX44.xml")) {
            Files.copy(stock, dictionary);
        }
    }

    private static boolean findsLibrary(String compiler) throws InterruptedException {
        try {
            return new ProcessBuilder(
                                    compiler,
                                    "-E",
                                    "-x",
                                    "c++",
                                    "-include",
                                    "quickfix/Values.h",
                                    "/dev/null",
                                    "-o",
                                    "/dev/null")
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    FixPeer connectFirm() throws IOException {
        return new FixPeer(start(firmName, dictionary), symbol);
    }

    /** Shows that the other tests can fail. */
    @Test
    void objectsToATagThatItsDictionaryLacks() throws IOException {
        Path stricter = Files.writeString(
                dictionary.resolveSibling("stricter.xml"),
                Files.readString(dictionary).replaceAll("<field name=\"AvgPx\" required=\"Y\" ?/>", ""));
        try (Initiator strict = start(firmName + ".strict", stricter)) {
            strict.send("D", "11=a|55=" + symbol + "|54=1|38=1|40=2|44=1|60=" + RawFixClient.now());

            String line = strict.output.readLine();

            assertTrue(line.startsWith("complained ") && line.contains("|371=6|"), line);
        }
    }

    private Initiator start(String compId, Path checks) throws IOException {
        // A session of a week, which neither begins nor ends while the test runs.
        String day = LocalDate.now(ZoneOffset.UTC)
                .minusDays(3)
                .getDayOfWeek()
                .getDisplayName(TextStyle.FULL, Locale.ENGLISH);
        Path settings = Files.writeString(
                program.resolveSibling(compId + ".cfg"),
                SETTINGS.formatted(day, day, compId, gateway.address().getPort(), checks));
        Initiator initiator = new Initiator(
                new ProcessBuilder(program.toString(), settings.toString(), checks.toString(), venue.token(firmName))
                        .redirectErrorStream(true)
                        .start());
        assertEquals("logged on", initiator.output.readLine());
        return initiator;
    }

    private static final class Initiator implements FixPeer.Engine {
        private final Process process;
        private final BufferedReader output;
        private final Writer input;

        Initiator(Process process) {
            this.process = process;
            output = process.inputReader(StandardCharsets.ISO_8859_1);
            input = process.outputWriter(StandardCharsets.ISO_8859_1);
            // Killing the process ends a read that would otherwise block forever.
            CompletableFuture.delayedExecutor(Polling.TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .execute(process::destroy);
        }

        @Override
        public void send(String type, String body) throws IOException {
            input.write("35=" + type + "|" + body + "\n");
            input.flush();
        }

        @Override
        public String read() throws IOException {
            String line = output.readLine();
            assertNotNull(line, "the initiator has ended");
            assertTrue(line.startsWith("accepted "), line);
            return line.substring(line.indexOf(' ') + 1);
        }

        @Override
        public void close() {
            process.destroy();
        }
    }
}
