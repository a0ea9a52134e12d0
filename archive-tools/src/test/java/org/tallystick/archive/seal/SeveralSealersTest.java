package org.tallystick.archive.seal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.archive.seal.SealTest.day;
import static org.tallystick.archive.seal.SealTest.events;
import static org.tallystick.archive.seal.SealTest.restored;
import static org.tallystick.archive.seal.SealTest.sources;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealGenerations;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.client.seal.Leaves.Part;
import org.tallystick.client.seal.SignedCheckpoint;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.types.Side;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;

/** Sealers with one key, and the copy that a gateway keeps of their seal. */
@Timeout(120)
final class SeveralSealersTest {
    private static final String HOST = "127.0.0.1";
    private static final int FIRINGS_IN_A_BLOCK = 10;

    @TempDir
    private Path folder;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<String> logged = new CopyOnWriteArrayList<>();
    private final AtomicInteger logons = new AtomicInteger();
    private Path key;

    @BeforeEach
    void makeKey() {
        key = folder.resolve("seal.key");
        SigningKey.generate().write(key);
    }

    @AfterEach
    void close() {
        Collections.reverse(opened);
        CloseHelper.closeAll(opened);
    }

    @Test
    void shouldSignOneTreeAndExtendEachOthersCheckpointsWithoutEvents() throws IOException {
        Scenario day = day(0, 100);
        ScenarioClient trader = day.client(Scenario.OPERATOR, "trader");
        List<SignedCheckpoint> kept = new ArrayList<>();
        for (int block = 1; block <= 12; block++) {
            for (int i = 0; i < 7 * block; i++) {
                trader.limit(1, 1_000L * block + i, 1, Side.SELL, 100, 10);
            }
            if (block % 5 == 0) {
                // The late sealer stops inside a block, after its last order.
                seal("late", day);
            }
            kept.add(seal("early", day.timer(FIRINGS_IN_A_BLOCK)).checkpoint());
        }

        SealFolder late = seal("late", day);

        assertEquals(kept.get(kept.size() - 1).text(), late.checkpoint().text());
        kept.forEach(old -> late.consistency(old.size(), null).verify(late.key(), old));
    }

    @Test
    void shouldCopyASealAndContinueFromAnotherSealer() throws IOException {
        SignedCheckpoint early = seal("a", day(30, 100)).checkpoint();
        SealServer first = serve("a");
        SealMirror mirror = mirror(first, serve("b"));
        awaitCopy(mirror, "a");
        SignedCheckpoint middle = seal("a", day(200, 100)).checkpoint();
        awaitCopy(mirror, "a");
        for (String file : List.of(SealFolder.HASHES, SealFolder.PATHS, SealFolder.SALT, SealFolder.PUBLIC_KEY)) {
            assertEquals(
                    -1,
                    Files.mismatch(folder.resolve("a/" + file), mirror.folder().resolve(file)),
                    file);
        }
        assertFalse(Files.exists(mirror.folder().resolve(SealFiles.SIGNING_KEY)));

        seal("b", day(100, 100));
        first.close();
        awaitLogged("its checkpoint is older");
        Scenario day = day(500, 100);
        seal("b", day);

        SealFolder copy = awaitCopy(mirror, "b");
        copy.consistency(early.size(), null).verify(copy.key(), early);
        copy.consistency(middle.size(), events(day)).verify(copy.key(), middle);
        for (long seq : new long[] {3, middle.size(), day.lastEvent()}) {
            assertEquals(
                    seq,
                    copy.inclusion(seq, Part.WHOLE, events(day))
                            .verify(copy.key())
                            .seq());
        }
    }

    @Test
    void shouldFollowARestoreAndNeverGoBack() throws IOException {
        String before = seal("behind", day(100, 100)).checkpoint().origin();
        seal("a", day(100, 100));
        try (SealMirror mirror = mirror(serve("a"))) {
            awaitCopy(mirror, "a");
            seal("a", restored(day(90, 100), 1, 3));
            assertEquals(
                    before,
                    new SealGenerations(awaitCopy(mirror, "a"))
                            .earlier()
                            .get(0)
                            .checkpoint()
                            .origin());
        }
        // A sealer with a new directory has no earlier generations.
        seal("rebuilt", restored(day(90, 100), 2, 3));
        try (SealMirror mirror = mirror(serve("rebuilt"))) {
            awaitCopy(mirror, "rebuilt");
        }

        assertRejects("behind", "it has not followed the last restore");
    }

