package org.tallystick.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ListedSessionStateDecoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;

/** Gateways that share nothing but the log and the secret of cookies. */
@Timeout(120)
@Tag("slow")
final class OwnFoldersTest {
    private static final String ALICE = "ALICE";
    private static final String OPEN = "/orders/open";
    private static final String MAKE = "/assets/ABC/orders/makeOrder";
    private static final String BID = "{'side':'buy','type':'limit','qty':1,'limit':9,'timeInForce':'IOC'}";

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private GatewayFixture fixture;

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        CloseHelper.closeAll(parts);
    }

    private void open(int rulesVersion) throws IOException {
        fixture = new GatewayFixture(rulesVersion);
        parts.push(fixture);
        Files.writeString(folder.resolve("secret"), "s".repeat(32) + "\n");
    }

    private Gateway start(String name) {
        return start(name, fixture.admin(), GatewayFixture.OPERATOR);
    }

    private Gateway start(String name, ExchangeEndpoint exchange, String principal) {
        Gateway gateway = Gateway.launch(GatewayConfig.of(exchange, principal, folder.resolve(name))
                .port(TestPorts.free())
                .timeout(Duration.ofSeconds(30))
                .cookieSecret(folder.resolve("secret"))
                .log(log::add)
                .build());
        parts.push(gateway);
        return gateway;
    }

    private TokenStore tokens(String name) {
        return new TokenStore(folder.resolve(name));
    }

    private <T> T asOperator(Function<BlockingClient<IllegalStateException>, T> work) {
        ExchangeEndpoint admin = fixture.admin();
        try (BlockingClient<IllegalStateException> client = new BlockingClient<>(
                admin.connect(GatewayFixture.OPERATOR, new ConnectionListener() {}),
                admin.idleStrategy()::idle,
                Polling.TIMEOUT,
                IllegalStateException::new)) {
            client.attach(SessionConfig.of(GatewayFixture.OPERATOR, "test"), new SessionListener() {});
            return work.apply(client);
        }
    }

    private void operate(ToLongFunction<ExchangeSession> command) {
        assertEquals(
                RejectReason.NONE,
                asOperator(client -> client.request(() -> command.applyAsLong(client.session())))
                        .reason());
    }

    private static WebClient at(Gateway gateway) {
        return new WebClient(gateway.address());
    }

    private static WebClient logIn(Gateway gateway, String token) {
        String cookie = at(gateway).bearing(token).post("/session", "").header("Set-Cookie");
        return at(gateway).with("Cookie", cookie.substring(0, cookie.indexOf(';')));
    }

    @Test
    void shouldShareTokensLogInsAndTheirEnds() throws IOException {
        open(Rules.NEWEST.version());
        Gateway one = start("one");
        Gateway two = start("two");
        TokenStore.Made made = TokenStore.make(ALICE, List.of("trade"), "Büro");
        operate(made.grant().entry()::send);
        at(one).bearing(made.token()).post(MAKE, BID).ok();

        WebClient left = logIn(one, made.token()).at(two.address());
        WebClient stays = logIn(one, made.token()).at(two.address());
        left.post(MAKE, BID).ok();
        left.at(one.address()).send("DELETE", "/session", "").join().ok();
        assertEquals(401, left.get(OPEN).status());
        assertEquals(401, left.post(MAKE, BID).status());
        stays.get(OPEN).ok();

        two.close();
        two = start("two");
        assertTrue(log.toString().contains("continuing from its snapshot"), log::toString);
        assertEquals(401, left.at(two.address()).get(OPEN).status());
        stays.at(two.address()).get(OPEN).ok();

        try (SocketClient socket = new SocketClient(stays.at(two.address()))) {
            socket.ask("{'op':'ping'}");
            operate(made.grant().entry().revoked()::send);
            assertEquals(
                    "401 BAD_API_KEY api_key",
                    at(one).bearing(made.token()).get(OPEN).error());
            assertEquals(401, stays.at(two.address()).get(OPEN).status());
            assertEquals(4001, socket.closed.join());
        }
    }

    @Test
    void shouldMoveTheTokensOfOlderRulesAndNeverBringARevokedOneBack() throws IOException {
        open(2);
        String kept = tokens("old").create(ALICE, List.of("trade"), "");
        String early = tokens("old").create(ALICE, List.of("trade"), "");
        String late = tokens("old").create(ALICE, List.of("trade"), "");
        Path copy = Files.createDirectories(folder.resolve("copy/tokens"));
        for (String token : List.of(early, late)) {
            Files.copy(
                    folder.resolve("old/tokens").resolve(TokenStore.idOf(token)), copy.resolve(TokenStore.idOf(token)));
        }
        assertTrue(tokens("old").revoke(TokenStore.idOf(early)));
        at(start("old")).bearing(kept).get(OPEN).ok();
        start("old");
        assertFalse(tokens("old").isMoved(TokenStore.idOf(kept)));

        Polling.await(() -> asOperator(client -> {
            client.send(() -> client.connection().sendRulesUpgrade(Rules.NEWEST.version()));
            return client.read(lists -> lists.tokens(new TokenTable()).handle((done, failure) -> failure == null));
        }));
        Polling.await(() -> asOperator(client -> {
                            TokenTable table = new TokenTable();
                            client.read(lists -> lists.tokens(table));
                            return table.all().size();
                        })
                        == 3
                && tokens("old").isMoved(TokenStore.idOf(late)));
        WebClient empty = at(start("empty"));
        empty.bearing(kept).get(OPEN).ok();
        assertTrue(tokens("old").revoke(TokenStore.idOf(late)));
        empty.bearing(late).await(OPEN, answer -> answer.status() != 200);

        WebClient ofCopy = at(start("copy"));
        assertEquals(401, ofCopy.bearing(early).get(OPEN).status());
        assertEquals(401, ofCopy.bearing(late).get(OPEN).status());
        Polling.await(() -> tokens("copy").list().isEmpty());
        assertFalse(log.toString().contains("token"), log::toString);
    }

    @Test
    void shouldRemoveTheSessionsOfEarlierContainersAndTellOfATokenThatItMayNotMove() throws IOException {
        open(Rules.NEWEST.version());
        operate(session -> session.defineParticipant(9, "GATE", 2, 2));
        String token = tokens("first").create(ALICE, List.of("trade"), "");
        String strong = tokens("first").create(ALICE, List.of("money"), "");
        // Each key has session names of its own, as each container has.
        for (String name : List.of("first", "second")) {
            SigningKey key = SigningKey.generate();
            operate(session -> session.registerKey("GATE", name, key.publicKey(), Set.of(KeyRole.VIEW, KeyRole.TRADE)));
            try (Gateway gateway = start(name, fixture.exchange().withKey(ClientKey.of(key)), "GATE")) {
                at(gateway).bearing(token).post(MAKE, BID).ok();
                Polling.await(() -> tokens("first").isMoved(TokenStore.idOf(token))
                        && log.toString().contains(TokenStore.idOf(strong) + " of ALICE holds only"));
                Polling.await(() -> gatewaySessions().size() == 2);
            }
            Polling.await(() -> gatewaySessions().stream().allMatch(session -> session.inUse() == 0));
        }
    }

    private List<ListedSessionStateDecoder> gatewaySessions() {
        return asOperator(client -> client.list(
                        client.session().listing().begin(ListKind.SESSIONS), ListedSessionStateDecoder::new))
                .stream()
                .filter(session -> session.name().startsWith("http-"))
                .toList();
    }

    @Test
    void shouldBeLiveBeforeItIsReady() throws IOException {
        open(Rules.NEWEST.version());
        GatewayConfig config = GatewayConfig.of(fixture.admin(), GatewayFixture.OPERATOR, folder)
                .port(TestPorts.free())
                .build();
        try (Gateway gateway = Gateway.listen(config)) {
            gateway.notReady("no leader");
            assertEquals(
                    List.of("200 ok\n", "503 no leader\n"), List.of(probe(gateway, "/live"), probe(gateway, "/ready")));
            gateway.start(config);
            Polling.await(() -> "200 ok\n".equals(probe(gateway, "/ready")));
        }
    }

    private static String probe(Gateway gateway, String path) {
        HttpResponse<String> answer = WebClient.HTTP
                .sendAsync(
                        HttpRequest.newBuilder(gateway.address().resolve(path)).build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
        return answer.statusCode() + " " + answer.body();
    }
}
