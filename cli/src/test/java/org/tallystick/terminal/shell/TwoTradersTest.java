package org.tallystick.terminal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.trading.DialogListener;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalFeed;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.testing.Polling;

/** Two traders at a cluster that requires keys. Each sees the market and their own things, and nothing of the other. */
@Timeout(180)
@Tag("process")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class TwoTradersTest {
    private static final int FAILED = ExitCodes.FAILED;

    /** Her name, stop price, limit-if-touched price, iceberg with and without its fill, text id, note and deposit. */
    private static final List<String> SECRETS =
            List.of("ALICE", "8.88", "7.77", "66661", "66657", "her-id", "her-note", "555555");

    private static Path dir;
    private static Seat seat;

    @BeforeAll
    static void trade(@TempDir Path folder) {
        dir = folder;
        seat = new Seat(dir, LocalClusterConfig.builder(dir).jvmFlag("-XX:TieredStopAtLevel=1"));
        cluster("start").says("feed " + seat.cluster.feed().address());
        seat.type(
                        "money asset USD 2",
                        "instrument add ABC --future --quote USD --tick 0.01 --multiplier 10 --margin 10/5 --max-price-age off --no-protect --mark 10",
                        "participant add ALICE",
                        "participant add BOB",
                        "money deposit USD ALICE 555555000",
                        "money deposit USD BOB 9000")
                .done();
        register("alice", "ALICE", "");
        register("bob", "BOB", "");
        register("screen", "BOB", " --client screen --roles read");
        as("alice", "sell 66661 ABC at 10.05 display 10 id her-id").done();
        as("bob", "buy 4 ABC at 10.05 id first").says("bought 4 at 10.05");
        as("alice", "sell 5 ABC stop 8.88").done();
        as("alice", "buy 5 ABC when below 7.77").done();
        as("alice", "alert add ABC above 12 --note her-note").done();
        as("alice", "buy 1 ABC at 10.00").done();
        as("bob", "sell 1 ABC at 10.00").says("sold 1 at 10.00");
        as("bob", "buy 3 ABC at 9.50").done();
    }

    @AfterAll
    static void close() {
        CloseHelper.close(seat);
    }

    private static Typed cluster(String command) {
        return Typed.alone("cluster " + command + " --dir " + dir);
    }

    private static void register(String key, String participant, String options) {
        Path file = dir.resolve(key + ".key");
        seat.type("keys new " + file + " --participant " + participant, "keys register " + file + options)
                .done();
    }

    private static Typed as(String key, String line) {
        return seat.type(line + " --key " + dir.resolve(key + ".key"));
    }

    /** Whatever it ends with, it says nothing of Alice. */
    private static Typed blind(String key, String line) {
        Typed typed = as(key, line);
        // Times have digits of any kind.
        String said = (typed.out() + typed.err()).replaceAll("\\d\\d:\\d\\d:[\\d.]+", "");
        SECRETS.forEach(secret -> assertFalse(said.contains(secret), () -> secret + " is in " + typed));
        return typed;
    }

    @ParameterizedTest
    @ValueSource(strings = {"bob", "screen"})
    void shouldShowTheMarketAndTheOwnThings(String key) {
        blind(key, "book ABC --once").says("10.05", "*3");
        Typed book = blind(key, "book ABC --json --trades 300");
        assertEquals(
                List.of("6", "0", "3"),
                List.of(book.text("/asks/0/quantity"), book.text("/asks/0/own"), book.text("/bids/0/own")));
        assertTrue(book.json().at("/trades/1/own").asBoolean(), book::toString);
        blind(key, "watch --once").says("bought 4 at 10.05", "sold 1 at 10.00");
        Typed positions = blind(key, "account positions --json");
        assertEquals(
                List.of("3", "-0.50"),
                List.of(positions.text("/positions/0/quantity"), positions.text("/positions/0/realizedProfit")));
        blind(key, "account statement").says("deposit", "9000.00");
        blind(key, "order status first").says("bought 4 at 10.05", "filled");
        for (String list : List.of(
                "order open", "alert list", "account list", "account balances", "participant list", "keys list")) {
            blind(key, list).done();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bob", "screen"})
    void shouldRefuseEveryWayToTheOtherTrader(String key) {
        blind(key, "order status 1 --history").fails(FAILED, "never had");
        as(key, "order status her-id").fails(FAILED, "never had");
        as(key, "account statement --participant ALICE").fails(FAILED, "no participant");
        blind(key, "watch --topic orders --once").fails(FAILED, "role view");
        Typed tail = Typed.alone("log tail --from-seq 1 --connect "
                + seat.cluster.members().get(0).archive() + " --key " + dir.resolve(key + ".key"));
        assertEquals("", tail.fails(FAILED, "role view").out());
        assertEquals(
                "",
                as(key, "watch --once --as ALICE")
                        .fails(FAILED, "NOT_AUTHORIZED")
                        .out());
    }

    @Test
    void shouldShowAnAuditorWhatEachTraderSees() {
        for (String line : List.of("watch --once", "account statement", "account positions", "order status first")) {
            assertEquals(as("bob", line).done(), seat.type(line + " --as BOB").done(), line);
        }
        as("alice", "watch --once").says("8.88", "7.77", "66661", "her-note");
    }

    @Test
    void shouldLetAReaderChangeNothing() {
        assertEquals("MISSING_ROLE", as("screen", "buy 1 ABC at 9 --json").text("/error/code"));
        assertEquals("MISSING_ROLE", as("screen", "mass-cancel --json").text("/error/code"));
    }

    @Test
    void shouldWarnOfATraderWithTheRoleView() {
        assertFalse(seat.type("keys list").done().contains("!"));
        Typed registered = seat.type("keys register "
                + ClientKey.generate().publicKey().hex() + " --participant BOB --client old --roles view");
        assertTrue(registered.err().contains("of all participants"), registered::toString);
        seat.type("keys list").says("view  ! sees all traders");
    }

    @Test
    void shouldGiveAProgramItsBookAndItsStatement() {
        try (RemoteExchange exchange = RemoteExchange.at(dir)
                        .key(ClientKey.read(dir.resolve("bob.key")))
                        .open();
                Trader bob = Trader.connect(exchange, TraderConfig.of("BOB", "program"))) {
            List<String> amounts = new ArrayList<>();
            long next = bob.await(
                    bob.funds().statement(1, entry -> amounts.add(entry.amount().toPlainString())));
            assertEquals("9000.00", amounts.get(0));
            assertTrue(bob.await(bob.funds().statement(next, entry -> amounts.add("again"))) >= next);
            assertFalse(amounts.contains("again"));
            Polling.await(() -> bob.book("ABC") != null, bob::poll);
            assertEquals(10_05, bob.book("ABC").bestAsk().price());
        }
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void shouldReadTheNewestRowsOfAStatementFromThePresentBack() throws IOException {
        seat.type(
                        "money asset COIN 0",
                        "instrument add SPOT --base COIN --quote USD --tick 0.01 --lot 1 --no-protect",
                        "money deposit COIN ALICE 100")
                .done();
        long young = bytesOfLastRowsAfter(2_000);
        long old = bytesOfLastRowsAfter(18_000);
        assertTrue(old < 1.5 * young, () -> old + " bytes, and " + young + " with a tenth of the past");

        // The rows lie in several parts, and each balance includes holds from before its part.
        for (String who : List.of(" --key " + dir.resolve("bob.key"), "")) {
            List<String> all =
                    seat.type("account statement --csv" + who).done().lines().toList();
            for (int rows : new int[] {3, 16, all.size() - 1}) {
                String last = seat.type("account statement --csv --last " + rows + who)
                        .done();
                assertEquals(
                        all.subList(all.size() - rows, all.size()),
                        last.lines().skip(1).toList());
            }
        }
    }

    /** Bob sends orders that end at once, then some that rest, and trades. */
    private static long bytesOfLastRowsAfter(int orders) throws IOException {
        try (RemoteExchange exchange = RemoteExchange.at(dir)
                        .key(ClientKey.read(dir.resolve("bob.key")))
                        .open();
                Trader bob = Trader.connect(exchange, TraderConfig.of("BOB", "busy"))) {
            for (int i = 1; i <= orders; i++) {
                bob.send(bob.order("SPOT").buy(1).limit(1_00).immediateOrCancel(), new DialogListener() {});
                bob.await(() -> bob.pendingRequests() < 200);
            }
            bob.await(() -> bob.pendingRequests() == 0);
        }
        for (int i = 0; i < 4; i++) {
            as("bob", "buy 2 SPOT at 0.50").done();
            as("alice", "sell 1 SPOT at 0.50").done();
        }
        try (CountingRelay relay = new CountingRelay(seat.cluster.feed().address())) {
            String rows = seat.alone(
                            "account statement --last 5 --feed " + relay.address() + " --key " + dir.resolve("bob.key"))
                    .done();
            assertEquals(6, rows.lines().count(), rows);
            assertFalse(rows.contains("ALICE"), rows);
            return relay.answeredBytes.get();
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void shouldBringAFeedBackThatWasKilledAndEndOneThatIsNotWanted() throws IOException {
        LocalFeed feed = seat.cluster.feed();
        ProcessHandle.of(feed.pid().orElseThrow()).orElseThrow().destroyForcibly();
        Polling.await(feed::hasFailed);
        cluster("status").says("feed: ended");
        as("bob", "book ABC --once --timeout 2").fails(FAILED, "no feed process answers");
        seat.type("order status first --as BOB", "book ABC --once").says("bought 4 at 10.05", "volume 5");

        cluster("start").says("runs already", "feed " + feed.address());
        assertEquals("running", cluster("status --json").text("/feed/state"));
        blind("bob", "order status first").says("bought 4 at 10.05");

        ProcessHandle process = ProcessHandle.of(feed.pid().orElseThrow()).orElseThrow();
        Files.delete(dir.resolve("feed.properties"));
        Polling.await(() -> !process.isAlive());
        assertTrue(Files.readString(feed.log()).contains("folder is gone"));
    }
}
