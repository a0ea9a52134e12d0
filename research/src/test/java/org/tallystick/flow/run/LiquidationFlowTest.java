package org.tallystick.flow.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.flow.generate.CrashOptions;
import org.tallystick.flow.generate.FallOptions;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.report.ClearingReport;
import org.tallystick.flow.report.Liquidations;

/** The profile {@code liquidation} is a crash, and the page of its run reports it. */
class LiquidationFlowTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"50, 1000, 1", "300, 6000, 2", "1000, 8000, -3"})
    void shouldUseUpThePoolsAndRecoverWithFewRefusalsUnderVersion3(int accounts, int rows, long seed)
            throws IOException {
        RunFixture fixture = new RunFixture(folder).rules(3);
        FlowGenerator.ofLiquidation(new CrashOptions(accounts, 3, BigDecimal.ZERO), rows, seed)
                .write(fixture.flow());

        RunSummary summary = fixture.runEngine(0);

        assertEquals(rows, summary.rows());
        assertTrue(summary.rejected() <= rows / 100, summary.rejectedByReason()::toString);
        String page = Files.readString(fixture.engineFile(ClearingReport.FILE));
        assertTrue(page.contains("The ledger balances to the last unit"));
        List<BigDecimal> figures = figuresAfter(page, "all shorts</th>");
        BigDecimal lowest = figures.get(2);
        assertTrue(lowest.intValue() < 700 && figures.get(3).intValue() > 850, "falls and recovers: " + figures);
        assertTrue(figures.get(4).intValue() > accounts / 5, "close-outs: " + figures);
        assertTrue(figures.get(5).signum() > 0, "house trades: " + figures);
        List<BigDecimal> paid = figuresAfter(page, "in all runs</th>");
        assertTrue(paid.stream().allMatch(sum -> sum.signum() > 0), paid::toString);
        assertEquals(
                paid.get(5),
                paid.get(0).add(paid.get(1)).add(paid.get(2)).add(paid.get(3)).subtract(paid.get(4)));
    }

    @Test
    void shouldDeleverageLessWithABudget() throws IOException {
        Liquidations without = crash(0);
        Liquidations with = crash(10_000);

        assertEquals("0.00", without.budgetSpent());
        BigDecimal spent = new BigDecimal(with.budgetSpent());
        assertTrue(spent.signum() > 0 && spent.compareTo(BigDecimal.valueOf(10_000)) <= 0, with::toString);
        assertTrue(Long.parseLong(with.tradedLots()) > Long.parseLong(without.tradedLots()), with + " " + without);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    @Tag("slow")
    void shouldDeleverageLittleInAnOrdinaryFall(long seed) throws IOException {
        RunFixture fixture = new RunFixture(folder);
        FlowGenerator.ofFall(new FallOptions(20, 50, true), seed).write(fixture.flow());

        RunSummary summary = fixture.runEngine(0);

        Liquidations sums = summary.liquidations().get("OAK-PERP");
        assertEquals(0, summary.rejected());
        assertTrue(Double.parseDouble(sums.deleveragedPercent()) <= 8, sums::toString);
        assertTrue(Double.parseDouble(sums.marginKeptPercent()) > 0, sums::toString);
        assertTrue(Double.parseDouble(sums.fundResult()) > 0, sums::toString);
    }

    private Liquidations crash(int budget) throws IOException {
        RunFixture fixture = new RunFixture(folder);
        FlowGenerator.ofLiquidation(new CrashOptions(200, 5, BigDecimal.valueOf(budget)), 4200, 1)
                .write(fixture.flow());

        RunSummary summary = fixture.runEngine(0);

        assertTrue(summary.rejected() <= summary.rows() / 100, summary.rejectedByReason()::toString);
        Liquidations sums = summary.liquidations().get("OAK-PERP");
        List<BigDecimal> shown =
                figuresAfter(Files.readString(fixture.engineFile(ClearingReport.FILE)), "budget spent</th>");
        assertEquals(
                List.of(sums.liquidatedLots(), sums.tradedLots(), sums.deleveragedLots(), "0.00", sums.budgetSpent()),
                shown.stream().map(BigDecimal::toPlainString).toList());
        assertEquals(shown.get(0), shown.get(1).add(shown.get(2)), "the liquidation account keeps nothing");
        return sums;
    }

    @Test
    void shouldSayHowManyRowsTheAccountsNeed() {
        assertEquals(
                "10000 accounts need at least 30729 rows, not 30728",
                assertThrows(
                                IllegalArgumentException.class,
                                () -> FlowGenerator.ofLiquidation(
                                        new CrashOptions(10_000, MessageLimits.MAX_RULES_VERSION, BigDecimal.ZERO),
                                        30_728,
                                        1))
                        .getMessage());
    }

    /** A liquidation account that finds no buyer under version 3, with names that are markup. */
    @Test
    void shouldReportWhoPaidToTheLastUnitAndKeepNamesAsText() throws IOException {
        RunFixture fixture = new RunFixture(folder).rules(3).files(RunFixture.HEADER + """
                1,PHASE,<i>F,,,,CONTINUOUS,,,
                2,MARK,<i>F,,,,,,100,
                3,DEPOSIT,U&D,<script>,,,,,,100
                4,DEPOSIT,U&D,DI,,,,,,1000
                5,DEPOSIT,U&D,ED,,,,,,1000
                6,NEW,<i>F,DI,1,S,LIMIT,,100,7
                7,NEW,<i>F,ED,2,S,LIMIT,,100,3
                8,NEW,<i>F,<script>,3,B,LIMIT,,100,10
                9,MARK,<i>F,,,,,,94,
                10,MARK,<i>F,,,,,,85,
                """, """
                symbol,kind,price_decimals,tick_size,qty_decimals,lot_size,quote_asset,initial_ppm,maintenance_ppm
                U&D,ASSET,,,0,,,,
                <i>F,FUTURE,0,1,0,1,U&D,100000,50000
                """);

        fixture.runEngine(0);

        String page = Files.readString(fixture.engineFile(ClearingReport.FILE));
        assertEquals(
                "[3, 100, 85, 85, 1, 0, 10, 10, 10]",
                figuresAfter(page, "all shorts</th>").toString());
        assertEquals(
                "[60, 40, 0, 50, 0, 150, 40, 0]",
                figuresAfter(page, "in all runs</th>").toString());
        assertEquals("[60, 40, 100, 0, 1]", figuresAfter(page, "Paid most").toString());
        assertEquals(
                "[-70, 0, -70, 35, 0, -30, 0, -30, 15, 0]",
                figuresAfter(page, "Lost most to haircuts").toString());
        assertEquals(
                "[2100, 0, 2100, 0, 0, 0, 0, 0, 0]",
                figuresAfter(page, "difference</th>").toString());
        assertTrue(page.contains("&lt;script&gt;") && page.contains("<h2>&lt;i&gt;F</h2>") && page.contains("U&amp;D"));
        assertFalse(Pattern.compile("<script|<i>|U&D|NaN|Infinity|src=|href=")
                .matcher(page)
                .find());

        fixture.rows("PHASE,ABC,,,,CONTINUOUS,,,").runEngine(0);

        assertFalse(Files.exists(fixture.engineFile(ClearingReport.FILE)), "a flow without derivatives has no page");
    }

    /** The numbers in the cells from a text to the end of the next table. */
    private static List<BigDecimal> figuresAfter(String page, String text) {
        int start = page.indexOf(text);
        return Pattern.compile("<td>(-?[0-9][0-9,.]*)</td>")
                .matcher(page.substring(start, page.indexOf("</table>", start)))
                .results()
                .map(cell -> new BigDecimal(cell.group(1).replace(",", "")))
                .toList();
    }
}
