package org.tallystick.flow.paper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderListener;

/** Funding, refunds, debts and expiry in the profit of a paper account that buys 10 at 1,000. */
@Timeout(120)
final class PaperSettlementTest {
    private static final int OPENING_ROWS = 7;
    private static final String OPENING = """
            time_ns,action,symbol,account,cl_ord_id,side,type,price,qty
            2026-01-05 10:00,PHASE,HOURLY,,,,CONTINUOUS
            2026-01-05 10:00,PHASE,FUT,,,,CONTINUOUS
            2026-01-05 10:00,MARK,HOURLY,,,,,1000
            2026-01-05 10:00,MARK,FUT,,,,,1000
            2026-01-05 10:00,DEPOSIT,USD,bob,,,,,100000
            2026-01-05 10:00,NEW,HOURLY,bob,1,S,,1000,10
            2026-01-05 10:00,NEW,FUT,bob,2,B,,1000,10
            """;

    /** Two hours at a premium of 8 cost 20. The liquidation then costs a fee of 47, and 10 for closing. */
    private static final String FUNDING_AND_LIQUIDATION = """
            2026-01-05 10:00,INDEX,HOURLY,,,,,992
            2026-01-05 11:00,WAIT
            2026-01-05 12:00,NEW,HOURLY,bob,3,B,,939,10
            2026-01-05 12:00,MARK,HOURLY,,,,,940
            """;

    @TempDir
    private Path folder;

    private PaperFlow flow(int cash, String rows) throws IOException {
        return PaperFlow.of(
                        Files.writeString(folder.resolve("day.csv"), OPENING + rows),
                        Path.of("src/test/resources/golden/fairness/instruments.csv"))
                .money(PaperMoney.of("USD", BigDecimal.valueOf(cash)));
    }

    private static Trader buy(Backtest test) throws IOException {
        Trader me = test.trader("ME", new TraderListener() {});
        test.step(OPENING_ROWS);
        me.order("HOURLY").buy(10).limit(1000).send();
        return me;
    }

    private static String profit(Backtest test) throws IOException {
        return test.account("ME").earnings("USD").profit().toPlainString();
    }

    private static void assertFundedAndRefunded(PaperStatement statement) {
        assertEquals(new BigDecimal("-20.00"), statement.funds().get(0).funding());
        assertEquals(new BigDecimal("57.00"), statement.closeOuts().get(0).forfeited());
    }

    @Test
    void shouldCountScheduledFundingAndARefund() throws IOException {
        try (Backtest test = Backtest.launch(flow(1000, FUNDING_AND_LIQUIDATION), BacktestConfig.DEFAULT)) {
            buy(test);
            test.step(Long.MAX_VALUE);

            assertFundedAndRefunded(test.account("ME").statement());
            assertEquals("-677.00", profit(test));
        }
    }

    @Test
    @Tag("slow")
    void shouldDoTheSameInAPaperExchange() throws IOException {
        try (PaperExchange paper = PaperExchange.launch(flow(1000, FUNDING_AND_LIQUIDATION))) {
            Trader me = paper.trader("ME");
            paper.step(OPENING_ROWS);
            me.order("HOURLY").buy(10).limit(1000).send();
            paper.playUntil(Long.MAX_VALUE);

            assertFundedAndRefunded(paper.statement("ME"));
        }
    }

    @Test
    void shouldCountADebtAsALossAndEndAHedgeAtExpiry() throws IOException {
        try (Backtest test = Backtest.launch(flow(2000, """
                2026-01-05 10:01,MARK,HOURLY,,,,,750
                2026-01-05 10:02,FINAL,FUT,,,,,740
                """), BacktestConfig.DEFAULT)) {
            buy(test).order("FUT").sell(10).limit(1000).send();

            test.step(1);
            assertEquals("-2500.00", profit(test), "of which 1,000 are owed");

            test.step(1);
            assertEquals("100.00", profit(test));
            test.account("ME").positions().forEach(position -> assertEquals(0, position.netQty()));
        }
    }
}
