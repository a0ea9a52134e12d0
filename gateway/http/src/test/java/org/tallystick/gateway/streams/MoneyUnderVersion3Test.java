package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.GatewayFixture;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;

/** What differs at an exchange that has not been upgraded to version 4 of the rules. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class MoneyUnderVersion3Test extends MoneyFixture {
    MoneyUnderVersion3Test() {
        super(3);
    }

    @Test
    void shouldSeparateFundingAndReportAnExpiry() {
        openDerivative("'kind':'perpetual'", 10_000);
        annBuys(100, 98).ok();
        admin("funding", "{'rate':'0.0001'}");
        admin("final", "{'price':101}");
        assertEquals("300.00 -1.00 299.00", positions(ann, "realizedProfit funding netProfit"));
        assertEquals("EXPIRY 101 100", list(ann, "/margin/events", "events", "event price qty"));
    }

    @Test
    void shouldTellACloseOutOnlyToItsOwnerAndAgainAfterARestart() {
        openDerivative("'kind':'future'", 100);
        final Watcher own = watch(annName, POSITIONS, "margin");
        final Watcher other = watch(bobName, POSITIONS, "margin");
        final Watcher outsider = watch(null, "marks " + ticker, "trades " + ticker, "orders " + ticker, "ticker");
        annBuys(10, 100).ok();
        assertEquals("100.00 0.00 100.00 0.00", balances(ann));
        await(own, POSITIONS, "qty mark initialMargin maintenanceMargin liquidationPrice", "10 100 100.00 50.00 94");

        mark(94);
        mark(85);
        String closeOut = "CLOSE_OUT 94 10 40.00 47.00 40.00 0";
        String figures = "event price qty backing maintenanceMargin charge remainingQty";
        await(own, "margin", figures, closeOut);
        await(own, POSITIONS, "qty realizedProfit", "0 -60.00");
        await(other, "margin", "event due paid", "HAIRCUT 90.00 40.00");
        await(other, POSITIONS, "qty mark unrealizedProfit", "-10 85 150.00");
        assertEquals(
                "DEPOSIT 100.00, SETTLEMENT -60.00, CLOSE_OUT -40.00",
                list(ann, "/statement", "entries", "kind amount"));
        assertTrue(list(operator, "/admin/books", "derivatives", "ticker pool houseQty")
                .contains(ticker + " 0.00 10"));
        assertEquals(ticker, list(operator, "/admin/books?asset=" + ticker, "derivatives", "ticker"));
        assertEquals(closeOut, list(ann, "/margin/events?asset=" + ticker, "events", figures));
        assertEquals("", list(ann, "/margin/events?asset=ABC", "events", figures));

        bob.post(asset + MAKE, limit(BUY, 4, 85)).ok();
        mark(85);
        assertEquals("-6 60.00", positions(bob, "qty realizedProfit"), "the house has sold");
        outsider.until(message -> outsider.list("trades " + ticker).size() == 2);
        String published = outsider.messages.toString()
                + anybody.get(asset).ok()
                + anybody.get(asset + "/data/marks").ok();
        assertFalse(published.contains("account") || published.contains("CLOSE_OUT"), published);

        admin("final", "{'price':85}");
        assertEquals("true 85 FINAL", anybody.get(asset).text("expired", "mark", "markKind"));
        assertEquals("0 150.00", positions(bob, "qty realizedProfit"));
        assertEquals("409 EXPIRED", bob.post(asset + MAKE, limit(BUY, 1, 85)).error());
        assertEquals("EXPIRED", bob.post(asset + PREVIEW, limit(BUY, 1, 85)).text("error/code"));
        try (Gateway later = fixture.start()) {
            assertEquals(closeOut, list(ann.at(later.address()), "/margin/events", "events", figures));
            for (String path : List.of("/balances", "/positions", "/statement", "/margin/events", "/fills", asset)) {
                assertEquals(
                        bob.get(path).ok(), bob.at(later.address()).get(path).ok(), path);
            }
        }
        assertPlaysUpTo(ann.get("/fills").text("fills/0/time"));
    }

    private void assertPlaysUpTo(String timeOfPurchase) {
        try (Gateway recorded =
                Gateway.launch(GatewayConfig.ofRecorded(fixture.exchange().folder(), fixture.folder())
                        .port(TestPorts.free())
                        .build())) {
            Watcher viewer = new Watcher(recorded.address(), fixture.token(annName)).subscribe(POSITIONS);
            viewer.send("{'op':'replay','seek':'" + timeOfPurchase + "'}");
            await(viewer, POSITIONS, "qty liquidationPrice", "10 94");
            assertEquals("DEPOSIT", list(ann.at(recorded.address()), "/statement", "entries", "kind"));
        }
    }

    @Test
    void shouldTakeAReduceOnlyStopButNoSuchOrderThatRests() {
        openDerivative("'kind':'future'", 100);
        String stop = "100,'stopLoss':{'stopPrice':95,'timeInForce':'gtc','reduceOnly':true},'takeProfit':{'limit':110";
        assertEquals("true", ann.post(asset + MAKE, limit(BUY, 1, stop + "}")).text("linked/1/reduceOnly"));
        assertEquals(
                "400 UNSUPPORTED takeProfit.reduceOnly",
                ann.post(asset + MAKE, limit(BUY, 1, stop + ",'reduceOnly':true}"))
                        .error());
        String resting = limit(SELL, 1, "110,'reduceOnly':true");
        assertEquals(
                "400 UNSUPPORTED reduceOnly", ann.post(asset + MAKE, resting).error());
        assertEquals("UNSUPPORTED", ann.post(asset + PREVIEW, resting).text("error/code"));
    }

    /** It comes last, because it upgrades the exchange. */
    @Test
    @Order(Integer.MAX_VALUE)
    void shouldCallEveryDerivativeUnprotectedUntilTheUpgrade() {
        String upgrade = "400 UNSUPPORTED_RULES";
        assertEquals(
                upgrade + " clearing.maxPriceAgeMs",
                defineAsset("1", "'kind':'future','maxPriceAgeMs':1,'tiers':[" + TIER + "]")
                        .error());
        openDerivative("'kind':'perpetual'", 100);
        admin("index", "{'price':100}");

        assertEquals("true false  ", anybody.get(asset).text("unprotected", "stale", "anchor", "budget"));
        assertEquals(upgrade, command("terms", "{'tiers':[" + TIER + "]}").error());
        assertEquals(upgrade, command("budget", "{'amount':1}").error());
        assertEquals(
                upgrade + " onMark",
                ann.post(asset + MAKE, "{'side':'buy','type':'stop','qty':1,'stopPrice':110,'onMark':true}")
                        .error());
        assertEquals(upgrade + " limit", limitAnnsPosition(1).error());

        Watcher watcher = watch(null, "marks " + ticker);
        try (BlockingClient<IllegalStateException> client = new BlockingClient<>(
                fixture.admin().connect("", new ConnectionListener() {}),
                fixture.admin().idleStrategy()::idle,
                Polling.TIMEOUT,
                IllegalStateException::new)) {
            client.attach(SessionConfig.of(GatewayFixture.OPERATOR, "upgrade"), new SessionListener() {});
            client.send(() -> client.connection().sendRulesUpgrade(4));
            assertEquals(
                    "false 100 UPGRADE",
                    Watcher.fields(List.of(watcher.await("update")), "unprotected anchor markKind"));
        }
        limitAnnsPosition(1).ok();
    }
}
