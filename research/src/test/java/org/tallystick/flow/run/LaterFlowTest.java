package org.tallystick.flow.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;

/** Several flows in a row through one exchange. */
final class LaterFlowTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final String SELL_AND_BUY = """
            PHASE,ABC,,,,CONTINUOUS,,,
            NEW,ABC,,1,S,,,10.05,100
            NEW,ABC,ALICE,1,B,,,10.05,40
            """;

    @TempDir
    private Path folder;

    private RunFixture fixture;
    private EmbeddedConfig exchange;

    @BeforeEach
    void begin() {
        fixture = new RunFixture(folder);
        exchange = EmbeddedConfig.defaults().durability(Durability.MEMORY).folder(folder.resolve("exchange"));
    }

    private RunSummary run(String out) throws IOException {
        return new SessionRunner(
                        new FlowRun(fixture.flow(), fixture.instruments(), folder.resolve(out), 0),
                        () -> new EmbeddedAccess(exchange),
                        0,
                        (stage, done, total) -> {})
                .run();
    }

    private List<String> lines(String out, String file) throws IOException {
        List<String> lines = Files.readAllLines(folder.resolve(out).resolve(file));
        return lines.subList(1, lines.size());
    }

    @Test
    void shouldRunTheSameFlowAgainBesideWhatRestsFromTheFirst() throws IOException {
        fixture.rows(SELL_AND_BUY);
        assertNull(run("first").log().earlier());

        RunSummary second = run("second");

        assertEquals(
                new RunSummary.Earlier("FLOW-2", 1, DAY.toNanos()), second.log().earlier());
        assertEquals(0, second.rejected());
        assertEquals(List.of("1,3000,ABC,10.05,40,1,1,B"), lines("first", "trades.csv"));
        assertEquals(
                List.of("1," + (DAY.toNanos() + 3000) + ",ABC,10.05,40,1,1,B"),
                lines("second", "trades.csv"),
                "the buyer meets the order that rests from the first flow, a day later");
        assertEquals(List.of("ABC,S,10.05,1,20,20", "ABC,S,10.05,1,100,100"), lines("second", "book.csv"));
        assertEquals(1, second.symbols().get("ABC").trades());
        assertEquals("FLOW-3", run("third").log().earlier().participant());
    }

    @Test
    void shouldTakeInstrumentsAsTheyAreAndDefineNewOnes() throws IOException {
        fixture.rows(SELL_AND_BUY);
        run("first");
        fixture.files(
                RunFixture.HEADER
                        + "9000,PHASE,NEW,,,,CONTINUOUS,,,\n9001,NEW,NEW,,1,B,,,7,5\n9002,NEW,ABC,,2,B,,,10.05,10\n",
                "symbol,price_decimals,tick_size,qty_decimals,lot_size\nNEW,0,1,0,1\nABC,2,0.01,0,1\n");

        RunSummary second = run("second");

        assertEquals(
                new RunSummary.Earlier("FLOW-2", 1, 0), second.log().earlier(), "its times follow the first flow's");
        assertEquals(List.of("1,9002,ABC,10.05,10,2,1,B"), lines("second", "trades.csv"));
        assertEquals(List.of("ABC,S,10.05,1,50,50", "NEW,B,7,1,5,5"), lines("second", "book.csv"));
    }

    @Test
    void shouldTakeTheTickAndLotOfTheExchangeOnlyIfAllRowsFit() throws IOException {
        String header = "time_ns,action,symbol,cl_ord_id,side,type,price,qty,peg_offset\n";
        String columns = "symbol,price_decimals,tick_size,qty_decimals,lot_size\n";
        fixture.files(
                header + "1,PHASE,ABC,,,CONTINUOUS,,,\n2,NEW,ABC,1,S,,10.25,300,\n", columns + "ABC,2,0.25,0,100\n");
        run("first");
        String buy = header + "3,NEW,ABC,1,B,,10.50,100,\n";
        String finer = columns + "ABC,2,0.01,0,1\n";
        for (String misfit : List.of(",10.01,100,", ",10.00,150,", "PEGGED,10.00,100,1")) {
            fixture.files(buy + "4,NEW,ABC,2,B," + misfit + "\n", finer);
            String problem =
                    assertThrows(IOException.class, () -> run("second")).getMessage();
            assertTrue(problem.contains("lot_size 1 instead of 100, and row 2 does not fit"), problem);
        }

        fixture.files(buy, finer);
        assertEquals("FLOW-2", run("second").log().earlier().participant());
        assertEquals(List.of("ABC,S,10.25,1,200,200"), lines("second", "book.csv"));
    }

    @Test
    void shouldNameWhatDiffersInAnInstrument() throws IOException {
        fixture.rows(SELL_AND_BUY);
        run("first");
        Files.writeString(
                fixture.instruments(),
                "symbol,price_decimals,tick_size,qty_decimals,lot_size,min_qty\nABC,2,0.05,0,1,10\n");

        IOException refusal = assertThrows(IOException.class, () -> run("second"));

        assertEquals(
                "an earlier flow has defined ABC otherwise; this one has tick_size 0.05 instead of 0.01, min_qty 10"
                        + " instead of 1. Change the instruments file, or run the flow on a new cluster or folder",
                refusal.getMessage());
    }

    @Test
    void shouldLeaveAnExchangeAloneThatNoFlowHasSetUp() throws IOException {
        fixture.rows(SELL_AND_BUY);
        try (EmbeddedExchange embedded = EmbeddedExchange.launch(exchange);
                ExchangeConnection connection = embedded.connect("DESK", new ConnectionListener() {})) {
            connection.sendGenesis(GenesisParameters.of(1, ClockMode.LOG, "DESK"));
            embedded.takeSnapshot(Duration.ofSeconds(10));
        }

        IOException refusal = assertThrows(IOException.class, () -> run("flow"));

        assertEquals(
                "the exchange was set up by DESK with clock mode LOG, not by a flow, which brings its own times; run the"
                        + " flow on a new cluster or folder",
                refusal.getMessage());
    }

    @Test
    void shouldBeTheFirstWhereNothingButItsGenesisHasArrived() throws IOException {
        fixture.rows(SELL_AND_BUY);
        try (EmbeddedAccess access = new EmbeddedAccess(exchange);
                MarketClient client = new MarketClient(access, "FLOW")) {
            client.begin(FlowGenesis.parameters(1000));
        }

        assertNull(run("flow").log().earlier());

        assertEquals(List.of("1,3000,ABC,10.05,40,1,1,B"), lines("flow", "trades.csv"));
        assertEquals("FLOW-2", run("second").log().earlier().participant());
    }
}
