package org.tallystick.terminal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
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

    /** The margin guide runs first, on the empty exchange, and must print what the page shows. */
    @BeforeAll
    static void walkThroughTheManual(@TempDir Path dir) throws IOException {
        seat = new Seat(dir, LocalClusterConfig.builder(dir));
        String page = Files.readString(Path.of(System.getProperty("tallystick.root"), "docs/trading/margin.md"));
        String[] parts = page.replaceAll("(?s)```sh\n.*?```\n", "").split("(?m)^```\n");
        String printed = "";
        for (int i = 1; i < parts.length; i += 2) {
            if (parts[i].startsWith(LAUNCHER)) {
                for (String line : parts[i].lines().toList()) {
                    printed = seat.type(line.replaceFirst(" +#.*", "")).done();
                    assertFalse(printed.contains("null-val"), printed);
                }
            } else {
                assertEquals(timeless(parts[i]), timeless(printed));
            }
        }
        assertTrue(printed.contains("COIN"), printed);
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
        seat.type(
                        "instrument add " + symbol
                                + " --perpetual --quote EUR --tick 0.5 --margin 10/5 --max-price-age off --funding-every off --no-protect --mark 100")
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
        seat.type("money deposit EUR RITA 92233720368547758").fails(FAILED, "allows 9223");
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
        assertRefused(add + "--margin 10/5 --budget -1", "BAD_VALUE", "0.00");
        assertRefused(add + "--margin 10/5 --tick 1 --mark 1 --index 1.5", "PRICE_OFF_TICK", "1");
        seat.type(add + "--margin 10/5 --price-guard 101").fails(USAGE, "0.0001 to 100");
        seat.type(add + "--margin 10/5 --max-price-age 30").fails(USAGE, "--max-price-age");
        seat.type(add).fails(USAGE, "needs --margin");
        seat.type("instrument add TERMS --taker-fee 1").fails(USAGE, "needs --quote");
        seat.type("instrument add EUR").fails(FAILED, "is an asset");
        seat.type(
                        add
                                + "--margin 10/5 --tier 5000:20/10 --multiplier 10 --lot 0.1 --house-range 2 --max-positions 9 --mark-interval 1h --index 7 --max-price-age off --price-guard off")
                .says("maintenance 10% above 5000.00 EUR", "computed 3600 s", "at most 9");
        seat.type("money mark TERMS 7", "money insure TERMS 5", "money final TERMS 8", "instrument list")
                .says("future, expired", "10/5+");
        assertTrue(seat.type("instrument show TERMS --json")
                .json()
                .at("/clearing/expired")
                .asBoolean());
    }

    @Test
    void shouldAskForWhatHasNoDefaultAndAddNothingWithoutIt() {
        String add = "instrument add ASK --perpetual --quote EUR --tick 1 --margin 10/5 --mark 100 --mark-interval 1h";
        seat.type("instrument add ASK").fails(USAGE, "move no money", "--quote", "--uncleared");
        seat.type(add).fails(USAGE, "--max-price-age off", "--funding-every off", "Give --index");
        String stated = add + " --max-price-age off --funding-every off --index ";
        seat.type(stated + "10").fails(USAGE, "differ by more than the price guard of 10%");
        seat.type(stated + "100 --collar 0").fails(USAGE, "not a valid collar");
        seat.type(stated + "100 --uncleared").fails(USAGE, "mutually exclusive");
        seat.type("instrument show ASK").fails(FAILED, "no instrument");

        Typed added = seat.type(stated + "101 --json");

        assertEquals("10 20", added.text("/clearing/maxJump") + " " + added.text("/protection/collar"));
        assertRefused("money index ASK 10", "PRICE_JUMP", "91");
    }

    @Test
    void shouldComputeAMarkOnlyWithAnIndex() {
        addPerpetual("COBALT");
        seat.type("buy 1 COBALT at 101 --as MAKER", "money mark COBALT")
                .fails(FAILED, "Without an index", "money index");
        seat.type("money index COBALT 100", "money mark COBALT").says("mark 100.0");
    }

    @Test
    void shouldNameEachMissingProtectionWithACommandThatAddsIt() {
        addPerpetual("ORE");
        seat.type("money funding-terms ORE --every 1h").done();
        assertEquals(List.of("collar, bands", "price guard", "index", "maximum price age"), addMissing("ORE"));
        seat.type("money funding-terms ORE --every off", "instrument protect ORE --collar off")
                .done();
        assertEquals(List.of("collar", "funding interval"), addMissing("ORE"));
        seat.type("instrument protect ORE --dynamic-band off --static-band off").done();
        assertEquals(List.of("bands"), addMissing("ORE"));
        assertEquals(List.of(), addMissing("ORE"));
    }

    /** Runs the commands that add what an instrument lacks, and returns what that was. */
    private static List<String> addMissing(String symbol) {
        List<String> lacks = new ArrayList<>();
        for (JsonNode row :
                seat.type("instrument protections --missing --json").json().get("missing")) {
            if (symbol.equals(row.get("symbol").asText())) {
                lacks.add(row.get("lacks").asText());
                String command = row.get("command").asText().replaceFirst("^tally ", "");
                seat.type(command.replace(" PRICE", " 100").replace(" INTERVAL", " 1h"))
                        .done();
            }
        }
        return lacks;
    }

    @Test
    void shouldReplaceFeeRatesOnlyIfBothAreStated() {
        fund("FEE", "1");
        seat.type("money fee-rates FEE --taker-fee-ppm 200").fails(USAGE, "--maker-fee-ppm", "'off'");
        seat.type("money fee-rates FEE --taker-fee-ppm 200 --maker-fee-ppm off").says("no maker-fee-ppm", "200");
    }

    @Test
    void shouldGiveNoInstrumentTheNumberOfAnAsset() {
        int next = seat.type("instrument add BEFORE --uncleared --json")
                        .json()
                        .get("instrumentId")
                        .asInt()
                + 1;
        seat.type("money asset LOW 0 --id " + next).done();
        assertEquals(
                next + 1,
                seat.type("instrument add AFTER --uncleared --json")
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
        seat.type("participant limit SAM position 3 --symbol ETH-EUR").fails(FAILED, "not a future or a perpetual");
        seat.type("buy 2 ETH-EUR at 10 --as SAM --preview").says("20.20 EUR", "79.80 EUR");
        seat.type("buy 10 ETH-EUR at 10 --as SAM --preview").fails(FAILED, "lacks 1.00 EUR");
        seat.type("sell 2 ETH-EUR at 10.50 id far --as MAKER").done();
        seat.type("buy 6 ETH-EUR market --as SAM --preview")
                .says("at 10.50, an estimate from the book", "60.50 EUR", "0.61 EUR");
        seat.type("buy 9 ETH-EUR market limit 10.20 --as SAM --preview").says("buy 5 ", "offers no more", "50.00 EUR");
        seat.type("cancel far --as MAKER").done();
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
        positions.fails(FAILED, "no feed process answers", "--derivatives");
        seat.type("account positions --derivatives" + tom).says("OIL");
        seat.type("account balances" + tom).says("50.00");
        seat.type("money books" + tom).fails(FAILED, "account balances");
        seat.type("sell 1 OIL at 110 reduce-only" + tom).fails(FAILED, "The position of TOM in OIL is -5.");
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
                .says("long 10 GAS liquidated at 94.0 (charge 40.00 EUR, collateral 40.00", "cancelled (close-out)");
        seat.type("book GAS --once").says("mark 94.0  index 95.0");
        seat.type("watch --once --topic money --symbol GAS").says("the house");
        assertEquals("-60.00", seat.type("account positions --as UMA --json").text("/positions/0/realizedProfit"));
    }

    @Test
    void shouldReportAPartialLiquidationAndItsDeleveragingToBothTraders() {
        fund("ANN", "100");
        fund("BEN", "500");
        List<String> news = new CopyOnWriteArrayList<>();
        seat.shell.tellNewsTo(news::add);
        seat.type(
                        "instrument add RICE --future --quote EUR --tick 1 --margin 10/5 --max-price-age off --no-protect --house-range 2 --index 100 --budget 7",
                        "sell 10 RICE at 100 --as BEN",
                        "buy 10 RICE at 100 --as ANN",
                        "buy 4 RICE at 92 --as MAKER",
                        "money insure RICE 50",
                        "money mark RICE 94",
                        "instrument show RICE")
                .says("7.00 EUR a day, 4.00 spent today");
        Map.of(
                        "ANN",
                        "7 of long 10 RICE liquidated at 94, 3 left",
                        "BEN",
                        "3 of short 10 RICE deleveraged at 93, 7 left")
                .forEach((trader, line) -> {
                    seat.type("watch --once --as " + trader).says(line);
                    assertTrue(seat.type("account statement --as " + trader)
                            .done()
                            .replace("\n  ", " ")
                            .contains(line));
                    Polling.await(() -> news.stream().anyMatch(each -> each.contains(line)));
                });
        seat.type("watch --once --json --as BEN").says("\"report\":\"DELEVERAGING\"", "\"closed\":\"-3\"");
        assertEquals("7.00", seat.type("account statement --as ANN --json").text("/liquidations/0/charge"));
        assertNull(seat.type("account statement --as ANN --asset ETH --json").text("/liquidations/0/charge"));

        seat.type("instrument delist RICE --price 94").done();
        Polling.await(() -> news.stream().anyMatch(each -> each.contains("long 3 RICE expired at 94")));
        seat.type("account statement --as ANN").says("7 of long 10 RICE liquidated");
    }

    @Test
    void shouldEndReduceOnlyOrdersWithThePositionAndTriggerStopsOnTheMark() {
        fund("VAL", "1000");
        addPerpetual("TEA");
        String bracket = "buy 4 TEA at 100 take-profit 110 stop-loss 96 on-mark --as VAL ";
        seat.type("sell 9 TEA at 100 --as MAKER", "buy 9 TEA at 99 --as MAKER").done();
        seat.type("sell 1 TEA at 100 reduce-only --as VAL").fails(FAILED, "is 0.");
        seat.type(bracket + "reduce-only").fails(USAGE, "would open the position again", "'opening-legs'");
        Typed stated = seat.type("buy 1 TEA at 50 stop-loss 40 day-legs opening-legs --as VAL");
        assertFalse(stated.done().matches("(?s).*(gtc|reduce-only).*"), stated::toString);
        seat.type("buy 1 TEA at 50 stop-loss 40 reduce-only-legs --as VAL").says("one-triggers-other gtc reduce-only");
        seat.type("mass-cancel --as VAL").done();
        seat.type(bracket).says("at 110.0 gtc reduce-only", "stop 96.0 gtc on-mark reduce-only");
        seat.type("close 1 TEA --as VAL").says("shrank with the position to 3 open");
        seat.type("close TEA --as VAL").says("cancelled");
        assertEquals(0, seat.type("open --as VAL --json").json().get("orders").size());

        seat.type("buy 2 TEA at 100 --as VAL", "close TEA at 110 gtc or stop 98 on-mark --as VAL")
                .says("at 110.0 gtc reduce-only", "stop 98.0 gtc on-mark reduce-only");
        seat.type("money mark TEA 98", "watch --once --as VAL").says("shrank with the position", "sold 2 at 99.0");
        seat.type("buy 1 TEA at 90 on-mark").fails(USAGE, "needs a 'stop'");
        seat.type("buy 1 TEA at 90 reduce-only-legs").fails(USAGE, "needs 'take-profit'");

        seat.type("participant limit VAL position 3").fails(USAGE, "needs --symbol");
        seat.type("participant limit VAL position 3 --symbol TEA", "buy 2 TEA at 90 --as VAL")
                .done();
        assertEquals("2", seat.type("participant limits VAL --json").text("/limits/0/used"));
        assertEquals("4", seat.type("buy 2 TEA at 90 --as VAL --json").text("/refusal/limitAsked"));
    }

    @Test
    void shouldReplaceOnlyTheTermsThatAreNamed() {
        seat.type(
                        "instrument add WOOL --future --quote EUR --margin 10/5 --no-protect --tier 900:20/10 --house-range 2 --max-price-age 1h --mark 5")
                .says("3600 s");
        seat.type("money terms WOOL --margin 12/6").says("initial 12%", "above 900.00", " 2%", "3600 s");
        assertRefused("money terms WOOL --tier 50:20/10 --tier 40:30/15", "BAD_TIERS", "50.00");
        seat.type("money terms WOOL").fails(USAGE, "Name --margin");
        seat.type("money terms WOOL --max-price-age 1ms").says("initial 12%");
        Polling.await(() -> seat.type("instrument list").done().contains("stale"));
        assertEquals(
                "STALE_PRICE", seat.type("buy 1 WOOL at 5 --as MAKER --json").text(CODE));
        seat.type("money index WOOL 5", "money terms WOOL --tier off --house-range off --max-price-age off --json")
                .says(
                        "\"maintenancePpm\":60000}]",
                        "\"houseRangePpm\":60000",
                        "\"maxPriceAgeMs\":null",
                        "\"stale\":false");
        assertRefused("money budget WOOL -1", "BAD_VALUE", "0.00");
        seat.type("money budget WOOL 5", "money budget WOOL 0").says("5.00 EUR a day", "0.00 EUR a day");
    }

    @Test
    void shouldKeepFeedingAfterAHeldPriceAndNameTheCommandThatConfirmsIt() throws IOException {
        seat.type("instrument add SOY --future --quote EUR --tick 1 --margin 10/5 --max-price-age off --index 100")
                .done();
        Path file = Files.writeString(files.resolve("prices.csv"), "SOY,10\nSOY,101\nSOY,150\n");
        Typed feed = seat.type("money feed --replay --json " + file).fails(FAILED, "line 1:", "would pass is 111");
        assertEquals("PRICE_JUMP 1 2", feed.text(CODE) + " " + feed.text("/sent") + " " + feed.text("/heldPrices"));
        for (String list : List.of("instrument list", "instrument protections", "instrument show SOY", "money books")) {
            seat.type(list, list + " --json").says("stale, index 150 held", "\"heldPrice\":\"150\"");
        }
        seat.type("money confirm SOY 15").fails(FAILED, "index 150 held");
        assertRefused("money confirm SOY 150.5", "PRICE_OFF_TICK", "1");
        String confirm = feed.err().replaceFirst("(?s).*tally (money confirm [^\n]*).*", "$1");
        assertEquals("150", Typed.alone(confirm + " --json").text("/clearing/index"));
        assertEquals("NO_HELD_PRICE", seat.type(confirm + " --json").text(CODE));

        seat.type("money guard SOY").fails(USAGE, "'off'");
        seat.type("instrument protect SOY --price-guard 2.5%", "instrument protect SOY --collar off")
                .done();
        assertRefused("money mark SOY 160", "PRICE_JUMP", "153");
        seat.type("money guard SOY off", "money mark SOY 300").says("mark 300");
    }

    @Test
    void shouldNotTakeThousandsForDecimals() throws IOException {
        seat.type(
                        "instrument add PERP --perpetual --quote EUR --tick 0.1 --margin 10/5 --max-price-age off --funding-every off --no-protect --mark 64000")
                .done();
        Path file = files.resolve("prices.csv");
        String feed = "money feed --set mark --symbol PERP " + file;
        for (String text : List.of("symbol;price\nPERP;64.100", "64.100", "PERP 64.100", "PERP;64.100")) {
            Files.writeString(file, text);
            seat.type("money mark PERP 5000").done();
            seat.type(feed).fails(FAILED, "'64.100' is ambiguous");
            assertEquals("5000.0", seat.type("instrument show PERP --json").text("/clearing/mark"));
            seat.type("money mark PERP 64000", feed).done();
            assertEquals("64100.0", seat.type("instrument show PERP --json").text("/clearing/mark"));
        }
        seat.type(feed + " --decimal-point").done();
        Files.writeString(file, "64.200");
        seat.type(feed, "book PERP --once").says("mark 64.2");
    }

    @Test
    void shouldTakeTheReadingNearTheMark() throws IOException {
        seat.type(
                        "instrument add FX --future --quote EUR --tick 0.001 --lot 1000 --margin 10/5 --max-price-age off --no-protect")
                .done();
        Path file = Files.writeString(files.resolve("prices.csv"), "FX;1.085");
        String feed = "money feed --set mark " + file;
        seat.type(feed).fails(FAILED, "ambiguous");
        for (String text : List.of(
                "FX;1.085", "FX\t1.085", "FX|1,085", "FX,\"1,085\"", "FX;1,07\nFX;1.085", "FX;1.085\nsymbol;price")) {
            Files.writeString(file, text);
            seat.type("money mark FX 1.080", feed).done();
            assertEquals("1.085", seat.type("instrument show FX --json").text("/clearing/mark"), text);
        }
        Files.writeString(file, "FX;2.171\nFY;1.085\n1.085");
        seat.type(feed).fails(FAILED, "line 1:", "line 2:", "line 3:");
    }

    @Test
    void shouldFeedDecimalCommasBelowTitles() throws IOException {
        seat.type(
                        "instrument add RYE --perpetual --quote EUR --tick 0.1 --margin 10/5 --max-price-age off --funding-every off --no-protect --mark 64000")
                .done();
        Path file = files.resolve("prices.csv");
        String feed = "money feed --set mark --symbol RYE " + file;
        Files.writeString(file, "RYE 2026\nDate;20260105\nsymbol;price;prices\nRYE;64.100,5;1\n");
        Typed titled = seat.type(feed);
        assertEquals("1 price sent, 0 bad lines\n", titled.out());
        assertTrue(titled.err().contains("prices (did you mean price?)"), titled::err);
        Files.writeString(file, "RYE 64200,5\n64.300,5\n701,5\n64,100\n");
        seat.type(feed).fails(FAILED, "line 3:", "line 4:", "--decimal-comma");
        seat.type("book RYE --once").says("mark 64300.5");
        Files.writeString(file, "RYE;64310\nRYE;2026\nsymbol;price\n");
        seat.type(feed).fails(FAILED, "line 2: It is above the header");
        seat.type("book RYE --once").says("mark 64310.0");
        Files.writeString(file, "64.400");
        seat.type(feed + " --decimal-comma", "book RYE --once").says("mark 64400.0");
    }

    @Test
    void shouldFeedAFileAndNameItsBadLines() throws IOException {
        addPerpetual("TIN");
        Path file = Files.writeString(files.resolve("prices.csv"), "TIN,101\nLEAD,1\nTIN,0\nTIN,102.2\n103\n");
        Typed exact = seat.type("money feed --replay " + file)
                .fails(FAILED, "line 2: There is no instrument", "line 3:", "102.0 or 102.5", "line 5:");
        assertEquals("1 price sent, 4 bad lines\n", exact.out());
        Typed rounded = seat.type("money feed --replay " + file + " --round --symbol TIN --set mark,index");
        assertEquals("3 prices sent, 1 rounded, 2 bad lines\n", rounded.out());
        seat.type("book TIN --once").says("mark 103.0  index 103.0");
        assertEquals(
                "NOT_AUTHORIZED",
                seat.type("money feed --replay " + file + " --as MAKER --json").text(CODE));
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
    void shouldFeedOnlyThePresentPriceUnlessItIsAReplay() throws IOException {
        addPerpetual("LIME");
        seat.type("money terms LIME --max-price-age 10m").done();
        String old = "time,symbol,price\n" + Instant.now().minusSeconds(86_400) + ",LIME,92\n";
        Path file = Files.writeString(files.resolve("prices.csv"), old);
        seat.type("money feed " + file).fails(FAILED, "line 2: Skipped 1 price of LIME", "--replay");
        assertNull(seat.type("instrument show LIME --json").text("/clearing/index"));
        seat.type("money feed --max-age 2d " + file, "book LIME --once").says("index 92.0");
        Files.writeString(
                file, old + Instant.now() + ",LIME,101\n" + Instant.now().minusSeconds(5) + ",LIME,93\n");
        seat.type("money feed " + file, "book LIME --once").says("1 price sent, 2 skipped as old", "index 101.0");
        seat.type("money feed --replay " + file, "book LIME --once").says("3 prices sent", "index 93.0");
        Files.writeString(file, "LIME,101\nLIME,80\nLIME,94\n");
        seat.type("money feed " + file, "book LIME --once").says("1 price sent, 2 skipped as old", "index 94.0");
    }

    @Test
    void shouldFeedByUnixTimeUnderAnUnknownHeadingOrNone() throws IOException {
        addPerpetual("OKRA");
        addPerpetual("1700000000");
        seat.type("money terms OKRA --max-price-age 10m").done();
        long nowS = Instant.now().getEpochSecond();
        long oldS = nowS - 86_400;
        Path file = files.resolve("prices.csv");
        String feed = "money feed --round --symbol OKRA " + file;
        for (String old : List.of("E,symbol,price\n" + oldS + "000,OKRA,95\n", "95," + oldS + "\n")) {
            Files.writeString(file, old);
            seat.type(feed).fails(FAILED, "Skipped 1 price of OKRA", "--time-column");
        }
        Files.writeString(file, nowS + ",101\n1700000000,102\n" + oldS + ",95\n");
        seat.type(feed, "book OKRA --once").says("2 prices sent", "index 101.0");
        seat.type("book 1700000000 --once").says("index 102.0");
    }

    @Test
    void shouldFeedLateSettlementPricesRunAfterRunButNoneOlderThanTheLast() throws IOException {
        addPerpetual("KALE");
        feedKale(72, 101).done();
        feedKale(48, 102).done();
        feedKale(60, 92).fails(FAILED, "accepted a newer one");
        feedKale(24, 103).done();
        assertEquals("103.0", seat.type("book KALE --json").text("/index"));
        seat.type("money index KALE 100").done();
        feedKale(12, 92).fails(FAILED, "accepted a newer one");
    }

    private Typed feedKale(int ageHours, int price) throws IOException {
        String rows = "time,symbol,price\n" + Instant.now().minusSeconds(ageHours * 3600L) + ",KALE," + price + "\n";
        return seat.type("money feed " + Files.writeString(files.resolve("prices.csv"), rows));
    }

    @Test
    void shouldTakeSettlementTermsAsTheyAreTyped() {
        String add =
                "instrument add OAT --perpetual --quote EUR --margin 10/5 --max-price-age off --index 100 --mark 101 ";
        assertRefused(add + "--house-range 2 --liquidation-fee 2.5", "BAD_VALUE", "2");
        assertRefused(add + "--funding-period 0", "BAD_VALUE", "1s");
        seat.type(add + "--funding-every 8").fails(USAGE, "its unit");
        seat.type(add + "--basis 1").fails(USAGE, "needs --future");
        seat.type(add + "--liquidation-fee 0,25% --funding-every 1h30min")
                .says("0.25%", "period 8h, paid every 90m", "longs pay about 0");
        seat.type("money liquidation-fee OAT 6").fails(FAILED, "6% is outside 0% to 5%");
        seat.type("money liquidation-fee OAT 75bp", "money funding-terms OAT --period 0.5H --every off")
                .says("0.75%", "period 30m, paid only on command");
        seat.type("money basis OAT 1").fails(FAILED, "only a future");
        assertRefused("money funding OAT --rate 1", "PRICE_JUMP", "0.05");
        seat.type("money funding OAT --rate -1").fails(FAILED, "-0.05", "in parts");
    }

    @Test
    void shouldSuggestTheBasisOfAFutureThatIsQuotedOutsideItsBand() {
        assertEquals(
                "98.00",
                seat.type(
                                "instrument add HAY --future --quote EUR --margin 10/5 --max-price-age off --no-protect --index 100 --basis -2% --json")
                        .text("/clearing/mark"));
        seat.type("buy 1 HAY at 102.9 --as MAKER", "sell 1 HAY at 103.1 --as MAKER", "money basis HAY -3%")
                .says("-3%");
        for (String view : List.of("instrument show HAY", "book HAY --once")) {
            Typed shown = seat.type(view);
            assertTrue(shown.err().contains("tally money basis HAY 3\n"), shown::toString);
        }
        assertRefused("money basis HAY 12", "BAD_VALUE", "10");
        seat.type("money basis HAY 12 --max 15", "money basis HAY +3").done();
        assertEquals("", seat.type("instrument show HAY").err());
        for (String command : List.of("reference HAY 103", "protect HAY --collar 20 --reference 103")) {
            seat.type("instrument " + command).says("until the next index price", "tally money basis HAY PERCENT");
        }
    }

    @Test
    void shouldConfirmAFinalPriceAfterAnIndexHasClearedItAndReportTheExpiry() {
        fund("FAY", "1000");
        for (String end : List.of("money final FIG 80", "instrument delist FIG --price 80")) {
            seat.type(
                            "instrument add FIG --future --quote EUR --tick 1 --margin 10/5 --max-price-age off --index 100",
                            "sell 2 FIG at 100 --as MAKER",
                            "buy 2 FIG at 100 --as FAY")
                    .done();
            seat.type(end).fails(FAILED, "90", "tally " + end + " --confirm");
            String most = end.startsWith("money") ? "780.00 EUR" : "740.00 EUR";
            seat.type("money withdraw EUR FAY 800").fails(FAILED, most, "tally instrument list");
            seat.type("money index FIG 100", end + " --confirm").done();
        }
        seat.type("instrument show FIG").fails(FAILED, "no instrument");
        seat.type("watch --once --as FAY").says("long 2 FIG expired at 80");
        Typed statement = seat.type("account statement --as FAY --json");
        assertEquals("80 920.00", statement.text("/expiries/1/price") + " " + statement.text("/entries/2/balance"));
    }

    @Test
    void shouldConfirmAFinalPriceWhileAPriceFeedRuns() throws IOException {
        seat.type("instrument add YAM --future --quote EUR --tick 1 --margin 10/5 --max-price-age off --index 100")
                .done();
        Path file = Files.writeString(files.resolve("prices.csv"), "YAM,101\n".repeat(500));
        CompletableFuture<Typed> feed = CompletableFuture.supplyAsync(
                () -> seat.alone("money feed --replay " + file), task -> new Thread(task).start());
        Polling.await(() -> "101".equals(seat.type("money guard YAM 10 --json").text("/clearing/index")));
        seat.type("money final YAM 50 --confirm", "instrument show YAM --json")
                .says("\"mark\":\"50\"", "\"expired\":true");
        feed.join().fails(FAILED, "line 500:");
    }

    @Test
    void shouldReportTheFeeThatABustRefunds() {
        fund("BEA", "1000");
        seat.type(
                        "instrument add VOID --base ETH --quote EUR --tick 1 --lot 1 --maker-fee -0.1 --taker-fee 0.2",
                        "sell 1 VOID at 100 --as MAKER")
                .done();
        String trade = seat.type("buy 1 VOID at 100 --as BEA --json").text("/orders/0/fills/0/tradeId");
        seat.type("instrument bust VOID " + trade).done();

        seat.type("watch --once --as BEA").says("is busted (bought 1 VOID at 100, fee 0.20 EUR refunded)");
        seat.type("watch --once --as MAKER").says("is busted (sold 1 VOID at 100, rebate 0.10 EUR taken back)");
    }

    @Test
    void shouldShowADebtAndRejectTheBustOfItsTrade() {
        fund("DAN", "200");
        addPerpetual("JAM");
        addPerpetual("HAM");
        seat.type("sell 10 JAM at 100 --as MAKER", "buy 10 HAM at 100 --as MAKER", "sell 10 HAM at 100 --as DAN")
                .done();
        String trade = seat.type("buy 10 JAM at 100 --as DAN --json").text("/orders/0/fills/0/tradeId");
        seat.type("money mark JAM 70", "account balances --as DAN").says("debt", "150.00");
        seat.type("instrument bust JAM " + trade).fails(FAILED, "unpaid");
        seat.type("money mark HAM 70", "account statement --as DAN --kind debt")
                .says("-150.00", "loss left unpaid, owes 150.00 EUR", "debt repaid");
        assertEquals("0.00", seat.type("account balances --as DAN --json").text("/balances/0/debt"));
    }

    @Test
    void shouldCloseBelowTheMinimumInAnAuction() {
        fund("IDA", "1000");
        addPerpetual("NUT");
        seat.type(
                        "sell 3 NUT at 100 --as MAKER",
                        "buy 3 NUT at 100 --as IDA",
                        "close NUT stop 90.5 --as IDA",
                        "instrument amend NUT --min-qty 5 --tick 1",
                        "instrument phase NUT pre-open",
                        "close 1 NUT at 99 --as IDA",
                        "close 2 NUT --as IDA",
                        "buy 5 NUT at 100 --as MAKER",
                        "instrument phase NUT continuous --uncross",
                        "watch --once --as IDA")
                .says("stop 90.0 reduce-only: rounded to the new tick");
        seat.type("close NUT --as IDA").fails(FAILED, "no position");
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
