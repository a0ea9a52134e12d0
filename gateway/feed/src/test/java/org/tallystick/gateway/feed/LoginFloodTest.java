package org.tallystick.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aeron.exceptions.AeronException;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.transport.ClientCredentials;
import org.tallystick.client.transport.FeedAddress;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.feed.ReaderRequestEncoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.gateway.common.Turns;
import org.tallystick.node.Durability;

/** A client logs in to a feed process that another floods, or that is still starting. */
@Tag("slow")
class LoginFloodTest {
    private static final int ROOM = 64;
    private static final int ALICE = 0;
    private static final int BOB = 1;
    private static final String ADDRESS = Venue.freeAddress();

    @TempDir
    private static Path folder;

    private static EmbeddedExchange embedded;
    private static Venue venue;
    private static FeedServer server;

    private final List<Client> opened = new ArrayList<>();

    /** A reader that takes each step of its login when it is told to. */
    private final class Client implements AutoCloseable {
        private final Socket socket = new Socket();
        private final ClientKey key;
        private byte[] content;

        Client(int host, ClientKey key) throws IOException {
            this.key = key;
            opened.add(this);
            socket.bind(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) host}), 0));
            socket.connect(FeedAddress.resolve(ADDRESS));
            socket.setSoTimeout((int) Venue.TIMEOUT.toMillis());
        }

        Client ask() throws IOException {
            assertEquals(
                    ReaderFrame.CHALLENGE, request(ReaderRequestKind.FOLLOW).receive());
            return this;
        }

        Client request(ReaderRequestKind kind) throws IOException {
            ReaderRequestEncoder request = ReaderLink.request(kind);
            return send(
                    ReaderFrame.REQUEST,
                    request.publicKey(key.publicKey().hex()).buffer().byteArray());
        }

        Client sign() throws IOException {
            return send(ReaderFrame.RESPONSE, ClientCredentials.ofReader(key).onChallenge(content));
        }

        Client send(ReaderFrame kind, byte[] bytes) throws IOException {
            socket.getOutputStream().write(ReaderLink.frame(kind, bytes).array());
            return this;
        }

        ReaderFrame next() throws IOException {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            int length = Integer.reverseBytes(in.readInt());
            ReaderFrame kind = ReaderFrame.get(in.readByte());
            content = in.readNBytes(length);
            return kind;
        }

        ReaderFrame receive() throws IOException {
            ReaderFrame kind;
            do {
                kind = next();
            } while (kind == ReaderFrame.WAIT);
            return kind;
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    @BeforeAll
    static void start() {
        embedded = EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY));
        venue = new Venue(embedded.withKey(embedded.developmentKey()), 1);
        launch(line -> {});
        awaitReady();
    }

    private static void launch(Consumer<String> log) {
        FeedConfig.Builder config =
                FeedConfig.of(venue.exchange, folder, ADDRESS).channel("aeron:ipc?term-length=1m");
        server = FeedServer.launch(config.log(log).build(), ROOM);
    }

    private static void awaitReady() {
        server.ready().orTimeout(Venue.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    @AfterEach
    void closeClients() {
        CloseHelper.closeAll(opened);
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(server, venue, embedded);
    }

    private static void assumeSeveralAddresses() {
        assumeTrue(OS.LINUX.isCurrentOs(), "only Linux answers at all loopback addresses");
    }

    @Test
    void shouldKeepAPurgeAndAGatewayWaitingWhileItLoadsItsSavedState() throws IOException {
        server.close();
        CompletableFuture<Void> loaded = new CompletableFuture<>();
        // The feed's thread logs its first line before it connects to the exchange.
        launch(line -> loaded.join());
        List<Client> waiting = new ArrayList<>();
        try {
            waiting.add(new Client(1, embedded.developmentKey()).request(ReaderRequestKind.OLDEST_STATE));
            waiting.add(new Client(1, embedded.developmentKey()).request(ReaderRequestKind.READER_STATE));
            Client program = new Client(1, embedded.developmentKey()).request(ReaderRequestKind.MARKET_STATE);

            assertEquals(ReaderFrame.UNAVAILABLE, program.receive());
            for (Client each : waiting) {
                assertEquals(List.of(ReaderFrame.WAIT, ReaderFrame.WAIT), List.of(each.next(), each.next()));
            }
        } finally {
            loaded.complete(null);
            awaitReady();
        }
        for (Client each : waiting) {
            assertEquals(ReaderFrame.CHALLENGE, each.receive());
            assertEquals(ReaderFrame.STATE, each.sign().receive());
        }
    }

    @Test
    void shouldKeepASilentReaderWhileOtherAddressesFlood() throws IOException {
        assumeSeveralAddresses();
        Client bob = new Client(2, venue.keys.get(BOB));
        Client first = new Client(3, null);
        for (int i = 0; i < 3 * ROOM; i++) {
            new Client(3 + i % 3, null);
        }

        assertThrows(EOFException.class, first::receive);
        assertEquals(ReaderFrame.STATE, bob.ask().sign().receive());
    }

    @Test
    void shouldKeepAReaderWhileItsOwnAddressFloods() throws IOException {
        Client bob = new Client(1, venue.keys.get(BOB)).ask();
        for (int i = 0; i < ROOM; i++) {
            new Client(1, null);
            new Client(1, ClientKey.generate()).ask();
            new Client(1, venue.keys.get(ALICE)).ask();
        }

        assertEquals(ReaderFrame.STATE, bob.sign().receive());
    }

    @Test
    void shouldRefuseWrongSignaturesAndAdmitTheRightOne() throws IOException {
        assumeSeveralAddresses();
        Client bob = new Client(2, venue.keys.get(BOB)).ask();
        byte[] ofOtherChallenge = ClientCredentials.ofReader(bob.key).onChallenge(bob.content);
        List<Client> flood = new ArrayList<>();
        for (int i = 0; i < ROOM / 2; i++) {
            flood.add(new Client(3, bob.key).ask().send(ReaderFrame.RESPONSE, ofOtherChallenge));
        }

        assertEquals(ReaderFrame.STATE, bob.sign().receive());
        for (Client each : flood) {
            assertEquals(ReaderFrame.CHALLENGE, each.receive());
            assertTrue(
                    assertThrows(AeronException.class, each::sign).getMessage().contains("BAD_SIGNATURE"));
        }
    }

    @Test
    void shouldGiveAStateWhileAnotherParticipantHasAllItsConnections() throws IOException {
        for (int i = 0; i < Readers.MOST_OF_PARTICIPANT; i++) {
            assertEquals(
                    ReaderFrame.STATE,
                    new Client(1, venue.keys.get(2)).ask().sign().receive());
        }

        assertEquals(
                ReaderFrame.UNAVAILABLE,
                new Client(1, venue.keys.get(2)).ask().sign().receive());
        assertEquals(
                ReaderFrame.STATE,
                new Client(1, venue.keys.get(BOB)).ask().sign().receive());
    }

    @Test
    void shouldTakeTurnsByAddressAndThenByParticipant() {
        Turns<String> turns = new Turns<>();
        List<String> waiting = List.of("a11", "a12", "a13", "a14", "a21", "b11", "b12");
        waiting.forEach(each -> turns.add(List.of(each.charAt(0), each.charAt(1)), each));
        assertEquals("a11", turns.oldestOfLargestGroup());

        List<String> served = new ArrayList<>();
        while (turns.count() > 0) {
            String next = turns.next();
            served.add(next);
            turns.remove(List.of(next.charAt(0), next.charAt(1)), next);
        }

        assertEquals(List.of("a11", "b11", "a21", "b12", "a12", "a13", "a14"), served);
    }
}
