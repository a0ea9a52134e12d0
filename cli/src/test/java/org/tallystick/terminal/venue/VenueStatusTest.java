package org.tallystick.terminal.venue;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.local.LocalShards;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.testing.BinaryClient;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestCertificate;
import org.tallystick.testing.WebClient;
import org.tallystick.venue.PartStatus;
import org.tallystick.venue.TallyCommands;
import org.tallystick.venue.Venue;
import org.tallystick.venue.VenueFile;

/** What status and probes say of running parts that cannot serve, and that those recover without a restart. */
@Tag("process")
@Timeout(400)
final class VenueStatusTest {
    private static final List<String> GATEWAYS = List.of("http-0", "fix-0", "binary-0");
    private static final List<String> WRITERS = List.of("http-0", "feed-0", "backup", "seal", "export");
    private static final String TRADES = "/assets/ABC/data/trades";

    @TempDir
    private Path dir;

    private int ports;
    private Path disk;

    @BeforeEach
    void findPorts() {
        ports = LocalShards.freePorts(dir, 2 * VenueFile.PORTS_PER_SHARD);
    }

    @AfterEach
    void stop() throws IOException {
        try {
            tally("venue down").done();
        } finally {
            assertTrue(disk == null || run("umount", "-l", disk.toString()));
        }
    }

    @Test
    void shouldShowAnExpiredCertificateItsRenewalAndALostLeader() throws Exception {
        Path store = TestCertificate.valid(dir, -9, -1).write(dir.resolve("tls.p12"));
        Files.setPosixFilePermissions(
                Files.writeString(dir.resolve(Venue.SECRETS), "TALLY_TLS_PASSWORD=" + TestCertificate.PASSWORD),
                PosixFilePermissions.fromString("rw-------"));
        String tls = ".options = --tls-keystore " + store;
        write(
                "feeds = 0",
                "heap = 7g",
                "http = " + address(0),
                "fix = " + address(1),
                "binary = " + address(2),
                "http" + tls,
                "fix" + tls,
                "binary" + tls);
        CompletableFuture<Typed> up = CompletableFuture.supplyAsync(() -> tally("venue up"));
        Polling.await(() -> up.isDone() || Files.exists(dir.resolve("logs")));
        assertFalse(up.isDone(), () -> up.join().toString());
        List<String> pids = await(GATEWAYS, PartStatus.NOT_READY, "certificate expired");
        assertLiveButNotReady(GATEWAYS);
        tally("venue status").fails(1);

        TestCertificate renewed = TestCertificate.valid(dir, -1, 10);
        renewed.write(store);
        up.join().done();
        await(GATEWAYS, PartStatus.UP, "within 14 days");
        Files.writeString(store, "half");
        assertEquals(pids, await(GATEWAYS, PartStatus.UP, "the old certificate stays"));
        for (JsonNode part : status(GATEWAYS)) {
            assertEquals(
                    renewed.leaf().getNotAfter().toInstant().toString(),
                    part.path("certificateExpiry").asText());
            URI address = URI.create("tls://" + part.path("address").asText());
            try (SSLSocket socket = (SSLSocket) BinaryClient.trusting(renewed.leaf())
                    .getSocketFactory()
                    .createSocket(address.getHost(), address.getPort())) {
                socket.startHandshake();
                assertEquals(renewed.leaf(), socket.getSession().getPeerCertificates()[0]);
            }
        }

        assertFalse(status(GATEWAYS).toString().contains("heap"));
        Typed.alone("capacity set open-orders 2000000 --cluster " + dir).done();
        await(List.of("http-0"), PartStatus.UP, "heap of 4g is too small for the capacity limits: set http.heap = 8g");

        tally("venue down node").done();
        await(GATEWAYS, PartStatus.NOT_READY, "no leader");
        assertLiveButNotReady(GATEWAYS);
    }

