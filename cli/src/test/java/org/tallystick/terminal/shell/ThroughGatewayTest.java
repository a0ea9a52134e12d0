package org.tallystick.terminal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.client.access.ClientKey;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.gateway.binary.BinaryConfig;
import org.tallystick.gateway.binary.BinaryGateway;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.gateway.feed.FeedConfig;
import org.tallystick.gateway.feed.FeedServer;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.testing.Polling;

/** The terminal at a binary gateway, compared with the terminal at the cluster behind it. */
@Tag("process")
class ThroughGatewayTest {
    @TempDir
    static Path dir;

    private static Seat seat;
    private static RemoteExchange exchange;
    private static FeedServer feed;
    private static BinaryGateway gateway;
    private static String operator;
    private static String trader;

    @BeforeAll
    static void start() throws IOException {
        seat = new Seat(dir.resolve("cluster"));
        exchange = RemoteExchange.at(seat.cluster).open();
        gateway = BinaryGateway.launch(
                BinaryConfig.of(exchange, TestPorts.next(), ServerCertificate.development(dir), news -> {}));
        operator = " --key " + seat.cluster.folder().resolve(LocalCluster.DEVELOPMENT_KEY);
        trader = " --key " + dir.resolve("cy.key");
        ClientKey.generate("CY").write(dir.resolve("cy.key"));
        inShell(
                "money asset USD 2",
                "instrument add GOLD --future --quote USD --tick 1 --margin 10/5 --max-price-age off --index 100",
                "participant add CY",
                "participant add DI",
                "money deposit USD CY 900",
                "money deposit USD DI 500",
                "order sell 10 GOLD at 100 --as DI");
        feed = FeedServer.launch(
                FeedConfig.of(exchange, dir.resolve("feed"), seat.cluster.feed().address())
                        .build());
        type("keys register " + dir.resolve("cy.key") + " --roles trade" + operator)
                .done();
        type("order buy 4 GOLD at 100" + trader).says("filled");
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(gateway, feed, exchange, seat);
    }

    private static Typed type(String line) {
        return Typed.alone(line + " --timeout 60 --gateway " + gateway.url() + " --tls-ca "
                + dir.resolve(ServerCertificate.DEVELOPMENT_PEM));
    }

    /** With the development key. */
    private static String inShell(String... lines) {
        StringWriter said = new StringWriter();
        Map<String, String> options = Map.of(
                "--gateway",
                gateway.url(),
                "--tls-ca",
                dir.resolve(ServerCertificate.DEVELOPMENT_PEM).toString(),
                "--key",
                seat.cluster.folder().resolve(LocalCluster.DEVELOPMENT_KEY).toString(),
                "--timeout",
                "60");
        try (TradingShell shell =
                new TradingShell(Tally.COMMANDS, options, false, null, new PrintWriter(said), new PrintWriter(said))) {
            assertEquals(ExitCodes.DONE, shell.runScript(String.join("\n", lines)), said::toString);
        }
        return said.toString();
    }

    private static void assertAsAtTheCluster(String line) {
        Typed relayed = type(line);
        relayed.done();
        assertEquals(seat.type(line), relayed, line);
    }

    @Test
    void shouldNeverShowAPartOfTheMarketAsTheWhole() {
        assertAsAtTheCluster("account positions" + operator);
        assertAsAtTheCluster("account statement" + operator);
        type("book GOLD --once --as DI" + operator).says("*6");
        type("watch --topic trades" + operator).fails(ExitCodes.WRONG_USAGE, "does not serve");
    }

    @Test
    void shouldShowTheBookWithoutAKey() {
        assertEquals("6", type("book GOLD --json").text("/asks/0/quantity"));
        type("order open").fails(ExitCodes.WRONG_USAGE, "give --key");
    }

    @Test
    void shouldNameWhatIsWrongWithTheOptions() {
        String open = "order open" + trader + " --gateway ";
        Typed.alone(open + gateway.url()).fails(ExitCodes.FAILED, "not trusted", "--tls-ca");
        Typed.alone(open + "localhost:1").fails(ExitCodes.WRONG_USAGE, "--gateway", "expected tls://");
        Typed.alone(open + gateway.url() + " --tls-ca " + dir.resolve("cy.key"))
                .fails(ExitCodes.WRONG_USAGE, "--tls-ca", "BEGIN CERTIFICATE");
        type("order open --cluster " + dir).fails(ExitCodes.WRONG_USAGE, "only one of them");
        for (String server : List.of("binary", "fix", "gateway", "feed", "shards relay")) {
            type(server).fails(ExitCodes.WRONG_USAGE, "needs the nodes themselves");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "order open",
                "order status 2 --history",
                "account list",
                "account positions",
                "account statement --csv",
                "account balances",
                "watch --once",
                "book GOLD --once",
                "instrument list",
                "instrument show GOLD",
                "participant limits",
                "alert list"
            })
    void shouldAnswerATraderAsTheClusterDoes(String line) {
        assertAsAtTheCluster(line + trader);
        assertAsAtTheCluster(line + " --as CY" + operator);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "account statement --csv",
                "account statement --participant DI",
                "account positions --json",
                "book GOLD --once",
                "watch --once",
                "money books",
                "participant list",
                "calendar show",
                "instrument protections"
            })
    void shouldAnswerAnOperatorAsTheClusterDoes(String line) {
        assertAsAtTheCluster(line + operator);
    }

    @Test
    void shouldRunAnAuctionAndShowItsTradesToEverybody() {
        String said = inShell(
                "instrument add ABC --uncleared --phase pre-open",
                "order sell 900 ABC at 10 --as DI",
                "order buy 5 ABC at 10 --as CY",
                "instrument phase ABC continuous --uncross",
                "instrument bust ABC 2",
                "order quote ABC bid 1 at 9 --as CY",
                "order mass-cancel ABC --as CY",
                "participant kill CY",
                "participant release CY",
                "money mark GOLD 101",
                "money withdraw USD CY 1");
        assertTrue(said.contains("ABC uncrossed: 5 at 10.00 in 1 trade"), said);

        for (String key : List.of("", trader, " --as DI" + operator)) {
            CompletableFuture<Typed> watch = CompletableFuture.supplyAsync(
                    () -> type("watch --limit 1" + key), task -> new Thread(task).start());
            Polling.await(
                    watch::isDone, () -> type("order buy 1 ABC at 10" + trader).done());
            watch.join().says("ABC", "10.00");
        }
        type("keys list" + operator).says("CY/main");
        type("book ABD").fails(ExitCodes.FAILED, "ABC");
    }
}
