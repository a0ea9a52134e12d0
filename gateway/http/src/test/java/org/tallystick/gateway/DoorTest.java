package org.tallystick.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.door.Sites;
import org.tallystick.gateway.door.TrustedProxies;
import org.tallystick.node.Durability;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;

/** Who gets in, at two gateways whose clock the test sets. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class DoorTest {
    private static final String MAKE = "/assets/ABC/orders/makeOrder";
    private static final String BID = "{'side':'buy','type':'limit','qty':1,'limit':9}";

    private final AtomicLong nowMs = new AtomicLong(System.currentTimeMillis());
    private final Clock clock = ((InstantSource) () -> Instant.ofEpochMilli(nowMs.get())).withZone(ZoneOffset.UTC);
    private final GatewayFixture fixture = new GatewayFixture();
    private final WebClient one =
            new WebClient(fixture.start(config -> config.clock(clock)).address());
    private final WebClient two = new WebClient(
            fixture.start(config -> config.clock(clock).rateLimit(10)).address());

    @BeforeEach
    void refillBuckets() {
        nowMs.addAndGet(60_000);
    }

    @AfterAll
    void stop() {
        fixture.close();
    }

    private ClientKey register(String participant, KeyRole role) {
        ClientKey key = ClientKey.generate(participant);
        fixture.setUp(market -> market.participant(participant));
        administer(session -> session.registerKey(participant, "test", key.publicKey(), Set.of(role)));
        return key;
    }

    private void administer(ToLongFunction<ExchangeSession> command) {
        try (ExchangeConnection connection = fixture.admin().connect("OPERATOR", new ConnectionListener() {})) {
            ExchangeSession session =
                    connection.openSession(SessionConfig.of("OPERATOR", "keys"), new SessionListener() {});
            assertTrue(connection.awaitEstablished(session) && command.applyAsLong(session) > 0);
            IdleStrategy idle = fixture.admin().idleStrategy();
            Polling.await(() -> session.unacknowledged() == 0, () -> idle.idle(connection.poll()));
        }
    }

    private WebClient.Answer signed(WebClient at, ClientKey key, String path, String body) {
        return at.signing(key, nowMs.get(), "POST", path, body).post(path, body);
    }

    private WebClient withCookie(WebClient.Answer logIn) {
        logIn.ok();
        assertTrue(logIn.header("Set-Cookie").contains("; HttpOnly; SameSite=Strict"));
        return two.with("Cookie", logIn.header("Set-Cookie").split(";")[0]);
    }

    /** The names stand in headers only; all requests go to loopback. */
    @Test
    void shouldShareALogInWithANamedPeerOfItsDomain() {
        String peer = "http://b.venue.test";
        int port = TestPorts.free();
        try (GatewayFixture venue = new GatewayFixture()) {
            venue.start(config -> config.port(port)
                    .url(URI.create("http://a.venue.test"))
                    .peers(List.of(URI.create(peer)))
                    .cookieDomain("venue.test"));
            WebClient alice = new WebClient(URI.create("http://127.0.0.1:" + port)).bearing(venue.token("ALICE"));

            WebClient.Answer logIn = alice.with("Origin", peer).post("/session", "");

            assertEquals(peer, logIn.header("Access-Control-Allow-Origin"));
            assertTrue(logIn.header("Set-Cookie").endsWith("; Domain=venue.test"));
            assertEquals(
                    "403 BAD_ORIGIN Origin",
                    alice.with("Origin", "http://c.venue.test").get("/session").error());
        }
    }

    @Test
    void shouldTakeASignatureOnlyForItsRequestAndTime() {
        ClientKey key = register("SIGNER", KeyRole.TRADE);
        WebClient signer = one.signing(key, nowMs.get() - 5000, "POST", MAKE, BID);
        signer.post(MAKE, BID).ok();
        assertEquals(
                "401 BAD_SIGNATURE Tally-Signature",
                signer.post(MAKE, BID.replace('9', '8')).error());
        assertEquals(
                "401 BAD_SIGNATURE Tally-Signature",
                signer.post(MAKE + "?account=main", BID).error());
        assertEquals(
                "401 BAD_SIGNATURE Tally-Signature",
                signer.with("Tally-Signature", "?").post(MAKE, BID).error());
        for (long offMs : List.of(-5001, 5001)) {
            assertEquals(
                    "401 STALE_TIMESTAMP Tally-Timestamp",
                    one.signing(key, nowMs.get() + offMs, "POST", MAKE, BID)
                            .post(MAKE, BID)
                            .error());
        }
        assertEquals(
                "401 UNKNOWN_KEY Tally-Key",
                signed(one, ClientKey.generate(), MAKE, BID).error());
        assertEquals(
                "403 MISSING_ROLE",
                signed(one, register("VIEWER", KeyRole.VIEW), MAKE, BID).error());
        ClientKey reader = register("READER", KeyRole.READ);
        assertEquals("403 MISSING_ROLE", signed(one, reader, MAKE, BID).error());
        one.signing(reader, nowMs.get(), "GET", "/positions", "")
                .get("/positions")
                .ok();
        assertEquals(
                "OPERATOR",
                signed(one, fixture.exchange().developmentKey(), "/session", "").text("user/participant"));
    }

    @Test
    void shouldGiveAReplayNoEffectAtAnyGateway() {
        ClientKey key = register("REPLAYED", KeyRole.TRADE);
        WebClient page = withCookie(signed(one, key, "/session", ""));
        signed(one, key, "/orders/cancelAll", "").ok();
        signed(one, key, "/orders/cancelAfter", "{'timeout':0}").ok();
        JsonNode order = signed(one, key, MAKE, BID).ok();

        assertEquals(
                order,
                two.signing(key, nowMs.get(), "POST", MAKE, BID)
                        .with("Tally-Key", key.fingerprint())
                        .post(MAKE, BID)
                        .ok());
        assertEquals("0", signed(two, key, "/orders/cancelAll", "").text("cancelled"));
        assertEquals(
                "401 REPLAYED",
                signed(two, key, "/orders/cancelAfter", "{'timeout':0}").error());
        assertEquals("401 REPLAYED", signed(two, key, "/session", "").error());
        assertEquals(1, page.get("/orders/open").ok().size());
    }

    @Test
    void shouldEndCookiesAndSocketsWithTheirKey() throws Exception {
        ClientKey key = register("REVOKED", KeyRole.TRADE);
        WebClient page = withCookie(signed(one, key, "/session", ""));
        CompletableFuture<Integer> closed = new CompletableFuture<>();
        socket(page, new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
                        closed.complete(code);
                        return null;
                    }
                })
                .join();
        page.post(MAKE, BID).ok();
        administer(session -> session.revokeKey(key.publicKey()));
        assertEquals("401 UNAUTHENTICATED", page.post(MAKE, BID).error());
        assertEquals("401 UNKNOWN_KEY Tally-Key", signed(one, key, MAKE, BID).error());
        assertEquals(4001, closed.get(1, TimeUnit.MINUTES));
    }

    private static CompletableFuture<WebSocket> socket(WebClient client, WebSocket.Listener listener) {
        WebSocket.Builder builder = WebClient.HTTP.newWebSocketBuilder();
        client.headers().forEach(builder::header);
        return builder.buildAsync(URI.create("ws://" + client.address().getAuthority() + "/api/v1/ws"), listener);
    }

    @Test
    void shouldEndACookieByLogOutByTimeAndWithItsToken() throws IOException {
        String token = fixture.token("ALICE");
        Path file = fixture.folder().resolve("moved-tokens/" + TokenStore.idOf(token));
        Polling.await(() -> Files.exists(file));
        assertFalse(Files.readString(file).contains(token));
        Supplier<WebClient> logIn = () -> withCookie(one.post("/session", "{'api_key':'" + token + "'}"));
        WebClient page = logIn.get();
        assertEquals("ALICE main", page.get("/session").text("user/participant", "user/accounts/0/name"));
        assertEquals(401, page.post("/session", "").status());
        assertEquals(
                401,
                page.with("Cookie", page.headers().get("Cookie").replaceFirst("\\.", ".9"))
                        .get("/orders/open")
                        .status());
        page.at(one.address()).send("DELETE", "/session", "").join().ok();
        assertEquals(401, page.get("/orders/open").status());

        page = logIn.get();
        nowMs.addAndGet(Duration.ofHours(12).toMillis());
        assertEquals("null", page.get("/session").text("user"));

        page = logIn.get();
        page.get("/orders/open").ok();
        new TokenStore(fixture.folder()).revoke(TokenStore.idOf(token));
        assertEquals(401, page.get("/orders/open").status());
        assertEquals(
                "401 BAD_API_KEY api_key", one.bearing(token).post(MAKE, BID).error());
        assertEquals(
                "401 UNAUTHENTICATED demoUser",
                one.post("/session", "{'demoUser':'ALICE'}").error());
    }

    @Test
    void shouldLimitEachTokenButNoCancel() {
        WebClient bob = two.bearing(fixture.token("BOB"));
        String id = bob.post(MAKE, BID).text("orderID");
        for (int left = 18; left >= 0; left--) {
            assertEquals(Integer.toString(left), bob.post(MAKE, BID).header("RateLimit-Remaining"));
        }
        WebClient.Answer refused = bob.post(MAKE, BID);
        assertEquals("429 RATE_LIMITED 1", refused.error() + " " + refused.header("Retry-After"));
        bob.post("/assets/ABC/orders/cancelOrder/" + id, "").ok();
        assertEquals("19", bob.post("/orders/cancelAll", "").text("cancelled"));
        two.bearing(fixture.token("BOB")).get("/orders/open").ok();
        nowMs.addAndGet(100);
        bob.get("/orders/open").ok();
    }

    @Test
    void shouldLimitFailedLogInsWithoutLockingOthersOut() {
        for (int i = 0; i < 10; i++) {
            assertEquals(401, one.post("/session", "{'api_key':'wrong'}").status());
        }
        assertEquals(
                "429 TOO_MANY_FAILURES",
                one.post("/session", "{'api_key':'wrong'}").error());
        one.bearing(fixture.token("ALICE")).post("/session", "").ok();
    }

    @Test
    void shouldAcceptAKeyAfterManyWrongSignaturesFromItsAddress() {
        ClientKey key = register("NEIGHBOUR", KeyRole.TRADE);
        WebClient owner = one.signing(key, nowMs.get(), "POST", MAKE, BID);
        for (int round = 0; round < 3; round++) {
            Stream.generate(() -> owner.with("Tally-Signature", "?").send("POST", MAKE, BID))
                    .limit(70)
                    .toList()
                    .forEach(answer ->
                            assertTrue(List.of(401, 429).contains(answer.join().status())));
        }
        owner.post(MAKE, BID).ok();
    }

    @Test
    void shouldGiveEachClientOfANamedProxyItsOwnLimits() {
        try (Gateway gateway = fixture.start(config -> config.clock(clock)
                .rateLimit(10)
                .proxies(TrustedProxies.of(List.of("127.0.0.0/8"), "X-Forwarded-For")))) {
            WebClient first = new WebClient(gateway.address()).with("X-Forwarded-For", "192.0.2.1");
            WebClient second = first.with("X-Forwarded-For", "192.0.2.1, 192.0.2.2");
            for (int i = 0; i < 10; i++) {
                assertEquals(401, first.bearing("wrong").get("/session").status());
            }
            assertEquals(
                    429,
                    first.bearing("wrong")
                            .with("Forwarded", "for=192.0.2.3")
                            .get("/session")
                            .status());
            assertEquals(401, second.bearing("wrong").get("/session").status());

            for (int i = 0; i < 20; i++) {
                first.get("/session").ok();
                two.with("X-Forwarded-For", "192.0.2." + i).get("/session").ok();
            }
            assertEquals("429 RATE_LIMITED", first.get("/session").error());
            assertThrows(CompletionException.class, socket(first, new WebSocket.Listener() {})::join);
            socket(second, new WebSocket.Listener() {}).join().abort();
            assertEquals(
                    "429 RATE_LIMITED",
                    two.with("X-Forwarded-For", "192.0.2.99").get("/session").error());
        }
    }

    @Test
    void shouldLetOnlyItsOwnPagesAndThoseOfPeersCall() throws IOException {
        String peer = two.address().toString();
        assertTrue(one.get("/session").ok().get("peers").toString().contains(peer));
        assertEquals(
                peer, one.with("Origin", peer).send("OPTIONS", MAKE, "").join().header("Access-Control-Allow-Origin"));
        one.with("Origin", one.address().toString()).get("/session").ok();
        for (String origin : List.of("null", "http://127.0.0.1:1", "http://other.invalid")) {
            WebClient stranger = one.bearing(fixture.token("ALICE")).with("Origin", origin);
            assertEquals("403 BAD_ORIGIN Origin", stranger.post(MAKE, BID).error());
            assertThrows(CompletionException.class, socket(stranger, new WebSocket.Listener() {})::join);
        }
        assertTrue(raw("GET /", "other.invalid", "\r\n").contains("BAD_HOST"));
        String page = raw("GET /", "localhost", "\r\n");
        assertTrue(
                page.contains("script-src 'self';")
                        && page.contains(" ws://localhost:" + two.address().getPort()),
                page);
    }

    @Test
    void shouldGiveEveryErrorOneForm() throws IOException {
        assertEquals("404 NOT_FOUND", one.get("/nothing").error());
        assertEquals("405 METHOD_NOT_ALLOWED", one.get(MAKE).error());
        assertEquals("401 UNAUTHENTICATED", one.post(MAKE, BID).error());
        assertEquals("400 BAD_VALUE api_key", one.get("/orders/open?api_key=x").error());
        assertEquals("413 BODY_TOO_LARGE", one.post(MAKE, " ".repeat(500_000)).error());
        assertTrue(raw("POST /api/v1/session", "localhost", "Content-Length: 9999999999\r\n\r\n")
                .contains("BODY_TOO_LARGE"));
        assertTrue(raw(
                        "POST /api/v1/session",
                        "localhost",
                        "Transfer-Encoding: chunked\r\n\r\n5000\r\n" + " ".repeat(0x5000) + "\r\n0\r\n\r\n")
                .contains("BODY_TOO_LARGE"));
        for (String line : List.of(
                "GET /%zz", "GET /api/v1/health?a=%", "GET /../x.txt", "GET /" + "x".repeat(9000), "NO HTTP AT ALL")) {
            assertTrue(raw(line, "localhost", "\r\n").contains("{\"code\":\"BAD_REQUEST\""), line);
        }
    }

    private String raw(String line, String host, String rest) throws IOException {
        try (Socket socket = new Socket(one.address().getHost(), one.address().getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write((line + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n" + rest)
                            .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void shouldRefuseAConfigurationThatLeavesLoopbackUnasked(@TempDir Path folder) throws IOException {
        GatewayConfig.Builder config =
                GatewayConfig.of(fixture.admin(), "OPERATOR", fixture.folder()).host("0.0.0.0");
        Supplier<String> refusal = () ->
                assertThrows(IllegalArgumentException.class, config::build).getMessage();
        assertTrue(refusal.get().contains("--tls-keystore"));
        config.allowPlain(true);
        assertTrue(refusal.get().contains("--url"));
        config.url(Sites.origin("https://gw.invalid")).build();
        config.allowPlain(false).tls(ServerCertificate.development(folder)).build();
        config.demoUsers(Map.of("ALICE", TokenStore.ROLES));
        assertTrue(refusal.get().contains("loopback only"));
    }

    @Test
    void shouldSayWhatToDoAboutAPortInUse() {
        String message = assertThrows(
                        IllegalStateException.class,
                        () -> fixture.start(config -> config.port(one.address().getPort())))
                .getMessage();
        assertTrue(message.contains(one.address().getAuthority()) && message.contains("--port"), message);
    }

    @Test
    void shouldAskForAnUpgradeOfOldRules(@TempDir Path folder) {
        try (EmbeddedExchange old =
                        EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY));
                ExchangeConnection connection = old.connect("OPERATOR", new ConnectionListener() {})) {
            connection.sendGenesis(
                    GenesisParameters.of(1, ClockMode.LOG, "OPERATOR").rulesVersion(1));
            GatewayConfig config = GatewayConfig.of(old.withKey(old.developmentKey()), "OPERATOR", folder)
                    .port(TestPorts.free())
                    .build();
            String message = assertThrows(IllegalStateException.class, () -> Gateway.launch(config))
                    .getMessage();
            assertTrue(message.contains("tally cluster upgrade"), message);
        }
    }

    @Test
    @Tag("process")
    void shouldSpeakTls(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("tls.p12");
        assertEquals(
                0,
                new ProcessBuilder(
                                System.getProperty("java.home") + "/bin/keytool",
                                "-genkeypair",
                                "-keyalg",
                                "EC",
                                "-dname",
                                "CN=test",
                                "-ext",
                                "san=ip:127.0.0.1",
                                "-storepass",
                                "secret",
                                "-keystore",
                                file.toString())
                        .start()
                        .waitFor());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(KeyStore.getInstance(file.toFile(), "secret".toCharArray()));
        SSLContext client = SSLContext.getInstance("TLS");
        client.init(null, trust.getTrustManagers(), null);
        ServerCertificate server = new ServerCertificate(file, "secret");
        try (Gateway gateway = fixture.start(config -> config.tls(server))) {
            HttpRequest logIn = HttpRequest.newBuilder(gateway.address().resolve("/api/v1/session"))
                    .header("Authorization", "Bearer " + fixture.token("ALICE"))
                    .POST(HttpRequest.BodyPublishers.noBody())
                    .build();
            HttpHeaders headers = HttpClient.newBuilder()
                    .sslContext(client)
                    .build()
                    .send(logIn, HttpResponse.BodyHandlers.discarding())
                    .headers();
            assertTrue(headers.firstValue("Set-Cookie").orElseThrow().contains("; Secure"));
        }
    }
}
