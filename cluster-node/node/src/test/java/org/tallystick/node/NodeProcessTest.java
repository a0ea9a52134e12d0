package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.local.TestPorts;
import org.tallystick.node.metrics.PrometheusChecker;
import org.tallystick.testing.Page;
import org.tallystick.testing.TestJvm;

/** What the process of a node says, on its error output, in its log file and on its metrics page. */
@Timeout(120)
@Tag("process")
class NodeProcessTest {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final Pattern PORT = Pattern.compile("INFO metrics page on port (\\d+)");

    @TempDir
    Path folder;

    private Process start(String... settings) throws IOException {
        List<String> flags = new ArrayList<>(
                List.of("-Xmx256m", "-Dtallystick.folder=" + folder.resolve("data"), "-Dtallystick.durability=memory"));
        flags.addAll(List.of(settings));
        return TestJvm.of(flags, KeylessNode.class)
                .redirectError(folder.resolve("stderr").toFile())
                .start();
    }

    private String awaitLine(Process process, Path file, String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        IdleStrategy idle = new BackoffIdleStrategy(1, 1, 1_000_000, 20_000_000);
        long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (true) {
            String text = Files.exists(file) ? Files.readString(file, StandardCharsets.UTF_8) : "";
            if (pattern.matcher(text).find()) {
                return text;
            }
            assertTrue(process.isAlive() && System.nanoTime() - deadlineNs < 0, () -> regex + " in:\n" + text);
            idle.idle();
        }
    }

    @Test
    void shouldSayItsElectionsAndItsEnd() throws Exception {
        Process process = start("-Dtallystick.metrics=127.0.0.1:0");
        try {
            Path stderr = folder.resolve("stderr");
            String said = awaitLine(process, stderr, " node 0 INFO leads, term 0\n");
            int metricsPort = metricsPort(said);
            PrometheusChecker.read(Page.get(metricsPort, "/metrics").text());
            assertEquals(200, Page.get(metricsPort, "/health").status());

            process.destroy();
            assertTrue(process.waitFor(60, TimeUnit.SECONDS), "stops when told to");

            assertEquals(ExitCode.STOPPED.number(), process.exitValue());
            List<String> lines = Files.readAllLines(stderr);
            assertTrue(lines.get(lines.size() - 1).endsWith(" node 0 INFO shut down gracefully"), lines.toString());
            List<String> logged = Files.readAllLines(folder.resolve("data").resolve("node.log"));
            assertTrue(lines.containsAll(logged), () -> logged + " in " + lines);
            assertTrue(logged.get(logged.size() - 1).endsWith(" node 0 INFO shut down gracefully"), logged.toString());
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private Process startNamed(Path hosts) throws IOException {
        return start(
                "-Djdk.net.hosts.file=" + hosts,
                "-Dtallystick.members=node-0.test:" + TestPorts.next(),
                "-Dtallystick.openNetwork=true",
                "-Dtallystick.metrics=127.0.0.1:0");
    }

    private static int metricsPort(String said) {
        Matcher port = PORT.matcher(said);
        assertTrue(port.find(), said);
        return Integer.parseInt(port.group(1));
    }

    @Test
    void shouldWaitUntilItsNameHasAnAddressOfThisMachine() throws Exception {
        Path hosts = Files.writeString(folder.resolve("hosts"), "");
        Process process = startNamed(hosts);
        try {
            Path stderr = folder.resolve("stderr");
            String unknown = "waits for its name node-0.test: it does not resolve\n";
            int port = metricsPort(awaitLine(process, stderr, unknown));
            assertEquals(200, Page.get(port, "/live").status());
            assertEquals(200, Page.get(port, "/health").status());
            assertEquals(new Page.Answer(503, unknown), Page.get(port, "/ready"));
            PrometheusChecker.read(Page.get(port, "/metrics").text());

            Files.writeString(hosts, "192.0.2.7 node-0.test\n");
            awaitLine(
                    process, folder.resolve("data").resolve("node.log"), "192.0.2.7, which is not an address of this");
            Files.writeString(hosts, "127.0.0.1 node-0.test\n");

            awaitLine(process, stderr, "INFO leads, term 0\n");
            assertEquals(200, Page.get(port, "/live").status());
            assertFalse(Page.get(port, "/ready").text().contains("waits"));
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void shouldRefuseAPublicMemberAndWaitForALateAddress() throws Exception {
        String members = "-Dtallystick.members=192.0.2.7:" + TestPorts.next();
        String open = "-Dtallystick.openNetwork=true";
        Path stderr = folder.resolve("stderr");
        Process refused = start(members, open);
        try {
            assertTrue(refused.waitFor(60, TimeUnit.SECONDS));
            assertEquals(ExitCode.REFUSED.number(), refused.exitValue());
            assertTrue(Files.readString(stderr).contains("set privateNetwork=true"));
        } finally {
            refused.destroyForcibly().waitFor();
        }

        Process process = start(members, open, "-Dtallystick.privateNetwork=true", "-Dtallystick.metrics=192.0.2.7:0");
        try {
            awaitLine(process, stderr, "waits for its address 192.0.2.7");
            assertTrue(process.isAlive());
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void shouldStopWhenToldWhileItWaits() throws Exception {
        Process process = startNamed(Files.writeString(folder.resolve("hosts"), ""));
        try {
            awaitLine(process, folder.resolve("stderr"), "waits for its name");

            process.destroy();

            assertTrue(process.waitFor(60, TimeUnit.SECONDS), "stops when told to");
            assertEquals(ExitCode.STOPPED.number(), process.exitValue());
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void shouldRefuseAMetricsPageForEverybody() throws Exception {
        Process process = start("-Dtallystick.metrics=0.0.0.0:0", "-Dtallystick.log=none");
        try {
            assertTrue(process.waitFor(60, TimeUnit.SECONDS), "ends");

            assertEquals(ExitCode.REFUSED.number(), process.exitValue());
            List<String> lines = Files.readAllLines(folder.resolve("stderr"));
            String last = lines.get(lines.size() - 1);
            assertTrue(last.contains("ERROR refuses to start: metrics=0.0.0.0:0 is not a loopback address"), last);
            assertTrue(Files.notExists(folder.resolve("data").resolve("node.log")), "no log file");
        } finally {
            process.destroyForcibly().waitFor();
        }
    }
}
