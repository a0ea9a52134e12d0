package org.tallystick.terminal.venue;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.StackFrame;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.ThrowingSupplier;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.driver.SharedMemory;
import org.tallystick.node.local.LocalShards;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestJvm;
import org.tallystick.venue.ConfFile;
import org.tallystick.venue.Part;
import org.tallystick.venue.PartKind;
import org.tallystick.venue.PartProbe;
import org.tallystick.venue.Venue;
import org.tallystick.venue.VenueFile;

/** Real parts send keep-alives to a socket of this test, until a debugger suspends one of their threads. */
@Tag("process")
@Timeout(300)
final class VenueWatchdogTest {
    private static final Duration WATCHDOG = Duration.ofSeconds(3);

    /** Java has no Unix datagram sockets. */
    private static final String RECEIVER = """
            import os, socket, sys
            receiver = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
            receiver.bind(sys.argv[1])
            while True:
                if receiver.recv(99) == b'WATCHDOG=1':
                    os.write(1, b'.')
            """;

    private static final Map<PartKind, String> THREADS = Map.of(PartKind.FEED, "feed", PartKind.FIX, "fix-gateway");

    @TempDir
    private Path dir;

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void stop() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        Typed.alone("venue down --dir " + dir).done();
        SharedMemory.removeOrphans();
    }

    @Test
    void shouldStopKeepAlivesForAHungThreadButNotForAnUnavailableCluster() throws Exception {
        VenueUnitsTest.assumeInstalled("systemd-notify");
        VenueUnitsTest.assumeInstalled("python3");
        int ports = LocalShards.freePorts(dir, VenueFile.PORTS_PER_SHARD);
        Path file = Files.writeString(
                dir.resolve("venue.conf"),
                "nodes = 1\nnode.warmUp = off\nbackup = backup\nmetrics = 127.0.0.2\nports = " + ports + "\nfix = "
                        + (ports + 80));
        Typed.alone("venue up --dir " + dir).done();
        Typed.alone("venue status --json --dir " + dir).says("127.0.0.2:" + (ports + 5));
        Typed.alone("venue down --dir " + dir).done();
        List<Part> parts = new Venue(dir, ConfFile.read(file)).parts;
        for (Part part : parts) {
            start(part);
        }
        for (Part part : parts) {
            Polling.await(part.name(), () -> new PartProbe("127.0.0.2", part.metricsPort()).obstacle() == null);
        }

        Part node = parts.get(0);
        List<Part> others = parts.subList(1, parts.size());
        awaitKeepAlives(node);
        ThreadReference ofNode = hang(node);
        long ofHungNode = keepAlives(node);
        others.forEach(this::awaitKeepAlives);
        for (Part part : others) {
            hang(part);
        }
        List<Long> ofHungParts = others.stream().map(this::keepAlives).toList();
        assertFalse(Polling.within(
                WATCHDOG,
                () -> keepAlives(node) > ofHungNode
                        || !ofHungParts.equals(
                                others.stream().map(this::keepAlives).toList()),
                Polling::pause));
        ofNode.resume();
        assertTrue(Polling.within(Polling.TIMEOUT, () -> keepAlives(node) > ofHungNode, Polling::pause));
    }

    private void start(Part part) throws IOException {
        Path socket = file(part, "socket");
        processes.add(new ProcessBuilder("python3", "-c", RECEIVER, socket.toString())
                .redirectOutput(file(part, "received").toFile())
                .start());
        Polling.await(() -> Files.exists(socket));
        ProcessBuilder command = TestJvm.of(
                List.of(
                        "-Xmx4g",
                        "-XX:TieredStopAtLevel=1",
                        "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0"),
                Tally.class,
                part.arguments().toArray(String[]::new));
        command.environment().remove("WATCHDOG_PID");
        command.environment().put("NOTIFY_SOCKET", socket.toString());
        command.environment().put("WATCHDOG_USEC", Long.toString(WATCHDOG.toMillis() * 1000));
        processes.add(command.redirectErrorStream(true)
                .redirectOutput(file(part, "output").toFile())
                .start());
    }

    /** Suspends a part's working thread, and waits until the part has noticed. */
    private ThreadReference hang(Part part) throws IOException, IllegalConnectorArgumentsException {
        AttachingConnector debugger = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(each -> each.name().endsWith("SocketAttach"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> address = debugger.defaultArguments();
        address.get("hostname").setValue(Part.LOOPBACK);
        address.get("port")
                .setValue(output(part).split("dt_socket at address: ")[1].split("\\s")[0]);
        String name = THREADS.getOrDefault(part.kind(), "main");
        ThreadReference thread = debugger.attach(address).allThreads().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        int before = output(part).length();
        Polling.await(() -> suspendOutsideArchive(thread));
        Polling.until(() -> output(part), text -> text.indexOf("the thread " + name + " hangs", before) >= 0);
        return thread;
    }

    /** A node whose thread stops within the archive takes that for a stalled disk, and rightly keeps sending keep-alives. */
    private static boolean suspendOutsideArchive(ThreadReference thread) {
        thread.suspend();
        ThrowingSupplier<List<StackFrame>> frames = thread::frames;
        boolean isOutside = assertDoesNotThrow(frames).stream()
                .noneMatch(frame -> frame.location().declaringType().name().endsWith(".ArchiveLoan"));
        if (!isOutside) {
            thread.resume();
        }
        return isOutside;
    }

    private void awaitKeepAlives(Part part) {
        long before = keepAlives(part);
        Polling.await("keep-alives of " + part.name(), () -> keepAlives(part) >= before + 2);
    }

    private long keepAlives(Part part) {
        return file(part, "received").toFile().length();
    }

    private String output(Part part) {
        return assertDoesNotThrow(() -> Files.readString(file(part, "output")));
    }

    private Path file(Part part, String kind) {
        return dir.resolve(part.name() + "." + kind);
    }
}
