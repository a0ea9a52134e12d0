package org.tallystick.terminal.venue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.testing.LauncherFlags;
import org.tallystick.testing.TestJvm;
import org.tallystick.venue.ConfFile;
import org.tallystick.venue.Part;
import org.tallystick.venue.PartKind;
import org.tallystick.venue.Priorities;
import org.tallystick.venue.SecretsFile;
import org.tallystick.venue.UnitUser;
import org.tallystick.venue.Venue;

/** The sandbox, the user and the secrets of the systemd units. */
final class VenueUnitsTest {
    private static final Path ROOT = Path.of(System.getProperty("tallystick.root"));

    private Path dir;
    private Path venue;

    /** Stands in for a part. */
    static final class PrintVariables {
        private PrintVariables() {}

        public static void main(String... names) {
            Stream.of(names).map(System::getenv).forEach(System.out::println);
        }
    }

    @BeforeEach
    void writeVenue(@TempDir Path temporary) throws IOException {
        dir = temporary.toRealPath();
        venue = Files.createDirectory(dir.resolve("venue"));
        Files.writeString(venue.resolve("venue.conf"), """
                nodes = 1
                shards = 2
                http = 80
                fix = 9878
                fix.options = --message-log ../messages/fix.log
                binary = on
                backup = ../copy
                export = duckdb:../sql/store.duckdb
                seal = on
                relay = on
                node.stallTimeout = 5m
                """);
    }