    @Test
    void shouldKeepAllDataOnAFullDiskAndContinueWithSpace() throws Exception {
        Path small = Files.createDirectory(dir.resolve("disk"));
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=64m", "tmpfs", small.toString()),
                "no file system may be mounted here: that needs root");
        disk = small;
        for (String name : List.of("gateway", "feed", "seal")) {
            Files.createSymbolicLink(dir.resolve(name), Files.createDirectory(disk.resolve(name)));
        }
        write(
                "http = " + address(0),
                "feeds = 1",
                "seal = on",
                "backup = disk/backup",
                "backup.options = --interval 1s",
                "export = duckdb:disk/export.duckdb",
                "instruments = ABC");
        tally("venue up").done();
        tally("venue customer ALICE").done();
        tally("venue customer BOB").done();
        tally("order sell 1000 ABC at 10.00 gtc --as BOB").done();
        WebClient web = new WebClient(URI.create("http://" + address(0)));
        trade();
        web.await(TRADES, answer -> answer.json().path("trades").size() == 1);

        Path filling = Files.write(
                disk.resolve("filling"), new byte[(int) disk.toFile().getUsableSpace() - (4 << 20)]);
        List<String> pids = await(WRITERS, PartStatus.UP, "free space on its disk is low");
        AtomicInteger trades = new AtomicInteger(1);
        // The last page of each file still takes a few writes.
        Polling.await(
                () -> web.get(TRADES).json().toString().contains("No space left")
                        && hasFailedWrite("seal")
                        && hasFailedWrite("export"),
                () -> {
                    assertThrows(
                            IOException.class,
                            () -> Files.write(filling, new byte[8 << 20], StandardOpenOption.APPEND));
                    trade();
                    trades.incrementAndGet();
                });
        await(WRITERS, PartStatus.NOT_READY, "disk is full");
        assertLiveButNotReady(WRITERS);
        assertEquals(503, get(address(0), "/ready"));
        status(WRITERS).forEach(part -> assertEquals(0, part.path("freeBytes").asLong(-1) >> 20, part::toString));

        Files.delete(filling);
        assertEquals(pids, await(WRITERS, PartStatus.UP, ""));
        assertEquals(
                trades.get(),
                web.get(TRADES + "?limit=1000").ok().path("trades").size());
        assertFalse(Files.readString(dir.resolve("logs/http-0.log")).contains("is rebuilt"));
    }

    private void trade() {
        tally("order buy 1 ABC at 10.00 --as ALICE").done();
    }

    private boolean hasFailedWrite(String part) {
        return assertDoesNotThrow(() -> Files.readString(dir.resolve("logs/" + part + ".log")))
                .contains("keeps its data");
    }

    private static boolean run(String... command) throws IOException {
        return new ProcessBuilder(command).start().onExit().join().exitValue() == 0;
    }

    private Typed tally(String command) {
        return Typed.alone(command + " --dir " + dir);
    }

    private String address(int index) {
        return "127.0.0.1:" + (ports + VenueFile.PORTS_PER_SHARD + index);
    }

    private void write(String... lines) throws IOException {
        Files.writeString(
                dir.resolve("venue.conf"), String.join("\n", lines) + "\nnodes = 1\nnode.warmUp = 0\nports = " + ports);
    }

    private List<JsonNode> status(List<String> names) {
        JsonNode all = tally("venue status --json").json().path("parts");
        return names.stream()
                .map(name -> TallyCommands.where(all, "name", name).get(0))
                .toList();
    }

    /** Returns their process ids. */
    private List<String> await(List<String> names, String state, String note) {
        Polling.await(
                () -> state + ", " + note + " in " + status(names),
                () -> status(names).stream()
                        .allMatch(part -> state.equals(part.path("state").asText())
                                && part.path("note").asText().contains(note)),
                () -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300)));
        return status(names).stream().map(part -> part.path("pid").asText()).toList();
    }

    private void assertLiveButNotReady(List<String> names) {
        for (JsonNode part : status(names)) {
            String address = part.path("metrics").asText();
            Polling.await(part + " not ready", () -> get(address, "/ready") == 503);
            assertEquals(200, get(address, "/live"), part::toString);
        }
    }

    private static int get(String address, String path) {
        return WebClient.HTTP
                .sendAsync(
                        HttpRequest.newBuilder(URI.create("http://" + address + path))
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .join()
                .statusCode();
    }
}
