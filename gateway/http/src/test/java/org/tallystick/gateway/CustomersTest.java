package org.tallystick.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;

/** Customers who sign up, change and leave, at a public gateway whose key only views and trades. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class CustomersTest {
    private static final String PARTICIPANT = "/admin/participant";
    private static final String ACCOUNT = "/admin/account";
    private static final String TOKEN = "/admin/token";
    private static final String CLOSE = "/admin/closeParticipant";
    private static final String ROLES = "/admin/roles";

    private final GatewayFixture fixture = new GatewayFixture();
    private final Gateway internal = fixture.start();
    private final WebClient operator = fixture.user("OPERATOR", internal);
    private WebClient signup;

    @BeforeAll
    void start() {
        operator.post(PARTICIPANT, "{'participant':'GW','roles':['gateway','allTraders']}")
                .ok();
        operator.post(PARTICIPANT, "{'participant':'SHOP','roles':'signup'}").ok();
        operator.post("/admin/represent", "{'participant':'GW','represented':'SHOP'}")
                .ok();
        operator.post("/admin/currency", "{'symbol':'USD','decimals':2}").ok();
        signup = new WebClient(fixture.startAs("GW").address())
                .bearing(operator.post(TOKEN, of("SHOP")).text("token"));
    }

    @AfterAll
    void stop() {
        fixture.close();
    }

    private static String of(String participant, String... more) {
        return Stream.concat(Stream.of("'participant':'" + participant + "'"), Stream.of(more))
                .collect(Collectors.joining(",", "{", "}"));
    }

    private WebClient join(String name) {
        signup.post(PARTICIPANT, of(name)).ok();
        signup.post(ACCOUNT, of(name, "'account':'main'")).ok();
        return signup.bearing(signup.post(TOKEN, of(name)).text("token"));
    }

    private static WebClient.Answer bid(WebClient user) {
        return ShardFixture.order(user, "ABC", "buy", "1");
    }

    @Test
    void shouldServeANewCustomerUntilItsTokenIsRevoked() {
        WebClient carol = join("CAROL");
        bid(carol).ok();
        bid(carol.at(internal.address())).ok();
        WebClient.Answer listed = signup.get("/admin/tokens?participant=CAROL");
        assertFalse(listed.ok().toString().contains("tally_"));
        signup.post("/admin/revokeToken", "{'tokenID':'" + listed.text("tokens/0/tokenID") + "'}")
                .ok();
        assertEquals(401, bid(carol.at(internal.address())).status());
    }

    /** The gateway's key may not register the role risk, so these tokens are only files. */
    @Test
    void shouldNotGiveANamesakeTheTokenFilesOfAClosedCustomer() {
        operator.post(PARTICIPANT, "{'participant':'LATE','roles':['gateway','allTraders']}")
                .ok();
        join("LEAVES");
        join("STAYS");
        TokenStore files = new TokenStore(fixture.folder().resolveSibling("LATE"));
        String ended = files.create("LEAVES", List.of("trade", "risk"), "");
        String lasting = files.create("STAYS", List.of("trade", "risk"), "");
        operator.post(CLOSE, of("LEAVES")).ok();
        join("LEAVES");

        WebClient late = new WebClient(fixture.startAs("LATE").address());
        assertEquals(401, bid(late.bearing(ended)).status());
        bid(late.bearing(lasting)).ok();
        Polling.await(() -> files.list().size() == 1);
    }

    @Test
    void shouldApplyARepeatedRequestOnceAndShowTheSecretOnce() {
        WebClient other = signup.at(internal.address());
        String named = of("DAVE", "'requestID':'p'");
        String account = of("DAVE", "'account':'a'", "'requestID':'a'");
        String token = of("DAVE", "'requestID':'t'");
        assertEquals(
                signup.post(PARTICIPANT, named).ok(),
                other.post(PARTICIPANT, named).ok());
        assertEquals(
                signup.post(ACCOUNT, account).ok(), other.post(ACCOUNT, account).ok());
        assertEquals(
                signup.post(TOKEN, token).text("tokenID") + "  true",
                other.post(TOKEN, token).text("tokenID", "token", "repeated"));
        assertEquals(
                1,
                signup.get("/admin/tokens?participant=DAVE").ok().get("tokens").size());
        assertEquals(
                "409 DUPLICATE_ID participant",
                signup.post(PARTICIPANT, of("DAVE")).error());

        operator.post(CLOSE, of("DAVE")).ok();
        join("DAVE");
        assertEquals("409 ID_RETIRED", signup.post(PARTICIPANT, named).error());
        assertEquals(
                "409 REQUEST_KEY_REUSED requestID", signup.post(TOKEN, token).error());
    }

    @Test
    void shouldGiveEachNameToOneOfManyConcurrentRequests() {
        List<CompletableFuture<WebClient.Answer>> sent = IntStream.range(0, 60)
                .mapToObj(i -> (i % 2 == 0 ? signup : signup.at(internal.address()))
                        .send("POST", PARTICIPANT, of("RUSH" + i / 3, "'requestID':'rush" + i + "'")))
                .toList();
        assertEquals(
                Map.of(200, 20L, 409, 40L),
                sent.stream()
                        .collect(Collectors.groupingBy(answer -> answer.join().status(), Collectors.counting())));
    }

    /** The internal gateway's key may do everything, so only its own checks stand in the way. */
    @Test
    void shouldGiveNobodyARoleThatItLacks() {
        WebClient shop = signup.at(internal.address());
        String own = operator.get("/admin/tokens?participant=OPERATOR").text("tokens/0/tokenID");
        assertEquals(
                "403 NOT_AUTHORIZED roles",
                shop.post(PARTICIPANT, of("EVE", "'roles':'trader,operator'")).error());
        assertEquals(
                "403 MISSING_ROLE roles",
                shop.post(TOKEN, of("BOB", "'roles':'money'")).error());
        assertEquals(
                404,
                shop.post("/admin/revokeToken", "{'tokenID':'" + own + "'}").status());
        for (String other : List.of("OPERATOR", "GW", "SHOP")) {
            assertEquals(404, shop.post(TOKEN, of(other)).status());
            assertEquals(404, shop.post(ACCOUNT, of(other, "'account':'x'")).status());
            assertEquals(404, shop.get("/admin/tokens?participant=" + other).status());
            assertFalse(shop.get("/admin/participants")
                    .ok()
                    .findValuesAsText("participant")
                    .contains(other));
        }
        assertEquals(403, shop.post(ROLES, of("SHOP", "'roles':'operator'")).status());
        assertEquals(403, shop.post(CLOSE, of("BOB")).status());
        assertEquals(403, shop.get("/balances?participant=BOB").status());
        assertEquals(403, withRoles("SHOP", "view").post(PARTICIPANT, of("EVE")).status());
        assertEquals(403, withRoles("OPERATOR", "trade").post(TOKEN, of("BOB")).status());
        assertEquals(
                403,
                withRoles("OPERATOR", "admin")
                        .post(TOKEN, of("OPERATOR", "'roles':'money'"))
                        .status());
        WebClient bob = withRoles("BOB", "admin,trade");
        assertEquals(403, bob.post(TOKEN, of("ALICE")).status());
        assertEquals(403, bob.post(ROLES, of("BOB", "'roles':'operator'")).status());
        assertEquals(
                "400 BAD_TEXT participant",
                shop.post(PARTICIPANT, of("BOB/main")).error());
        assertEquals("400 MISSING_FIELD roles", operator.post(ROLES, of("BOB")).error());
    }

    private WebClient withRoles(String participant, String roles) {
        return operator.bearing(
                operator.post(TOKEN, of(participant, "'roles':'" + roles + "'")).text("token"));
    }

    @Test
    void shouldFollowRolesAndFreezes() {
        WebClient fay = join("FAY");
        WebClient clerk = withRoles("FAY", "money");
        bid(fay).ok();
        operator.post(ROLES, of("FAY", "'roles':'trader,operator'")).ok();
        clerk.get("/balances?participant=BOB").ok();
        fay.get("/orders/open").ok();
        assertEquals(403, bid(fay).status());
        operator.post(ROLES, of("FAY", "'roles':'trader'")).ok();
        assertEquals(403, clerk.get("/balances?participant=BOB").status());
        try (SocketClient socket = new SocketClient(fay)) {
            socket.ask("{'op':'subscribe','channel':'blocks'}");
            operator.post("/admin/freeze", of("FAY", "'account':'main'")).ok();
            socket.await("freezes/0/account=main");
        }
        assertEquals("403 FROZEN", bid(fay).error());
        assertEquals("FAY main", operator.get("/freezes").text("freezes/0/participant", "freezes/0/account"));
        assertEquals(0, signup.get("/freezes").ok().get("freezes").size());
        operator.post("/admin/unfreeze", of("FAY", "'account':'main'")).ok();
        bid(fay).ok();
    }

    @Test
    void shouldEndAllAccessOfAClosedCustomerAndGiveItsSuccessorNothing() {
        WebClient first = join("GUS");
        final WebClient ofFolder = fixture.user("GUS", internal);
        String payment = "{'currency':'USD','account':'GUS/main','amount':5}";
        WebClient.Answer logIn = first.post("/session", "");
        final WebClient browser = new WebClient(first.address())
                .with("Cookie", logIn.header("Set-Cookie").split(";")[0]);
        final String orderId = bid(first).text("orderID");
        operator.post("/admin/deposit", payment).ok();
        assertEquals("409 OPEN_ORDERS", operator.post(CLOSE, of("GUS")).error());
        first.post("/orders/cancelAll", "").ok();
        assertTrue(operator.post(CLOSE, of("GUS"))
                .json()
                .get("message")
                .asText()
                .startsWith("The account GUS/main has money"));
        operator.post("/admin/withdraw", payment).ok();
        try (SocketClient socket = new SocketClient(first)) {
            socket.ask("{'op':'subscribe','channel':'balances'}");
            operator.post(CLOSE, of("GUS")).ok();
            assertEquals(
                    4001,
                    socket.closed
                            .orTimeout(Polling.TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                            .join());
        }

        WebClient second = join("GUS");
        bid(second).ok();
        Stream.of(first, browser, ofFolder)
                .forEach(old -> assertEquals(401, old.get("/orders/open").status()));
        assertEquals(404, second.get("/orders/" + orderId).status());
        assertEquals(0, second.get("/statement").ok().get("entries").size());
        String past = "/statement?participantID=" + logIn.text("user/participantID");
        assertEquals(403, second.get(past).status());
        assertEquals("5.00 -5.00", ShardFixture.column(operator.get(past).ok().get("entries"), "amount"));
    }

    @Test
    void shouldChangeAndListCapacityLimits() {
        WebClient.Answer low = operator.post("/admin/capacity", "{'limit':'participants','value':2}");
        assertEquals("409 BELOW_USAGE value", low.error());
        operator.post("/admin/capacity", "{'limit':'participants','value':500}").ok();
        assertEquals(
                "PARTICIPANTS 500 " + low.json().get("bound").asText(),
                operator.get("/admin/capacity").text("capacities/7/limit", "capacities/7/value", "capacities/7/used"));
    }
}