    /** CI installs it. */
    static void assumeInstalled(String program) {
        assumeTrue(
                System.getenv("CI") != null
                        || Stream.of(System.getenv("PATH").split(File.pathSeparator))
                                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program))),
                program + " is not installed");
    }

    private Typed install() {
        return Typed.alone("venue units --dir " + venue + " --to " + dir.resolve("units"))
                .says("wrote");
    }

    private String setting(String part, String key) throws IOException {
        return Files.readAllLines(dir.resolve("units/tallystick-" + part + ".service")).stream()
                .filter(line -> line.startsWith(key + "="))
                .map(line -> line.substring(key.length() + 1))
                .collect(Collectors.joining(" "));
    }

    private static String run(ProcessBuilder command, int exitCode) throws IOException, InterruptedException {
        Process process = command.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exitCode, process.waitFor(), said);
        return said;
    }

    @Test
    void shouldLowerOnlyTheUnitsThatNoOrderDependsOn() throws IOException {
        install();

        assertEquals("10 10", setting("export", "CPUWeight") + " " + setting("export", "IOWeight"));
        for (String part : List.of("shard-0-backup", "shard-1-seal")) {
            assertEquals("10", setting(part, "IOWeight"), part);
            assertEquals("", setting(part, "CPUWeight") + setting(part, "Nice"), part);
        }
        assertEquals("200", setting("http-0", "CPUWeight"));
        for (String part : List.of("binary-0", "relay", "shard-0-node-0", "shard-0-feed-0", "shard-0-fix-0")) {
            assertEquals("", setting(part, "CPUWeight") + setting(part, "Nice"), part);
        }
    }

    @Tag("process")
    @ParameterizedTest
    @CsvSource({"EXPORT,true", "SEAL,false", "BACKUP,false"})
    void shouldLowerTheDiskPriorityOfAProcessAndOnlyAnExportsCpuPriority(PartKind kind, boolean yieldsCpu)
            throws Exception {
        Stream.of("setsid", "renice", "ionice", "ps").forEach(VenueUnitsTest::assumeInstalled);
        Process part = new ProcessBuilder("setsid", "sh", "-c", "echo started; read -r end").start();
        try {
            assertEquals("started", part.inputReader().readLine());

            ProcessBuilder ps = new ProcessBuilder("ps", "-o", "nice=", "-p", Long.toString(part.pid()));
            int before = Integer.parseInt(run(ps, 0).strip());

            Priorities.set(kind, part.toHandle());

            Path session = Path.of("/proc/" + part.pid(), "autogroup");
            int nice = Integer.parseInt(run(ps, 0).strip());
            assertTrue(yieldsCpu ? nice >= 10 : nice == before, "nice " + nice);
            assertTrue(Files.notExists(session)
                    || Files.readString(session).strip().endsWith(yieldsCpu ? "nice 10" : "nice 0"));
            assertEquals(
                    "best-effort: prio 7\n", run(new ProcessBuilder("ionice", "-p", Long.toString(part.pid())), 0));
        } finally {
            part.destroy();
        }
    }

    @Tag("process")
    @ParameterizedTest
    @CsvSource({"HTTP,gateway,4g", "HTTP,gateway,1g", "FIX,fix,3g", "BINARY,binary,2g"})
    void shouldSizeTheGenerationsOfAGatewayAsTheLauncherDoes(PartKind kind, String command, String heap)
            throws IOException {
        Part gateway = new Part("gateway", null, kind, 0, 0, null, null, null, List.of(), null);
        Map<String, String> started = LauncherFlags.effective(gateway.jvmFlags(heap));
        Map<String, String> launched = LauncherFlags.of(dir, "-Xmx" + heap, command);
        started.remove("-Xms", "-Xms192m");
        Stream.of(started, launched)
                .forEach(flags ->
                        flags.keySet().removeIf(name -> !name.matches(".*(Xms|New|HeapFree|Tenuring|Use.*GC).*")));

        assertEquals(launched, started);
    }

    @Test
    @Tag("process")
    void shouldBeRatedFourOrBetterAlsoInTheManual() throws Exception {
        assumeInstalled("systemd-analyze");
        install();
        String manual = Files.readString(ROOT.resolve("docs/reference/units.md"));
        String shown = manual.substring(manual.indexOf("[Unit]"), manual.indexOf("[Install]"));
        assertTrue(shown.contains(VenueUnitsCommand.SANDBOX));
        Files.writeString(dir.resolve("units/manual.service"), shown);

        File[] services = dir.resolve("units").toFile().listFiles((folder, name) -> name.endsWith(".service"));
        assertEquals(15, services.length);
        for (File service : services) {
            String said = run(
                    new ProcessBuilder(
                            "systemd-analyze", "security", "--offline=true", "--threshold=40", service.toString()),
                    0);
            assertTrue(said.contains("non-root user") && !said.contains(service + ":"), said);
        }
    }

    @Test
    void shouldAllowEachPartOnlyWhatItNeeds() throws IOException {
        Path disk = Files.createDirectory(dir.resolve("disk"));
        Files.createSymbolicLink(Files.createDirectory(venue.resolve("shard-0")).resolve("node-0"), disk);
        install();

        for (Map.Entry<String, String> writer : Map.of(
                        "shard-1-backup", "copy/shard-1", "export", "sql", "shard-0-fix-0", "messages")
                .entrySet()) {
            String folder = dir.resolve(writer.getValue()) + " ";
            assertTrue(setting(writer.getKey(), "ReadWritePaths").contains(folder), folder);
            assertFalse(setting("http-0", "ReadWritePaths").contains(folder), folder);
        }
        assertTrue(setting("shard-0-node-0", "ReadWritePaths").startsWith(disk + " " + venue + " /dev/shm"));
        assertEquals("CAP_NET_BIND_SERVICE", setting("http-0", "AmbientCapabilities"));
        assertEquals("", setting("binary-0", "CapabilityBoundingSet"));
        assertEquals("360", setting("shard-0-node-0", "WatchdogSec"));
        Typed.alone("venue units --launcher /tmp/bin/tally --dir " + venue).says("PrivateTmp=false", "/dev/shm /tmp\n");
    }

    @Test
    void shouldReplaceRootAndHandOverNoSharedDirectory() throws IOException {
        Path shared = Files.createDirectory(dir.resolve("sql"));
        Venue read = new Venue(venue, ConfFile.read(venue.resolve("venue.conf")));
        UnitUser user = new UnitUser(read, "root");
        String advice = String.join("\n", user.preparations(List.of()));

        assertEquals(List.of("tallystick", "ann"), List.of(user.name, new UnitUser(read, "ann").name));
        Stream.of(
                        "useradd --system",
                        "chown -R tallystick: " + read.backup(0) + " " + read.backup(1) + " " + venue + "\n",
                        "able to write in " + shared)
                .forEach(part -> assertTrue(advice.contains(part), advice));
    }

    @Test
    @Tag("process")
    void shouldGiveAUnitTheSecretsThatUpReadsAndShowThemNowhere() throws Exception {
        Path secrets = Files.writeString(
                venue.resolve(Venue.SECRETS), "\uFEFFA=hunter\\2 # gateway\r\nexport B = ' $x #\"'\nC: hunter2==\n");
        String warnings = install()
                .fails(0, "line 1: nothing is escaped", "line 3 is ignored")
                .err();
        assertFalse((warnings + setting("export", "Environment")).contains("hunter") || warnings.contains("line 2"));
        assertTrue(setting("export", "Environment").contains(SecretsFile.VARIABLE + "=" + secrets));
        assertEquals("", setting("export", "EnvironmentFile"));
        assertEquals(Map.of("A", "hunter\\2", "B", " $x #\""), new SecretsFile(secrets).variables);

        ProcessBuilder part = new ProcessBuilder(launcher().toString(), "A", "-J-Xshare:auto", "B");
        part.environment().keySet().retainAll(List.of("PATH", "JAVA_HOME"));
        part.environment().put(SecretsFile.VARIABLE, secrets.toString());
        assertEquals("hunter\\2\n $x #\"\n", run(part, 0));
        Files.writeString(secrets, "hunter2");
        String refusal = run(part, 1);
        assertTrue(refusal.contains("line 1: expected KEY = VALUE") && !refusal.contains("hunter"), refusal);
    }

    private Path launcher() throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, PrintVariables.class.getName());
        attributes.put(
                Attributes.Name.CLASS_PATH,
                Stream.of(TestJvm.CLASS_PATH.split(File.pathSeparator))
                        .map(entry -> Path.of(entry).toUri().toString())
                        .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(dir.resolve("tally.jar")), manifest).close();
        return Files.copy(
                ROOT.resolve("scripts/tally"),
                Files.createDirectory(dir.resolve("bin")).resolve("tally"));
    }
}
