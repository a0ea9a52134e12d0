package org.tallystick.terminal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.testing.Polling;

/** Money from the terminal, on one exchange that requires keys. Each test has instruments and traders of its own. */
@Timeout(180)
@Tag("process")
final class MoneyCommandsTest {
    private static final int USAGE = ExitCodes.WRONG_USAGE;
    private static final int FAILED = ExitCodes.FAILED;
    private static final String LAUNCHER = "scripts/tally ";
    private static final String CODE = "/error/code";
    private static final String BOUND = "/refusal/bound";

    private static Seat seat;

    @TempDir
    private Path files;

    /** The manual's walk begins the empty exchange, and must print what the page shows. */
    @BeforeAll
    static void walkThroughTheManual(@TempDir Path dir) throws IOException {
        seat = new Seat(dir, LocalClusterConfig.builder(dir).setting("requireKeys", "true"));
        String page = Files.readString(Path.of(System.getProperty("tallystick.root"), "docs", "terminal.md"));
        String[] parts =
                page.split("\n### From an empty exchange to a close-out\n")[1].split("\n##")[0].split("(?m)^```\n");
        String printed = "";
        for (int i = 1; i < parts.length; i += 2) {
            if (parts[i].startsWith(LAUNCHER)) {
                for (String line : parts[i].lines().toList()) {
                    printed = seat.type(line.replaceFirst(" +#.*", "")).done();
                }
            } else {
                assertEquals(timeless(parts[i]), timeless(printed));
            }
        }
        assertTrue(printed.contains("house position"), printed);
        seat.type(
                        "money asset EUR 2",
                        "money asset ETH 6",
                        "participant add MAKER",
                        "money deposit EUR MAKER 1000000",
                        "money deposit ETH MAKER 100")
                .done();
    }

    private static String timeless(String text) {
        return text.replaceAll("\\d{4}-\\S+Z", "time");
    }

    @AfterAll
    static void close() {
        CloseHelper.close(seat);
    }

    private static void fund(String trader, String amount) {
        seat.type("participant add " + trader, "money deposit EUR " + trader + " " + amount)
                .done();
    }

    private static void addPerpetual(String symbol) {
        seat.type("instrument add " + symbol + " --perpetual --quote EUR --tick 0.5 --margin 10/5 --mark 100")
                .done();
    }

    private static void assertRefused(String line, String code, String bound) {
        Typed refused = seat.type(line + " --json").fails(FAILED);
        assertEquals(code + " " + bound, refused.text(CODE) + " " + refused.text(BOUND), refused::toString);
    }

    @Test
    void shouldBookAReferenceOnceAndRefuseBadAmountsWithTheirFigures() {
        fund("RITA", "100 --reference 9");
        seat.type("money deposit EUR RITA 100.00 --reference 9").says("already booked");
        seat.type("money deposit EUR RITA 101 --reference 9").fails(FAILED, "other values");
        assertRefused("money deposit EUR RITA 0.001", "BAD_VALUE", "0.01");
        assertRefused("money deposit EUR RITA 99999999999999999999", "BAD_VALUE", "92233720368547758.07");
        assertRefused("money withdraw EUR RITA 100.01", "INSUFFICIENT_FUNDS", "100.00");
        seat.type("money deposit EUR RITA 92233720368547758").fails(FAILED, "leaves room for 9223");
        seat.type("money deposit EUR RITA -1").fails(FAILED, "not above 0");
        seat.type("money deposit eur RITA 1").fails(FAILED, "Did you mean EUR?");
        seat.type("money transfer EUR RITA MAKER 1").fails(FAILED, "one participant");
        seat.type("account add =spare --participant RITA", "money transfer EUR RITA =spare 40 --as RITA")
                .done();
        assertEquals(
                "60.00", seat.type("account balances --account RITA --json").text("/balances/0/available"));
        seat.type("account statement --as RITA --csv --kind transfer")
                .says(",RITA,'=spare,EUR,TRANSFER,40.00,40.00,40.00,,,RITA\n");
        assertEquals(
                "2", seat.type("account statement --as RITA --last 1 --json").text("/earlierEntries"));
        seat.type("account statement --as RITA --to 2001-01-01T00:00:00Z").says("no movements");
    }

