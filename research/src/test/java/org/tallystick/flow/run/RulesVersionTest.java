package org.tallystick.flow.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.flow.report.Liquidations;
import org.tallystick.node.Durability;

/** A flow runs under the rules that were asked for, and nothing that needs version 4 is lost under version 3. */
@Timeout(300)
final class RulesVersionTest {
    private static final String HEADER =
            "time_ns,action,symbol,account,cl_ord_id,side,type,price,qty,flags,initial_ppm,maintenance_ppm,limit\n";

    /** Ends before the price age. */
    private static final String INSTRUMENTS = """
            symbol,kind,price_decimals,tick_size,qty_decimals,lot_size,quote_asset,initial_ppm,maintenance_ppm,max_price_age_ms
            USD,ASSET,,,2
            FUT,FUTURE,0,1,0,5,USD,100000,50000,""";

    private static final String LIQUIDATION = HEADER + """
            1,PHASE,FUT,,,,CONTINUOUS
            1,MARK,FUT,,,,,100
            1,DEPOSIT,USD,ann,,,,,100
            1,DEPOSIT,USD,bob,,,,,1000
            1,NEW,FUT,ann,1,B,,100,10
            1,NEW,FUT,bob,2,S,,100,10
            1,MARK,FUT,,,,,94
            2000000,NEW,FUT,bob,3,S,,200,5
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TERMS,FUT,,,,,,,,2,1",
                "BUDGET,FUT,,,,,,5",
                "LIMIT,FUT,,,,,,,,,,POSITION",
                "NEW,FUT,,1,S,STOP,,5,ON_MARK"
            })
    void shouldNameTheRowThatNeedsVersion4(String row) throws IOException {
        RunFixture fixture =
                new RunFixture(folder).rules(3).files(HEADER + "1,WAIT\n2," + row + "\n", INSTRUMENTS + "\n");

        assertStops(
                "row 2 needs version 4 of the rules, but the exchange follows version 3", () -> fixture.runEngine(0));
    }

    @Test
    @Tag("slow")
    void shouldKeepTheRulesOfAnExistingExchange() throws IOException {
        RunFixture fixture = new RunFixture(folder).files(LIQUIDATION, INSTRUMENTS + "\n");
        Map<String, Liquidations> keptByTheHouse =
                Map.of("FUT", new Liquidations("2", "0", "0", "0.00", "0.00", "USD", "0.0", "0.0", "40.00"));

        assertEquals(keptByTheHouse, runInFolder(fixture, 3).liquidations());
        assertEquals(keptByTheHouse, runInFolder(fixture, FlowRun.ANY_RULES).liquidations());
        assertStops("follows version 3 of the rules, not 4: run tally cluster upgrade", () -> runInFolder(fixture, 4));
    }

    @Test
    @Tag("slow")
    void shouldEnforceAPriceAgeOrStop() throws IOException {
        RunFixture fixture = new RunFixture(folder).files(LIQUIDATION, INSTRUMENTS + "1\n");

        RunSummary summary = runInFolder(fixture, FlowRun.ANY_RULES);

        assertEquals(Map.of(RejectReason.STALE_PRICE, 1L), summary.rejectedByReason());
        assertEquals(
                Map.of("FUT", new Liquidations("2", "0", "2", "0.00", "0.00", "USD", "100.0", "0.0", "0.00")),
                summary.liquidations());
        assertStops(
                "max_price_age_ms of FUT needs version 4",
                () -> fixture.rules(3).runEngine(0));
        fixture.files(LIQUIDATION, INSTRUMENTS + "2\n");
        assertStops("max_price_age_ms 2 instead of 1", () -> runInFolder(fixture, 7));
    }

    @Test
    @Tag("slow")
    void shouldSetSettlementTermsOrStop() throws IOException {
        String instruments = INSTRUMENTS.replace("max_price_age_ms", "basis_ppm");
        RunFixture fixture = new RunFixture(folder).files(LIQUIDATION, instruments + "-300\n");

        assertStops("basis_ppm of FUT needs version 5", () -> fixture.rules(4).runEngine(0));
        runInFolder(fixture, 5);
        fixture.files(LIQUIDATION, instruments + "300\n");
        assertStops("basis_ppm 300 instead of -300", () -> runInFolder(fixture, 5));
        fixture.files(HEADER + "1,LIQUIDATION_FEE,FUT\n", instruments + "\n");
        assertStops("row 1 needs version 5", () -> fixture.runEngine(0));
    }

    private RunSummary runInFolder(RunFixture files, int rules) throws IOException {
        EmbeddedConfig config = EmbeddedConfig.defaults()
                .folder(folder.resolve("exchange"))
                .durability(Durability.MEMORY)
                .threading(EmbeddedConfig.Threading.CALLER);
        FlowRun run =
                new FlowRun(files.flow(), files.instruments(), folder.resolve("out"), 0, FlowProtection.NONE, rules);
        return new SessionRunner(run, () -> new EmbeddedAccess(config), 0, (stage, done, total) -> {}).run();
    }

    private static void assertStops(String problem, Executable run) {
        String message = assertThrows(IOException.class, run).getMessage();
        assertTrue(message.contains(problem), message);
    }
}
