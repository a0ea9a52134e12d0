package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;
import quickfix.ApplicationAdapter;
import quickfix.DefaultMessageFactory;
import quickfix.FileStoreFactory;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;

@Tag("slow")
class WebDemoTest {
    private final BlockingQueue<List<String>> said = new LinkedBlockingQueue<>();
    private final int port = TestPorts.free();

    /** With the printed settings as they are. */
    private static void logOnOverFix(String greeting) throws Exception {
        String text = greeting.substring(greeting.indexOf("[DEFAULT]"), greeting.indexOf("Ctrl-C"));
        SessionSettings settings = new SessionSettings(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        SocketInitiator client = new SocketInitiator(
                new ApplicationAdapter(), new FileStoreFactory(settings), settings, new DefaultMessageFactory());
        client.start();
        try {
            Polling.await("a FIX logon", client::isLoggedOn);
        } finally {
            client.stop(true);
        }
    }

    private static void tradeOverTls(Matcher printed) {
        try (RemoteExchange exchange = RemoteExchange.at(printed.group(1))
                        .trust(Path.of(printed.group(2)))
                        .key(ClientKey.read(Path.of(printed.group(3))))
                        .open();
                Trader alice = Trader.connect(exchange, TraderConfig.of("ALICE", "tls"))) {
            assertTrue(alice.place(alice.order("GOLD").buy(1).market()).join().orderId() > 0);
        }
    }

    @Test
    void shouldMoveAllPortsWithThatOfHttp() {
        assertEquals(new WebDemo.Ports(8081, 8092, 8093), WebDemo.Ports.after(8081));
        assertEquals(new WebDemo.Ports(0, 0, 0), WebDemo.Ports.after(0));
        assertEquals(new WebDemo.Ports(65_535, 0, 0), WebDemo.Ports.after(65_535));
    }

    @Test
    void shouldLetANewcomerTradeAndStartAfreshAtItsBound() throws Exception {
        WebDemo demo =
                new WebDemo(new WebDemo.Ports(port, TestPorts.free(), 0), 1, 51_000, said::add, System.err::println);
        FutureTask<Integer> run = new FutureTask<>(demo);
        new Thread(run).start();
        try {
            String greeting = next();
            assertTrue(greeting.matches("(?s).*TALLY_TOKEN=tally_\\w+\nCluster +/.*"), greeting);
            Matcher curl = Pattern.compile("curl (\\S+)/api/v1(\\S+) -d '(.*)'").matcher(greeting);
            assertTrue(curl.find());
            WebClient visitor = new WebClient(URI.create(curl.group(1)));
            assertEquals("FILLED", visitor.post(curl.group(2), curl.group(3)).text("status"));
            assertEquals(
                    100,
                    visitor.await("/assets/GOLD/data/priceHistory?timescale=1m", answer -> answer.status() == 200)
                            .ok()
                            .get("candles")
                            .size());
            visitor.await("/assets/AUCT", asset -> asset.text("phase").equals("OPENING_AUCTION"));

            logOnOverFix(greeting);
            Matcher binary = Pattern.compile("export TALLY_GATEWAY=(tls://\\S+) TALLY_TLS_CA=(\\S+) TALLY_KEY=(\\S+)")
                    .matcher(greeting);
            assertTrue(binary.find(), greeting);
            tradeOverTls(binary);

            WebClient bob = logIn(visitor, "BOB");
            tradeWithMoney(bob, logIn(visitor, "OPERATOR"));
            assertEquals(
                    100,
                    visitor.get("/assets/ETH-PERP/data/priceHistory?timescale=1h")
                            .ok()
                            .get("candles")
                            .size());
            assertEquals(
                    "409 PRICE_COLLAR limit",
                    bob.post(curl.group(2), "{'side':'buy','type':'limit','qty':1,'limit':99}")
                            .error());
            assertEquals(
                    "409 LIMIT_EXCEEDED qty",
                    bob.post(curl.group(2), "{'side':'buy','type':'market','qty':100000}")
                            .error());
            assertEquals("hours", visitor.get("/assets/XYZ").text("calendar"));
            BigDecimal aboveTheCrowd =
                    new BigDecimal(visitor.get("/assets/ABC").text("last")).add(new BigDecimal("0.10"));
            bob.post(
                            curl.group(2),
                            "{'side':'buy','type':'limit','qty':15000,'limit':" + aboveTheCrowd + ",'displayQty':1}")
                    .ok();
            sellUntilItSpeaks(
                    visitor, curl.group(2), curl.group(3).replace("buy", "sell").replace(":10,", ":100,"));
            assertTrue(next().contains("starts over"));
            String again = next();
            assertTrue(again.contains(curl.group()));
            assertTrue(again.contains(binary.group()), again);
            tradeOverTls(binary);
            assertEquals(0, bob.get("/orders/open").ok().size());
        } finally {
            demo.stop();
            assertEquals(0, run.get(1, TimeUnit.MINUTES));
        }
    }

    /** The demo announces its restart before it drops the connection. */
    private void sellUntilItSpeaks(WebClient visitor, String path, String order) {
        try {
            Polling.await(() -> !said.isEmpty(), () -> visitor.post(path, order));
        } catch (CompletionException dropped) {
            assertFalse(said.isEmpty(), dropped::toString);
        }
    }

    private static WebClient logIn(WebClient visitor, String user) {
        return visitor.with(
                "Cookie",
                visitor.post("/session", "{'demoUser':'" + user + "'}")
                        .header("Set-Cookie")
                        .split(";")[0]);
    }

    private static void tradeWithMoney(WebClient bob, WebClient operator) {
        for (String ticker : List.of("ETH-USD", "ETH-PERP")) {
            JsonNode order = bob.post(
                            "/assets/" + ticker + "/orders/makeOrder", "{'side':'sell','type':'market','qty':1}")
                    .ok();
            assertEquals(
                    "FILLED USD",
                    order.get("status").asText() + " "
                            + order.at("/fills/0/feeCurrency").asText());
        }
        operator.await(
                "/positions?participant=CROWD",
                answer -> answer.ok().findValues("accountID").stream().anyMatch(id -> id.asInt() == DemoCrowd.BEAR));
        JsonNode perpetual = bob.get("/assets/ETH-PERP").ok();
        assertTrue(perpetual.has("index") && perpetual.has("nextFundingTime"), perpetual.toString());
        BigDecimal jump = new BigDecimal(perpetual.get("mark").asText()).add(new BigDecimal(60));
        operator.post("/assets/ETH-PERP/admin/mark", "{'price':" + jump + "}").ok();
        assertTrue(operator.get("/margin/events?participant=CROWD")
                .ok()
                .findValuesAsText("event")
                .contains("CLOSE_OUT"));
    }

    @Test
    void shouldExtendACalendarBeforeItEndsAndAfterASleep() {
        DemoCalendar calendar = DemoCalendar.ofMinutes(1_000);
        List<ScheduledStep> first = calendar.due(1_000);
        assertEquals(TimeUnit.SECONDS.toNanos(1), first.get(0).timeNs());
        assertEquals(List.of(), calendar.due(600_000));
        assertEquals(TimeUnit.SECONDS.toNanos(721), calendar.due(661_000).get(0).timeNs());
        assertEquals(
                TimeUnit.SECONDS.toNanos(86_401),
                calendar.due(86_430_000).get(0).timeNs());
    }

    private String next() throws InterruptedException {
        return String.join("\n", said.poll(1, TimeUnit.MINUTES));
    }
}