    @Test
    void shouldRefuseBadTermsBeforeAnythingIsAdded() {
        String add = "instrument add TERMS --future --quote EUR ";
        assertRefused(add + "--margin 10/5 --tier 5000:20/10 --tier 1000:30/15", "BAD_TIERS", "5000.00");
        assertRefused(add + "--margin 5/10", "BAD_TIERS", "5");
        assertRefused(add + "--margin 10/5 --lot 0.1", "FRACTIONAL_VALUE", "0.01");
        assertRefused(add + "--margin 10/5 --tick 1 --mark 1.5", "PRICE_OFF_TICK", "1");
        assertRefused(add + "--margin 10/5 --maker-fee -0.2 --taker-fee 0.1", "BAD_VALUE", "0.1");
        seat.type(add).fails(USAGE, "needs --margin");
        seat.type("instrument add TERMS --taker-fee 1").fails(USAGE, "needs --quote");
        seat.type("instrument add EUR").fails(FAILED, "is an asset");
        seat.type(
                        add
                                + "--margin 10/5 --tier 5000:20/10 --multiplier 10 --lot 0.1 --house-range 2 --max-positions 9 --mark-interval 1h")
                .says("maintenance 10% above 5000.00 EUR", "computed 3600 s", "at most 9");
        seat.type("money mark TERMS 7", "money insure TERMS 5", "money final TERMS 8", "instrument list")
                .says("future, expired", "10/5+");
        assertTrue(seat.type("instrument show TERMS --json")
                .json()
                .at("/clearing/expired")
                .asBoolean());
    }

    @Test
    void shouldGiveNoInstrumentTheNumberOfAnAsset() {
        int next = seat.type("instrument add BEFORE --json")
                        .json()
                        .get("instrumentId")
                        .asInt()
                + 1;
        seat.type("money asset LOW 0 --id " + next).done();
        assertEquals(
                next + 1,
                seat.type("instrument add AFTER --json")
                        .json()
                        .get("instrumentId")
                        .asInt());
    }

    @Test
    void shouldTellCostsFeesAndShortfallsOfSpotOrders() {
        fund("SAM", "100");
        seat.type(
                        "instrument add ETH-EUR --base ETH --quote EUR --maker-fee -0.1 --taker-fee 1",
                        "sell 5 ETH-EUR at 10 --as MAKER")
                .done();
        seat.type("buy 2 ETH-EUR at 10 --as SAM --preview").says("20.20 EUR", "79.80 EUR");
        seat.type("buy 10 ETH-EUR at 10 --as SAM --preview").fails(FAILED, "lacks 1.00 EUR");
        seat.type("sell 1 ETH-EUR at 11 --as SAM").fails(FAILED, "lacks 1.000000 ETH");
        seat.type("buy 2 ETH-EUR at 10 --as SAM").says("bought 2 at 10.00, fee 0.20 EUR");
        seat.type("watch --once --symbol ETH-EUR --as MAKER").says("sold 2 at 10.00, rebate 0.02 EUR");
        seat.type("buy 1 ETH-EUR at 9 id low --as SAM").done();
        assertEquals("11.10", seat.type("replace low qty 10 --as SAM --json").text("/refusal/shortfall"));
        seat.type("quote ETH-EUR bid 10 at 9 --as SAM").fails(FAILED, "lacks 20.19 EUR");
        assertEquals("9.09", seat.type("account balances --as SAM --json").text("/balances/1/hold"));
        assertEquals(
                "79.80",
                seat.type("account statement --as SAM --kind hold --last 1 --json")
                        .text("/entries/0/balance"));
    }

