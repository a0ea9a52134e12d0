package org.tallystick.gateway.streams;

import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.tallystick.codecs.Rules;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayFixture;
import org.tallystick.gateway.Listings;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.testing.WebClient;

/** One exchange and gateway for all tests of a class. Each test has its own currency, instrument and two traders. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MoneyFixture {
    static final String BUY = "buy";
    static final String SELL = "sell";
    static final String BALANCES = "balances";
    static final String POSITIONS = "positions";
    static final String DEPOSIT = "/admin/deposit";
    static final String WITHDRAW = "/admin/withdraw";
    static final String TRANSFER = "/admin/transfer";
    static final String MAKE = "/orders/makeOrder";
    static final String PREVIEW = "/orders/preview";
    static final String CLOSE = "/positions/close";
    static final String MONEY = "balance hold margin available";
    static final String TIER = "{'fromValue':0,'initialPpm':100000,'maintenancePpm':50000}";

    final GatewayFixture fixture;
    final Gateway gateway;
    final WebClient operator;
    final WebClient anybody;
    int tests;
    String usd;
    String ticker;
    String asset;
    String annName;
    String bobName;
    WebClient ann;
    WebClient bob;

    MoneyFixture() {
        this(Rules.NEWEST.version());
    }

    MoneyFixture(int rulesVersion) {
        fixture = new GatewayFixture(rulesVersion);
        gateway = fixture.start();
        operator = fixture.user(GatewayFixture.OPERATOR, gateway);
        anybody = new WebClient(gateway.address());
    }

    @BeforeEach
    void define() {
        tests++;
        usd = "USD" + tests;
        ticker = "M" + tests;
        asset = "/assets/" + ticker;
        annName = "ANN" + tests;
        bobName = "BOB" + tests;
        fixture.setUp(market -> market.participant(annName, "main", "side").participant(bobName, "main"));
        ann = fixture.user(annName, gateway);
        bob = fixture.user(bobName, gateway);
        operator.post("/admin/currency", "{'symbol':'" + usd + "','decimals':2}")
                .ok();
    }

    @AfterAll
    void stop() {
        fixture.close();
    }

    WebClient.Answer defineAsset(String tick, String terms) {
        return operator.post(
                "/admin/asset",
                "{'ticker':'%s','tickSize':'%s','lotSize':1,%s}"
                        .formatted(ticker, tick, Listings.cleared("'currency':'" + usd + "'," + terms)));
    }

    WebClient.Answer command(String command, String body) {
        return operator.post(asset + "/admin/" + command, body);
    }

    void admin(String command, String body) {
        command(command, body).ok();
    }

    void mark(int price) {
        admin("mark", "{'price':" + price + "}");
    }

    /** Margins are 10% and 5%, the mark is 100, and Bob has 100,000. */
    void openDerivative(String terms, int annsMoney) {
        defineAsset("1", terms + ",'tiers':[" + TIER + "]").ok();
        admin("phase", "{'phase':'continuous'}");
        mark(100);
        operator.post(DEPOSIT, money(annName, annsMoney)).ok();
        operator.post(DEPOSIT, money(bobName, 100_000)).ok();
    }

    WebClient.Answer limitAnnsPosition(int quantity) {
        return operator.post(
                "/admin/limit",
                "{'participant':'%s','assetID':'%s','limit':'position','value':%d}"
                        .formatted(annName, ticker, quantity));
    }

    String money(String participant, Object amountAndMore) {
        return "{'currency':'%s','account':'%s/main','amount':%s}".formatted(usd, participant, amountAndMore);
    }

    static String limit(String side, int quantity, Object priceAndMore) {
        return "{'side':'%s','type':'limit','qty':%d,'limit':%s}".formatted(side, quantity, priceAndMore);
    }

    WebClient.Answer annBuys(int quantity, Object price) {
        bob.post(asset + MAKE, limit(SELL, quantity, price)).ok();
        return ann.post(asset + MAKE, limit(BUY, quantity, price));
    }

    static String list(WebClient user, String path, String field, String names) {
        return Watcher.fields(user.get(path).ok().get(field), names);
    }

    static String balances(WebClient user) {
        return list(user, "/balances", BALANCES, MONEY);
    }

    static String positions(WebClient user, String names) {
        return list(user, "/positions", POSITIONS, names);
    }

    static String refusal(WebClient.Answer answer, String names) {
        return answer.error() + " " + Watcher.fields(List.of(answer.json()), names);
    }

    WebClient withRoles(String participant, String... roles) {
        return anybody.bearing(new TokenStore(fixture.folder()).create(participant, List.of(roles), ""));
    }

    Watcher watch(String participant, String... channels) {
        return new Watcher(gateway.address(), participant == null ? null : fixture.token(participant))
                .subscribe(channels);
    }

    static void await(Watcher watcher, String channel, String names, String expected) {
        if (!expected.equals(Watcher.fields(watcher.list(channel), names))) {
            watcher.until(message -> expected.equals(Watcher.fields(watcher.list(channel), names)));
        }
    }
}
