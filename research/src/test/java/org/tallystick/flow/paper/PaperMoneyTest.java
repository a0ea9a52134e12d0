package org.tallystick.flow.paper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.client.EventText;
import org.tallystick.client.clearing.Position;
import org.tallystick.client.trading.Trader;
import org.tallystick.codecs.EngineTime;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;

/** Paper accounts with money, against recorded accounts that had none. */
@Timeout(120)
final class PaperMoneyTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/clearing");
    private static final PaperMoney MONEY = PaperMoney.of("USD", new BigDecimal("1000"));

    @TempDir
    private Path folder;

    private PaperFlow flow(String instrument, String rows) throws IOException {
        Files.writeString(
                folder.resolve("instruments.csv"),
                "symbol,price_decimals,tick_size,qty_decimals,lot_size\n" + instrument);
        return PaperFlow.of(Files.writeString(
                folder.resolve("day.csv"),
                "time_ns,action,symbol,cl_ord_id,side,type,price,qty,tif,peg_type\n" + rows));
    }

    /** Under version 4, 405.39 are the initial margin of 43 lots at 93. */
    @ParameterizedTest
    @CsvSource({"3, 90, 405.39, 0.00 0.00", "4, 47, 0.00, 405.39 399.90"})
    @Tag("slow")
    void shouldChargeFeesFollowTheMarketAndCloseOut(int rules, int lots, BigDecimal forfeited, String left)
            throws IOException {
        PaperFlow flow =
                flow("ABC,2,0.01,0,1", """
    2026-01-05 10:00:00,PHASE,ABC,,,CONTINUOUS
    2026-01-05 10:00:00,NEW,ABC,1,S,LIMIT,100.00,50
    2026-01-05 10:00:00,NEW,ABC,2,S,LIMIT,99.00,40,IOC
    2026-01-05 10:00:01,NEW,ABC,3,B,LIMIT,92.00,1000
    2026-01-05 10:00:01,NEW,ABC,4,S,LIMIT,93.00,10
    2026-01-05 10:00:02,WAIT
    """).money(MONEY.fees(-100, 1000).margin(100_000, 50_000));
        try (PaperExchange paper = PaperExchange.launch(flow.rules(rules))) {
            Trader me = paper.trader("ME");
            paper.step(2);
            me.execute(me.order("ABC").buy(50).market()).join();
            me.place(me.order("ABC").buy(40).limit(99_00)).join();
            paper.step(1);

            // 5.00 as taker, less a rebate of 0.39. 995.39 + 90 * mark - 8960 falls below 5% of the value at 93.15.
            PaperStatement open = paper.statement("ME");
            Position position = open.positions().get(0);
            assertEquals("1000.00 995.39 900.00 4.61", figures(open.funds().get(0)));
            assertEquals(
                    "90 at 100.00, 93.15",
                    position.quantity() + " at " + position.mark() + ", " + position.liquidationPrice());

            paper.playUntil(Long.MAX_VALUE);
            PaperStatement closed = paper.statement("ME");
            assertEquals("1000.00 " + left + " 4.61", figures(closed.funds().get(0)));
            assertEquals(lots == 90, closed.positions().isEmpty());
            assertEquals(
                    List.of(new PaperStatement.CloseOut(
                            EngineTime.parse("2026-01-05T10:00:02Z"),
                            "ABC",
                            new BigDecimal(lots),
                            new BigDecimal("93.00"),
                            forfeited,
                            "USD")),
                    closed.closeOuts());
            assertEquals(90 - lots, paper.positions("ME").get(0).netQty());
            assertEquals(1000 - lots, paper.feed().book("ABC").bestBid().first().leavesQty(), "the recorded bid stays");
        }
    }

    @Test
    @Tag("slow")
    void shouldStateADeleveraging() throws IOException {
        try (PaperExchange paper = PaperExchange.launch(PaperFlow.of(
                        GOLDEN.resolve("../solvency/example.flow.csv"), GOLDEN.resolve("../solvency/instruments.csv"))
                .money(MONEY))) {
            Trader me = paper.trader("ME");
            paper.step(5);
            me.place(me.order("NEAR").sell(10).limit(100)).join();
            paper.playUntil(Long.MAX_VALUE);

            assertEquals(
                    List.of(new PaperStatement.Deleveraging(9000, "NEAR", new BigDecimal(-3), new BigDecimal(93))),
                    paper.statement("ME").deleveragings());
            assertEquals(-7, paper.positions("ME").get(0).netQty());
        }
    }

    private static String figures(PaperStatement.Funds funds) {
        return funds.deposited() + " " + funds.balance().balance() + " "
                + funds.balance().margin() + " " + funds.fees();
    }

    @Test
    @Tag("slow")
    void shouldRefuseNoRecordedOrderForMoneyAndCloseNoRecordedAccountOut() throws IOException {
        FlowGenerator generator = new FlowGenerator(FlowProfile.ALL_TYPES, 3000, 3);
        Map<String, Integer> words = new HashMap<>();
        EventText text = new EventText();
        try (PaperExchange paper = PaperExchange.launch(PaperFlow.of(generator).money(MONEY.fees(-100, 1000)))) {
            paper.feed()
                    .tap((seq, topic, templateId, buffer, offset, length) -> Stream.of(
                                    text.event(templateId, buffer, offset).split(" "))
                            .forEach(word -> words.merge(word, 1, Integer::sum)));
            paper.skipTo(Long.MAX_VALUE);
        }

        assertTrue(
                words.get("TRADE") > 100 && words.get("TIMED") > 100 && words.get("PEGGED") > 10,
                words.get("TRADE") + " trades");
        for (String word : List.of("INSUFFICIENT_FUNDS", "PRICE_MISSING", "CLOSED_OUT", "UNPAID", "HAIRCUT")) {
            assertEquals(0, words.getOrDefault(word, 0), word);
        }
    }

    @Test
    @Tag("slow")
    void shouldKeepRecordedOrdersThatAreWorthMoreThanAllMoney() throws IOException {
        PaperFlow flow = flow("BTC,2,0.01,8,0.00000001", """
    1,PHASE,BTC,,,CONTINUOUS
    2,NEW,BTC,1,S,LIMIT,100000.00,500
    3,NEW,BTC,2,B,LIMIT,0.01,10000000
    """).money(MONEY);
        try (PaperExchange paper = PaperExchange.launch(flow)) {
            Trader me = paper.trader("ME");
            paper.playUntil(Long.MAX_VALUE);
            me.execute(me.order("BTC").buy(1_000_000).market()).join();
            me.order("BTC").buy(1).market().send();
            paper.settle();

            assertEquals(1, paper.feed().book("BTC").bestBid().price());
            assertEquals(1_000_000, paper.positions("ME").get(0).netQty());
            assertEquals(
                    "1000.0000000000",
                    paper.statement("ME").funds().get(0).balance().margin().toPlainString());
        }
    }

    @Test
    @Tag("slow")
    void shouldTradeOnTheTermsOfAFlowWithAssets() throws IOException {
        try (PaperExchange paper = PaperExchange.launch(clearedFlow().money(MONEY.and("GOLD", BigDecimal.TEN)))) {
            Trader me = paper.trader("ME");
            paper.playUntil(Long.MAX_VALUE);
            me.execute(me.order("XAU").sell(6).market()).join();

            List<PaperStatement.Funds> funds = paper.statement("ME").funds();
            assertEquals(
                    List.of("10 4 0 0", "1000.00 1059.90 0.00 0.16"),
                    funds.stream().map(PaperMoneyTest::figures).toList());
            assertEquals(new BigDecimal("59.90"), funds.get(1).change());
        }
    }

    private static PaperFlow clearedFlow() throws IOException {
        return PaperFlow.of(GOLDEN.resolve("example-spot.flow.csv"), GOLDEN.resolve("instruments.csv"));
    }

    @Test
    void shouldSayWhyMoneyDoesNotFit() throws IOException {
        try (PaperFlow plain = flow("ABC,2,0.01,0,1", "");
                PaperFlow cleared = clearedFlow()) {
            assertRefused("must be positive, not 0", () -> PaperMoney.of("USD", BigDecimal.ZERO));
            assertRefused("maker fee must be -5 to 5 ppm", () -> MONEY.fees(6, 5));
            assertRefused("maintenance margin must be 1 to 9 ppm", () -> MONEY.margin(10, 10));
            assertRefused("must be in one asset", () -> plain.money(MONEY.and("EUR", BigDecimal.ONE)));
            assertRefused("ABC is an instrument", () -> plain.money(PaperMoney.of("ABC", BigDecimal.ONE)));
            assertRefused("may have 2 decimals", () -> plain.money(PaperMoney.of("USD", new BigDecimal("0.001"))));
            assertRefused("no asset EUR; it has USD, GOLD, YEN", () -> cleared.money(MONEY.and("EUR", BigDecimal.ONE)));
            assertRefused("its instruments file sets the fees", () -> cleared.money(MONEY.fees(0, 1)));
        }
    }

    private static void assertRefused(String problem, Executable call) {
        String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.contains(problem), message);
    }
}