    @Test
    void shouldShowAndCloseAPositionWithAKeyThatOnlyTrades() {
        fund("TOM", "100");
        addPerpetual("OIL");
        Path key = files.resolve("tom.key");
        String tom = " --key " + key;
        seat.type("keys new " + key + " --participant TOM", "keys register " + key + " --roles trade")
                .done();
        seat.type("close OIL" + tom).fails(FAILED, "no position");
        seat.type("buy 5 OIL at 100 --as MAKER", "sell 5 OIL at 100" + tom, "sell 9 OIL at 101 --as MAKER")
                .done();
        Typed positions = Typed.alone("account positions --json --timeout 3 --cluster " + seat.cluster.folder() + tom);
        assertEquals("114.5", positions.text("/positions/0/liquidationPrice"), positions::toString);
        assertTrue(positions.err().contains("no feed process answers"), positions::toString);
        seat.type("account balances" + tom).says("50.00");
        seat.type("money books" + tom).fails(FAILED, "account balances");
        seat.type("buy 1 OIL at 90 reduce-only" + tom).fails(FAILED, "cannot rest");
        seat.type("close OIL at 100.5" + tom).says("buy 5 OIL at 100.5 ioc reduce-only", "cancelled");
        seat.type("close 2 OIL" + tom).says("bought 2 at 101.0");
        seat.type("buy 9 OIL at market --reduce-only" + tom).says("bought 3 at 101.0");
        assertEquals("-5.00", seat.type("account positions --as TOM --json").text("/positions/0/realizedProfit"));
    }

    @Test
    void shouldTellACloseOutAndTheOrdersThatItCancels() {
        fund("UMA", "100");
        addPerpetual("GAS");
        seat.type("sell 10 GAS at 100 --as MAKER", "buy 10 GAS at 100 --as UMA", "close GAS stop 80 --as UMA")
                .done();
        seat.type("buy 4 GAS at 93 --as MAKER", "money mark GAS 94", "money index GAS 95", "watch --once --as UMA")
                .says("long 10 GAS closed out at 94.0 (backing 40.00 EUR", "cancelled (close-out)");
        seat.type("book GAS --once").says("mark 94.0  index 95.0");
        seat.type("watch --once --topic money --symbol GAS").says("the house");
        assertEquals("-60.00", seat.type("account positions --as UMA --json").text("/positions/0/realizedProfit"));
    }

    @Test
    void shouldFeedAFileAndNameItsBadLines() throws IOException {
        addPerpetual("TIN");
        Path file = Files.writeString(files.resolve("prices.csv"), "TIN,101\nLEAD,1\nTIN,0\nTIN,102.2\n103\n");
        Typed exact = seat.type("money feed " + file)
                .fails(FAILED, "line 2: There is no instrument", "line 3:", "102.0 or 102.5", "line 5:");
        assertEquals("1 price sent, 4 bad lines\n", exact.out());
        Typed rounded = seat.type("money feed " + file + " --round --symbol TIN --set mark,index");
        assertEquals("3 prices sent, 1 rounded, 2 bad lines\n", rounded.out());
        seat.type("book TIN --once").says("mark 103.0  index 103.0");
        assertEquals(
                "NOT_AUTHORIZED",
                seat.type("money feed " + file + " --as MAKER --json").text(CODE));
        seat.type("money feed " + Files.writeString(file, "")).fails(FAILED, "no price");
        seat.type("money feed -").fails(USAGE, "name a file");
    }

    @Test
    void shouldFeedAPipeAsItsLinesArriveAndFundInBetween() throws IOException {
        addPerpetual("ZINC");
        InputStream before = System.in;
        CompletableFuture<Typed> feed;
        try (PipedOutputStream pipe = new PipedOutputStream()) {
            System.setIn(new PipedInputStream(pipe));
            feed = CompletableFuture.supplyAsync(
                    () -> seat.alone("money feed --symbol ZINC --funding-every 1s"), task -> new Thread(task).start());
            pipe.write("99.5\n".getBytes(StandardCharsets.UTF_8));
            pipe.flush();
            Polling.await(() -> seat.type("watch --once --topic all --symbol ZINC --json")
                    .done()
                    .contains("FUNDING"));
        } finally {
            System.setIn(before);
        }
        feed.join().says("1 price sent, 0 bad lines");
        assertEquals("99.5", seat.type("book ZINC --json").text("/index"));
    }

    @Test
    void shouldCompleteAssetsAndTheCommandsOfMoney() {
        Map.of(
                        "money ",
                        "feed",
                        "money deposit ",
                        "EUR",
                        "money insure ",
                        "GOLD",
                        "money payout ",
                        "EUR",
                        "money payout EUR ",
                        "fees",
                        "close ",
                        "GOLD",
                        "account statement --kind ",
                        "fee")
                .forEach(seat::assertCompletes);
    }
}
