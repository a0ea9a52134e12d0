package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.HttpCookie;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.CloseHelper;
import org.tallystick.archive.seal.SealSource;
import org.tallystick.archive.seal.SealTerms;
import org.tallystick.archive.seal.SealWriter;
import org.tallystick.archive.seal.Sealer;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayFixture;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.WebClient;

/** What all browser tests of a process share: an exchange, two gateways and up to two browsers. */
final class Floor implements AutoCloseable {
    private static final List<String> TRADER = List.of("view", "trade");
    static final Map<String, List<String>> USERS =
            new TreeMap<>(Map.of("ALICE", TRADER, "BOB", TRADER, "OPERATOR", TokenStore.ROLES));

    /** The ticker that has a funding schedule. */
    static final String FUNDED = "FUNDED";

    private final GatewayFixture fixture = new GatewayFixture();
    private final Gateway[] gateways = {start(TestPorts.free()), start(TestPorts.free())};
    private final List<Browser> browsers = new ArrayList<>();
    private final Map<String, String> tokens = new HashMap<>();
    private int running;
    private int markets;

    Floor() {
        fixture.setUp(market -> market.participant("CAROL"));
    }

    private Gateway start(int port) {
        return fixture.start(config -> config.port(port)
                .demoUsers(USERS)
                .fundingIntervals(Map.of(FUNDED, Duration.ofHours(8)))
                .seal(sealFolder()));
    }

    private Path sealFolder() {
        return fixture.folder().resolveSibling("seal");
    }

    /** Seals the events so far. */
    void seal() throws IOException {
        try (SealWriter writer = SealWriter.open(SealTerms.in(sealFolder()))) {
            new Sealer(writer, Duration.ofMinutes(1), JobProgress.NONE)
                    .run(SealSource.ofNodes(fixture.admin()::eventStreamConfig), List.of(), false);
        }
    }

    void stopGateway(int index) {
        running = 1 - index;
        gateways[index].close();
    }

    void restartGateway(int index) {
        gateways[index] = start(gateways[index].address().getPort());
    }

    String token(String user) {
        return tokens.computeIfAbsent(user, fixture::token);
    }

    String operatorKey() {
        return fixture.exchange().developmentKey().pem();
    }

    WebClient client(String user) {
        return new WebClient(gateways[running].address()).bearing(token(user));
    }

    void instrument(String ticker, int priceDecimals, long tick) {
        fixture.setUp(market -> market.instrument(ticker, priceDecimals, tick, 0, 1));
    }

    /** {@return a new participant with the accounts "main" and "spare"} */
    String newTrader() {
        String name = "T" + ++markets;
        fixture.setUp(market -> market.participant(name, "main", "spare"));
        return name;
    }

    String newMarket() {
        String ticker = "M" + ++markets + "X";
        instrument(ticker, 2, 1);
        trade(ticker, 10, "10.00");
        order("BOB", ticker, "buy", 100, "9.95");
        order("BOB", ticker, "sell", 100, "10.05");
        return ticker;
    }

    void trade(String ticker, int quantity, String price) {
        order("BOB", ticker, "sell", quantity, price);
        order("CAROL", ticker, "buy", quantity, price);
    }

    void order(String user, String ticker, String side, int quantity, String price) {
        order(user, ticker, Map.of("side", side, "type", "limit", "qty", quantity, "limit", price));
    }

    void order(String user, String ticker, Map<String, Object> fields) {
        makeOrder(user, ticker, fields).ok();
    }

    void refusedOrder(String user, String ticker, Map<String, Object> fields) {
        assertEquals(409, makeOrder(user, ticker, fields).status());
    }

    private WebClient.Answer makeOrder(String user, String ticker, Map<String, Object> fields) {
        return client(user)
                .post(
                        "/assets/" + ticker + "/orders/makeOrder",
                        new ObjectMapper().valueToTree(fields).toString());
    }

    /** Sends a command as the operator. */
    void command(String path, String body) {
        client("OPERATOR").post(path, body).ok();
    }

    /** {@return Alice's open orders, as the exchange has them} */
    JsonNode openOrders(String ticker) {
        return client("ALICE").get("/assets/" + ticker + "/orders/open").ok();
    }

    /** {@return that browser at that gateway, logged in, with its tables limited to the instrument} */
    Browser page(int index, String user, String ticker) {
        if (index == browsers.size()) {
            browsers.add(new Browser(TestPorts.free()));
        }
        URI address = gateways[index].address();
        String cookie = client(user).post("/session", "{}").header("Set-Cookie");
        String storage = """
    localStorage.clear();
    sessionStorage.clear();
    localStorage['tallystick.only-selected'] = true;
    localStorage['tallystick.ticker'] = '"%s"';""".formatted(ticker);
        return browsers.get(index)
                .desk()
                .open(address, HttpCookie.parse(cookie).get(0), storage)
                .shows("#user", user)
                .shows("#asks", "10.05");
    }

    /** {@return what the consoles complained about} */
    List<String> leavePages() {
        return browsers.stream()
                .flatMap(browser -> browser.visit("about:blank").complaints().stream())
                .toList();
    }

    @Override
    public void close() {
        try (fixture) {
            CloseHelper.closeAll(browsers);
        }
    }
}