    @Test
    void shouldRejectASealerWithAnotherKeyUntilTheCopyIsDeleted() throws IOException {
        copyOnce(day(30, 100));
        key = null;
        seal("other", day(60, 100));

        SealMirror mirror = assertRejects("other", "it signs another seal");

        Files.delete(mirror.folder());
        awaitCopy(mirror, "other");
    }

    /** Both trees end at one size, in one tile, in neighbouring tiles, or far apart. */
    @ParameterizedTest
    @CsvSource({"30, 30", "30, 40", "30, 100", "100, 400"})
    void shouldRejectASealerWithAnotherTree(int rounds, int otherRounds) throws IOException {
        SignedCheckpoint own = copyOnce(day(rounds, 100));
        seal("other", day(20, 101));
        assertEquals(
                own.origin(), seal("other", day(otherRounds, 101)).checkpoint().origin());

        assertRejects("other", "its tree does not continue");
    }

    @Test
    void shouldServeGatewaysBesideIdleAndSlowConnections() throws IOException {
        seal("a", day(30, 100));
        SealServer server = serve("a");
        SealMirror mirror = mirror(server);
        awaitCopy(mirror, "a");

        DataInputStream oldest = greeted(server, false);
        for (int i = 0; i < SealServer.MAX_CONNECTIONS; i++) {
            greeted(server, i % 2 == 0);
        }

        assertEquals(-1, oldest.read());
        seal("a", day(40, 100));
        awaitCopy(mirror, "a");
        assertEquals(1, logons.get(), "the gateway has kept its connection");
        mirror.close();
        seal("a", day(50, 100));
        awaitCopy(mirror(server), "a");
    }

    /** A connection that has its challenge. A slow one has sent the first byte of its answer. */
    private DataInputStream greeted(SealServer server, boolean isSlow) throws IOException {
        Socket socket = keep(new Socket(HOST, server.port()));
        DataInputStream in = new DataInputStream(socket.getInputStream());
        assertEquals(SealServer.GREETING, in.readUTF());
        assertNotEquals("", in.readUTF());
        if (isSlow) {
            socket.getOutputStream().write(0);
        }
        return in;
    }

    private SignedCheckpoint copyOnce(Scenario day) throws IOException {
        seal("a", day);
        try (SealMirror mirror = mirror(serve("a"))) {
            return awaitCopy(mirror, "a").checkpoint();
        }
    }

    private SealMirror assertRejects(String sealer, String reason) throws IOException {
        Path copy = folder.resolve("gateway/current");
        String before = checkpointIn(copy);
        SealMirror mirror = mirror(serve(sealer));
        Polling.await(() -> !logged.isEmpty() || !before.equals(checkpointIn(copy)));
        assertEquals(before, checkpointIn(copy));
        assertTrue(logged.get(0).contains(reason), logged::toString);
        return mirror;
    }

    private SealFolder seal(String name, Scenario day) throws IOException {
        try (SealWriter writer = SealWriter.open(new SealTerms(folder.resolve(name), key, null, 0))) {
            new Sealer(writer, Duration.ofMinutes(1), JobProgress.NONE).run(sources(List.of(day)), List.of(), false);
        }
        return SealFolder.open(folder.resolve(name));
    }

    private SealServer serve(String name) throws IOException {
        return keep(new SealServer(folder.resolve(name), new InetSocketAddress(HOST, TestPorts.free()), client -> {
            String answer = client.apply("challenge");
            logons.incrementAndGet();
            return "CHALLENGE".equals(answer) ? null : "wrong answer";
        }));
    }

    private SealMirror mirror(SealServer... servers) throws IOException {
        List<InetSocketAddress> addresses = Stream.of(servers)
                .map(server -> InetSocketAddress.createUnresolved(HOST, server.port()))
                .toList();
        return keep(new SealMirror(folder.resolve("gateway"), addresses, challenge -> "CHALLENGE", logged::add));
    }

    private SealFolder awaitCopy(SealMirror mirror, String sealer) {
        String wanted = checkpointIn(folder.resolve(sealer));
        Polling.await(logged::toString, () -> wanted.equals(checkpointIn(mirror.folder())), Polling::pause);
        return SealFolder.open(mirror.folder());
    }

    private void awaitLogged(String part) {
        Polling.until(logged::toString, lines -> lines.contains(part));
    }

    private static String checkpointIn(Path seal) {
        try {
            return Files.readString(seal.resolve(SealFolder.CHECKPOINT));
        } catch (IOException e) {
            return "";
        }
    }

    private <T extends AutoCloseable> T keep(T resource) {
        opened.add(resource);
        return resource;
    }
}
