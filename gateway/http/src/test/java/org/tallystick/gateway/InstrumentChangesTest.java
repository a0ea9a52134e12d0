package org.tallystick.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.gateway.ShardFixture.column;
import static org.tallystick.gateway.ShardFixture.order;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.testing.WebClient;

/** Amendments, renames and delistings, as HTTP and the WebSocket show them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class InstrumentChangesTest {
    private static final String FUTURE = Listings.cleared(
            "'kind':'future','currency':'USD','takerFeePpm':10000,'tiers':[{'fromValue':0,'initialPpm':100000,'maintenancePpm':50000}]");

    private final GatewayFixture fixture = new GatewayFixture();
    private final Gateway gateway = fixture.start();
    private final WebClient operator = fixture.user("OPERATOR", gateway);
    private final WebClient alice = fixture.user("ALICE", gateway);
    private final WebClient bob = fixture.user("BOB", gateway);

    @AfterAll
    void stop() {
        fixture.close();
    }

    private String list(String ticker, String tick, String terms) {
        String id = operator.post(
                        "/admin/asset",
                        "{'ticker':'" + ticker + "','tickSize':'" + tick + "','lotSize':1," + terms + "}")
                .text("assetID");
        admin(ticker, "phase", "{'phase':'continuous'}").ok();
        return id;
    }

    private WebClient.Answer admin(String ticker, String command, String body) {
        return operator.post("/assets/" + ticker + "/admin/" + command, body);
    }

    private String trade(String ticker, String price) {
        order(bob, ticker, "sell", price).ok();
        return order(alice, ticker, "buy", price).text("orderID");
    }

    @Test
    void shouldTellSubscribersAndNeverSwitchThemToASuccessor() {
        String id = list("OLD", "0.01", Listings.UNCLEARED);
        order(alice, "OLD", "buy", "1.01").ok();
        final String kept = order(alice, "OLD", "buy", "1.05").text("orderID");
        try (SocketClient socket = new SocketClient(alice)) {
            String book = "{'op':'subscribe','channel':'book','asset':'%s','resume':%s}";
            socket.send(book.formatted("OLD", null));
            socket.await("type=snapshot assetID=" + id);
            admin("OLD", "amend", "{'tickSize':'0.05'}").ok();
            socket.await("type=update bids/0/0=1.01 bids/0/1=0");
            socket.await("type=amended instrument/tickSize=0.05");
            WebClient.Answer off = order(alice, "OLD", "buy", "1.01");
            assertEquals("400 PRICE_OFF_TICK limit", off.error());
            assertTrue(off.json().get("message").asText().contains("0.05"));

            admin("OLD", "rename", "{'newSymbol':'NEW'}").ok();
            JsonNode seq =
                    socket.await("type=error code=RENAMED asset=OLD ticker=NEW").get("seq");
            assertEquals("NEW", alice.get("/orders/" + kept).text("ticker"));
            String successor = list("OLD", "1", Listings.UNCLEARED);
            socket.send(book.formatted("OLD", seq));
            socket.await("type=snapshot gap=REDEFINED assetID=" + successor);
            socket.send(book.formatted("NEW", seq));
            socket.await("type=update asset=NEW");

            admin("NEW", "delist", "").ok();
            socket.await("type=update bids/0/0=1.05 bids/0/1=0");
            socket.await("type=error code=DELISTED assetID=" + id);
        }
        assertEquals("DELISTED", alice.get("/assets/" + id + "/orders/" + kept).text("reason"));
        assertEquals(
                "404 UNKNOWN_ORDER orderID",
                alice.post("/orders/cancelOrder/" + kept, "").error());
    }

    @Test
    void shouldNotTakeAFormerTickerForAnId() {
        list("1", "1", Listings.UNCLEARED);
        admin("1", "delist", "").ok();
        assertEquals(
                "404 UNKNOWN_INSTRUMENT assetID", order(alice, "1", "buy", "1").error());
        assertEquals("ABC", alice.get("/assets/instrument:1").text("ticker"));
    }

    @Test
    void shouldKeepTheHistoryOfADelistedFutureApartFromItsSuccessor() {
        operator.post("/admin/currency", "{'symbol':'USD','decimals':2}").ok();
        Stream.of("ALICE", "BOB")
                .forEach(name -> operator.post(
                                "/admin/deposit", "{'currency':'USD','amount':1000,'account':'" + name + "/main'}")
                        .ok());
        final String id = list("FUT", "0.01", FUTURE);
        admin("FUT", "mark", "{'price':100.01}").ok();
        admin("FUT", "index", "{'price':100.01}").ok();
        final String orderId = trade("FUT", "100");
        assertEquals(
                "400 QUANTITY_OFF_LOT lotSize",
                admin("FUT", "amend", "{'lotSize':2}").error());
        admin("FUT", "amend", "{'tickSize':0.5,'takerFeePpm':20000}").ok();
        assertEquals("100.00 100.00 20000", alice.get("/assets/FUT").text("mark", "index", "clearing/takerFeePpm"));
        assertEquals("409 OPEN_POSITIONS price", admin("FUT", "delist", "").error());
        WebClient lister = operator.bearing(operator.post("/admin/token", "{'participant':'OPERATOR','roles':'market'}")
                .text("token"));
        assertEquals(
                "403 MISSING_ROLE price",
                lister.post("/assets/FUT/admin/delist", "{'price':101}").error());
        admin("FUT", "delist", "{'price':101}").ok();
        assertEquals(0, alice.get("/positions").ok().get("positions").size());
        list("FUT", "0.001", Listings.UNCLEARED);
        trade("FUT", "7");

        assertEquals("7.000", column(alice.get("/assets/FUT/data/trades").ok().get("trades"), "price"));
        assertEquals(
                "FUT 100.00 1.00 ",
                alice.get("/fills?asset=" + id)
                        .text("fills/0/ticker", "fills/0/price", "fills/0/fee", "fills/1/price"));
        assertEquals(
                alice.get("/assets/" + id).ok(),
                alice.get("/assets/delisted?ticker=FUT").ok().at("/assets/0"));
        List<String> paths = Stream.of(
                        "/assets/#",
                        "/assets/#/data/trades",
                        "/assets/#/data/priceHistory",
                        "/assets/#/data/marks",
                        "/assets/#/data/LOBHistory",
                        "/fills",
                        "/orders/ended?asset=#",
                        "/statement?asset=#",
                        "/orders/" + orderId)
                .map(path -> path.replace("#", id))
                .toList();
        List<JsonNode> before = paths.stream().map(path -> alice.get(path).ok()).toList();
        before.forEach(answer -> assertTrue(answer.findValuesAsText("ticker").contains("FUT"), answer::toString));
        // So many that only the store still knows it.
        fixture.operate(IntStream.range(2_000, 2_260)
                .boxed()
                .<ToLongFunction<ExchangeSession>>flatMap(each -> Stream.of(
                        session -> session.defineInstrument(each, "X", "", InstrumentKind.SPOT, 0, 1, 0, 1, 1, 1),
                        session -> session.command(
                                OperatorCommand.of("DelistRequest").set("instrumentId", each))))
                .toList());
        assertEquals(before, paths.stream().map(path -> alice.get(path).ok()).toList());
    }
}
