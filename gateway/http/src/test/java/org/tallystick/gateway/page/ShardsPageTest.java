package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tallystick.gateway.ShardFixture.FAR;
import static org.tallystick.gateway.ShardFixture.order;

import java.io.IOException;
import java.net.HttpCookie;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.ShardFixture;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.WebClient;

/** The page at a gateway over two shards. {@code -Dtallystick.screens=FOLDER} keeps its picture. */
@Tag("process")
@Timeout(600)
class ShardsPageTest {
    private static final String BOTH = "SERVING SERVING";

    /** The page then has only the hello to tell it which shards are unavailable. */
    private static final String DROP_HEARTBEATS = "faults.alter = m => { if (m.type === 'heartbeat') delete m.type; }";

    @Test
    void shouldTradeOnAndSayWhatIsAway(@TempDir Path folder) throws IOException {
        Browser.assumeInstalled();
        try (ShardFixture fixture = new ShardFixture(folder);
                Browser page = new Browser(TestPorts.free())) {
            Gateway gateway = fixture.start();
            prepare(fixture, gateway);
            String cookie =
                    fixture.user("ALICE", gateway, BOTH).post("/session", "").header("Set-Cookie");
            HttpCookie session = HttpCookie.parse(cookie).get(0);
            page.open(gateway.address(), session, "").shows("#user", "ALICE");
            page.select("ABC").shows("#asks", "10.00").send("qty=2 limit=10.00").hasOrders(1);
            page.select("XYZ")
                    .shows("#asks", "20.00")
                    .send("qty=3 limit=20.00")
                    .hasOrders(2)
                    .shows("#orders", "5-2 XYZ 5");
            page.click("#tab-fills").counts("#fills tbody tr", 2);
            page.click("#tab-positions").shows("#positions", "ABC 0").shows("#positions", "XYZ 5");
            page.click("#tab-balances").shows("#balances", "USD 0 100.00").shows("#balances", "USD 5 105.00");
            assertEquals(List.of(), page.complaints());

            page.expectFailedRequests();
            fixture.exchange(0).close();
            fixture.user("ALICE", gateway, "AWAY SERVING");
            page.shows("#away", "Unavailable: ABC.")
                    .shows("#balances", "USD 0, unavailable 100.00")
                    .live()
                    .click("#tab-orders");
            page.send("qty=4 limit=19.90").hasOrders(3).shows("#bids", "19.90 4");
            page.select("ABC")
                    .shows("#phase", "Unavailable")
                    .shows("#checks", "ABC is unavailable")
                    .counts("#send:disabled", 1);
            page.select("XYZ").counts("#send:enabled", 1).shows("#bids", "19.90 4");
            save(page);
            page.open(gateway.address(), session, DROP_HEARTBEATS)
                    .shows("#away", "Unavailable: ABC.")
                    .hasOrders(2)
                    .select("ABC")
                    .shows("#phase", "Unavailable")
                    .live();

            page.run("faults.alter = undefined");
            fixture.restart(0, "node");
            page.counts("#away[hidden]", 1)
                    .shows("#phase", "Continuous")
                    .shows("#bids", "10.00 1")
                    .hasOrders(3);
            page.send("qty=5 limit=9.90").hasOrders(4).click("#tab-history").click("#tab-orders");
            page.click("#orders [name=cancel][aria-label*='19.90']").hasOrders(3);
            assertEquals(List.of(), page.complaints());
        }
    }

    private static void prepare(ShardFixture fixture, Gateway gateway) {
        WebClient bob = fixture.user("BOB", gateway, BOTH);
        order(bob, "ABC", "sell", "10").ok();
        order(bob, "XYZ", "sell", "20").ok();
        WebClient operator = fixture.user("OPERATOR", gateway, BOTH);
        operator.post("/admin/currency", "{'symbol':'USD','decimals':2}").ok();
        for (int shard : List.of(0, FAR)) {
            operator.post(
                            "/admin/deposit?shard=" + shard,
                            "{'currency':'USD','account':'ALICE/main','amount':" + (100 + shard) + "}")
                    .ok();
        }
    }

    private static void save(Browser page) throws IOException {
        String screens = System.getProperty("tallystick.screens");
        if (screens != null) {
            Path root = Path.of(System.getProperty("tallystick.root"));
            Files.write(
                    Files.createDirectories(root.resolve(screens)).resolve("shards.png"),
                    page.drawn().screenshot());
        }
    }
}
