package org.tallystick.gateway.fix.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.gateway.fix.RawFixClient.field;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.gateway.fix.FixConfig;
import org.tallystick.gateway.fix.FixFixture;
import org.tallystick.gateway.fix.FixGateway;
import org.tallystick.gateway.fix.RawFixClient;
import org.tallystick.testing.Seeded;

/** Bad clients, with and without TLS. Those that wait for a timeout begin first, so all other cases run beside them. */
@Tag("process")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BadInputTest {
    private static final int LAST = Integer.MAX_VALUE;
    private static final ExecutorService CLIENTS = Executors.newCachedThreadPool();

    private static FixFixture venue;
    private static FixGateway plain;
    private static FixGateway secured;
    private static SSLContext tls;
    private static RawFixClient silent;
    private static List<Future<?>> neverReading;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException, InterruptedException, GeneralSecurityException {
        venue = new FixFixture();
        plain = venue.start();
        tls = selfSigned(folder.resolve("tls.p12"));
        ServerCertificate certificate = new ServerCertificate(folder.resolve("tls.p12"), "secret");
        secured = venue.start(config -> new FixConfig(
                config.exchange(),
                config.principal(),
                config.tokenFolder(),
                config.address(),
                certificate,
                false,
                config.maxSessions(),
                null,
                config.log(),
                config.schedules()));
        silent = venue.client("ALICE.silent").connect(secure());
        neverReading = List.of(
                neverRead(venue.client("ALICE.deaf").connect(plain)),
                neverRead(venue.client("ALICE.deaftls").connect(secure())));
        silent.sendBytes("8=FIX.4.4|9=70|35=A|");
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(silent, CLIENTS::shutdownNow, venue);
        assertEquals(
                List.of(),
                venue.warnings.stream()
                        .filter(each -> !each.startsWith("ALICE.deaf"))
                        .toList());
    }

    private static SSLContext selfSigned(Path file) throws IOException, InterruptedException, GeneralSecurityException {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        command.addAll(List.of("-genkeypair -keyalg EC -dname CN=test -storepass secret -keystore".split(" ")));
        command.add(file.toString());
        assertEquals(0, new ProcessBuilder(command).start().waitFor());
        KeyStore store = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, "secret".toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private static Socket secure() throws IOException {
        return tls.getSocketFactory()
                .createSocket(secured.address().getAddress(), secured.address().getPort());
    }

    /** Asks for the same rejects again and again, until the gateway closes the connection. */
    private static Future<?> neverRead(RawFixClient client) throws IOException {
        client.sendLogon();
        client.expect("35=A");
        for (int i = 0; i < 20; i++) {
            client.send("0", "115=%1$s|116=%1$s|144=%1$s|44=1".formatted("x".repeat(64)));
            client.expect("35=3");
        }
        return CLIENTS.submit(() -> {
            try (client) {
                while (true) {
                    client.send("2", "7=2|16=0");
                }
            }
        });
    }

    private static void trade(RawFixClient client, String clOrdId) throws IOException {
        client.order(clOrdId, 1, "1", "10");
        client.expect("35=8|150=0|11=" + clOrdId);
    }

    private static void expectLogout(RawFixClient client, String text) throws IOException {
        client.expect("35=5|58=" + text);
        assertNull(client.read());
    }

    @Test
    @Order(LAST)
    void aConnectionWithoutLogonIsToldAndClosed() throws IOException {
        expectLogout(silent, "no Logon has come in 10 s");
    }

    @Test
    @Order(LAST)
    void aClientThatNeverReadsIsClosedAndFindsTheReasonAtItsNextLogon() throws IOException {
        for (Future<?> client : neverReading) {
            ExecutionException end = assertThrows(ExecutionException.class, () -> client.get(2, TimeUnit.MINUTES));
            assertInstanceOf(IOException.class, end.getCause());
        }

        try (RawFixClient back = venue.client("ALICE.deaf")) {
            back.nextOut = 100_000_000;
            back.logOn(plain, "789=22");
            back.expect("35=B|34=22|43=Y|58=the client did not read its messages fast enough");
        }
        assertTrue(secured.metrics().contains("\ntallystick_fix_slow_clients_total 1\n"));
    }

    @Test
    void aWeakCipherIsRefused() throws IOException {
        try (SSLSocket socket = (SSLSocket) secure()) {
            socket.setEnabledCipherSuites(new String[] {"TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA"});
            assertThrows(IOException.class, socket::startHandshake);
        }
    }

    @Test
    void aKeyStoreNeedsAPrivateKey(@TempDir Path folder) throws IOException, GeneralSecurityException {
        Path file = folder.resolve("empty.p12");
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, "secret".toCharArray());
        }
        assertEquals(
                file + " has no encrypted private key with a certificate",
                assertThrows(IOException.class, () -> new ServerCertificate(file, "secret"))
                        .getMessage());
    }

    @Test
    void bytesThatAreNoLogonAreToldWhy() throws IOException {
        try (RawFixClient client = venue.client("ALICE.web").connect(plain)) {
            client.sendBytes("GET / HTTP/1.1\r\n\r\n");
            expectLogout(client, "the first message is garbled: a message begins with 8=FIX.4.4");

            client.connect(plain).sendLogon("553=" + "x".repeat(3000));
            expectLogout(client, "a Logon has 2048 bytes at most");
        }
    }

    @Test
    void garbledBytesArePassedOverUnlessTheyNeverEnd() throws IOException {
        try (RawFixClient client = venue.client("ALICE.noise").logOn(plain)) {
            client.sendBytes("\u00ff\u0000|8=FIX|8=FIX.4.4|9=x|8=F");
            trade(client, "noise");

            client.sendBytes("z".repeat(2 << 20));
            expectLogout(client, "100 garbled messages in a row; the last: a message begins with 8=FIX.4.4");
        }
    }

    @Test
    void aMessageMayHaveTheSizeBoundAndNoMore() throws IOException {
        try (RawFixClient client = venue.client("ALICE.long").logOn(plain)) {
            int room = 16_384 - client.header("1", 2).length() - "112=|".length();
            client.send("1", "112=" + "x".repeat(room));
            client.expect("35=0");

            client.send("1", "112=" + "x".repeat(room + 1));
            expectLogout(client, "BodyLength(9) may be 16384 at most");
        }
    }

    @Test
    void aResendRequestForMillionsGetsWhatWasSent() throws IOException {
        try (RawFixClient client = venue.client("ALICE.millions").logOn(plain)) {
            trade(client, "millions");

            client.send("2", "7=2|16=2000000000");
            client.expect("35=8|34=2|43=Y");
            client.send("2", "7=5000000|16=0");
            client.expect("35=3|34=3|371=7|58=BeginSeqNo(7) must be 1 to 2, the last number sent");
            client.send("2", "7=2|16=99999999999999999999");
            client.expect("35=3|34=4|371=16|373=6");
            client.send("2", "7=3|16=2");
            client.expect("35=3|34=5|371=16|373=5");
            trade(client, "after");
        }
    }

    @Test
    void aNumberBeyondTheLastEndsTheSession() throws IOException {
        try (RawFixClient client = venue.client("ALICE.last").logOn(plain)) {
            client.nextOut = 3_000_000_000L;
            client.send("0", "");
            expectLogout(client, "sequence numbers end at 2000000000; log on with ResetSeqNumFlag(141)");
        }
    }

    @Test
    void earlyMessagesBeyondTheBoundAreAskedForAgain() throws IOException {
        try (RawFixClient client = venue.client("ALICE.early").logOn(plain)) {
            client.nextOut = 3;
            for (int i = 0; i < 100; i++) {
                client.send("0", "112=" + "x".repeat(10_000));
            }
            client.expect("35=2|7=2");
            client.sendBytes(RawFixClient.frame(client.header("0", 2)));
            client.send("0", "");

            int kept = Integer.parseInt(field(client.expect("35=2"), 7)) - 3;
            assertTrue(kept > 20 && kept < 30, () -> "kept " + kept);
        }
    }

    /** The client checks each response against the stock dictionary. A failure of the gateway would be a warning. */
    @Test
    void messagesWithRandomFieldsGetValidAnswers() throws IOException {
        long seed = Seeded.seed(1);
        Random random = new Random(seed);
        try (RawFixClient client = venue.client("BOB.random").logOn(plain)) {
            for (int i = 0; i < Integer.getInteger("tallystick.messages", 100); i++) {
                String fields = randomMessage(client, random);
                client.sendBytes(RawFixClient.frame(fields));
                client.nextOut += 10;
                String reset = RawFixClient.frame(client.header("4", 0) + "36=" + client.nextOut);
                client.sendBytes(reset + RawFixClient.frame(client.header("1", client.nextOut++) + "112=probe"));
                String answer = client.read();
                while (answer != null && !answer.contains("|112=probe|") && !answer.contains("|35=5|")) {
                    answer = client.read();
                }
                assertNotNull(answer, () -> "seed " + seed + ": closed without a Logout after " + fields);
                if (answer.contains("|35=5|")) {
                    client.nextOut = 1;
                    client.logOn(plain, "141=Y");
                }
            }
        }
    }

    private static String randomMessage(RawFixClient client, Random random) {
        String[] bodies = {
            "0|", "1|112=t", "2|7=1|16=0", "3|45=1", "4|123=Y|36=5", "5|", "A|98=0|108=0|141=Y", "j|372=8|380=0"
        };
        String[] tags = "7 8 9 10 16 34 35 36 43 45 49 52 56 89 90 93 95 96 97 108 122 123 141 627 789 1128".split(" ");
        String[] values = {
            "", "0", "-1", "1", "Y", "x", "1.5", "2147483647", "99999999999", "20260230-25:00:00", "\u00ff"
        };
        String[] body = bodies[random.nextInt(bodies.length)].split("\\|", 2);
        List<String> fields = new ArrayList<>(List.of((client.header(body[0], client.nextOut) + body[1]).split("\\|")));
        for (int changes = 1 + random.nextInt(2); changes > 0; changes--) {
            int at = random.nextInt(fields.size());
            String value = "=" + values[random.nextInt(values.length)];
            switch (random.nextInt(3)) {
                case 0 -> fields.add(at + 1, tags[random.nextInt(tags.length)] + value);
                case 1 -> fields.set(at, fields.get(at).split("=")[0] + value);
                default -> fields.remove(at);
            }
        }
        return String.join("|", fields);
    }

    /** Far more than the 64 KiB at which the socket is no longer read, so reading is resumed many times. */
    @Test
    void aFloodThroughTlsIsAnsweredInOrderWhileOthersTrade()
            throws IOException, InterruptedException, ExecutionException {
        int requests = 300;
        try (RawFixClient flooder = venue.client("ALICE.flood").connect(secure());
                RawFixClient other = venue.client("BOB.tls").connect(secure())) {
            flooder.sendLogon();
            flooder.expect("35=A");
            other.sendLogon();
            other.expect("35=A");
            Future<?> flood = CLIENTS.submit(() -> {
                for (int i = 0; i < requests; i++) {
                    flooder.send("1", "112=" + i);
                    flooder.send("0", "112=" + "x".repeat(8000));
                }
                // These get no response, so only the empty write can resume reading.
                for (int i = 0; i < requests; i++) {
                    flooder.send("0", "112=" + "x".repeat(8000));
                }
                return null;
            });

            trade(other, "beside");
            for (int i = 0; i < requests; i++) {
                flooder.expect("35=0|112=" + i);
            }
            flood.get();
            flooder.logOut();
        }
    }

    @Test
    void aFloodOfConnectionsLosesItsOldestAndOthersLogOn() throws IOException {
        List<RawFixClient> crowd = new ArrayList<>();
        try (RawFixClient before = venue.client("BOB.before").logOn(plain)) {
            for (int i = 0; i < 1100; i++) {
                crowd.add(new RawFixClient("NOBODY", "").connect(plain));
            }
            try (RawFixClient after = venue.client("BOB.after").logOn(plain)) {
                trade(after, "crowd1");
                trade(before, "crowd2");
            }
            String pending =
                    plain.metrics().split("\ntallystick_fix_logons_pending ")[1].split("\n")[0];
            assertTrue(Integer.parseInt(pending) <= 1024, pending);
        } finally {
            CloseHelper.closeAll(crowd);
        }
    }
}
