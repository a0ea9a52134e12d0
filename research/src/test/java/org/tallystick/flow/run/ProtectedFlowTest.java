package org.tallystick.flow.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.EventText;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.events.SharesSetDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.NameTable;
import org.tallystick.node.Durability;

/** Flows with quotes, limits, bands, calendars and busts, in the engine alone and in a whole exchange. */
final class ProtectedFlowTest {
    private static final Path DAY = Path.of("src/test/resources/protected-day.csv");
    private static final String BANDED =
            "symbol,price_decimals,tick_size,qty_decimals,lot_size,price_band_pct\nABC,2,0.01,0,1,10\n";
    private static final FlowRun.Listener SILENT = (stage, done, total) -> {};

    @TempDir
    private Path folder;

    private RunFixture fixture;

    @BeforeEach
    void begin() throws IOException {
        fixture = new RunFixture(folder).files(Files.readString(DAY), RunFixture.INSTRUMENTS);
    }

    private FlowRun into(String out, FlowProtection protection) {
        return new FlowRun(
                fixture.flow(), fixture.instruments(), folder.resolve(out), 2, protection, FlowRun.ANY_RULES);
    }

    private EmbeddedAccess exchange() {
        return new EmbeddedAccess(
                EmbeddedConfig.defaults().durability(Durability.MEMORY).folder(folder.resolve("exchange")));
    }

    private RunSummary runInExchange(String out, FlowProtection protection) throws IOException {
        return new SessionRunner(into(out, protection), this::exchange, 0, SILENT).run();
    }

    private List<String> lines(String out, String file) throws IOException {
        return Files.readAllLines(folder.resolve(out).resolve(file)).stream()
                .skip(1)
                .toList();
    }

    private static long ns(String time) {
        return EngineTime.parse(time);
    }

    private FlowProtection calendar(String text) throws IOException {
        return new FlowProtection(Files.writeString(folder.resolve("market.calendar"), text), false);
    }

    @Test
    void shouldGiveTheSameFilesInAnExchangeAndMoveALaterFlowWithItsStepsAndTrades() throws IOException {
        RunSummary engine = fixture.runEngine(2);
        RunSummary first = runInExchange("first", FlowProtection.NONE);
        RunSummary second = runInExchange("second", FlowProtection.NONE);

        assertEquals(
                List.of(
                        "1," + ns("2026-01-05T08:30:00Z") + ",ABC,10.05,100,1,11,N",
                        "2," + ns("2026-01-05T09:20:00Z") + ",ABC,10.30,1,4,2,N"),
                fixture.engine("trades.csv"));
        assertEquals(List.of("2," + ns("2026-01-05T09:30:00Z") + ",ABC,10.30,1,4,2"), fixture.engine("busts.csv"));
        assertEquals(Map.of(RejectReason.LIMIT_EXCEEDED, 1L, RejectReason.BLOCKED, 1L), engine.rejectedByReason());
        assertEquals(
                new RunSummary.Traded(1, "100", "1005.00"), engine.symbols().get("ABC"));
        assertEquals(0, engine.openOrders());
        assertTrue(Files.readString(fixture.engineFile("summary.json")).contains("busted_trades"));
        for (String file : List.of("trades.csv", "busts.csv", "depth.csv")) {
            assertEquals(fixture.engine(file), lines("first", file), file);
        }
        assertEquals(engine.marketHash(), first.marketHash());
        assertEquals(engine.rejectedByReason(), first.rejectedByReason());

        assertEquals(engine.rejectedByReason(), second.rejectedByReason());
        assertEquals(engine.symbols(), second.symbols());
        assertEquals(List.of("2," + ns("2026-01-06T09:30:00Z") + ",ABC,10.30,1,4,2"), lines("second", "busts.csv"));
        assertEquals(0, second.openOrders());
    }

    @Test
    void shouldFollowACalendarFileForAsLongAsTheFlowLasts() throws IOException {
        fixture.files(RunFixture.HEADER + """
                2026-01-05 07:59,NEW,ABC,,1,B,,,10,5
                2026-01-05 08:00,NEW,ABC,,2,B,,,10,5
                2026-01-13 08:00,NEW,ABC,,3,B,,GTC,9,5
                2026-07-04 12:00,NEW,ABC,,4,S,,,9,5
                2026-07-06 07:00,NEW,ABC,,5,S,,,9,5
                """, RunFixture.INSTRUMENTS);

        RunSummary summary = new EngineRunner(
                        into("out", calendar("zone: Europe/Berlin\nday:\n09:00-17:30 continuous")), SILENT)
                .run();

        assertEquals(5, summary.rows());
        assertEquals(Map.of(RejectReason.NOT_ALLOWED_IN_PHASE, 2L), summary.rejectedByReason());
        assertEquals(List.of("1," + ns("2026-07-06T07:00:00Z") + ",ABC,9.00,5,3,5,S"), lines("out", "trades.csv"));
    }

    @Test
    void shouldRefuseACalendarFileThatEndsBeforeTheFlow() throws IOException {
        FlowRun run = into("out", calendar("zone: UTC\nuntil: 1990-01-01\nday:\n09:00-17:30 continuous"));

        IOException refusal = assertThrows(IOException.class, new EngineRunner(run, SILENT)::run);

        assertTrue(
                refusal.getMessage().contains("market.calendar: it has no trading day near 2026-01-05"),
                refusal::getMessage);
    }

    @Test
    void shouldKeepTheBandOfTheInstrumentsFileOnlyIfAsked() throws IOException {
        fixture.rows("""
                PHASE,ABC,,,,CONTINUOUS,,,
                NEW,ABC,,1,S,,,10.00,1
                NEW,ABC,,2,S,,,11.00,1
                NEW,ABC,,3,S,,,11.01,1
                NEW,ABC,,4,B,MARKET,,,3
                """);
        Files.writeString(fixture.instruments(), BANDED);

        assertEquals(3, fixture.runEngine(0).trades());
        assertEquals(
                2,
                new EngineRunner(into("out", new FlowProtection(null, true)), SILENT)
                        .run()
                        .trades());
    }

    @Test
    void shouldGiveUpTheReserveOnceBeforeAFlowCanMeetIt() throws IOException {
        Instruments instruments = InstrumentsFile.read(fixture.instruments());
        ImpliedRows implied = new ImpliedRows(instruments, FlowProtection.NONE);
        implied.after("FLOW-2", 1000);
        List<String> told = new ArrayList<>();
        EventText text = new EventText();
        FlowMarket market =
                new FlowMarket(instruments, NameTable.ofAccounts(), (seq, topic, id, buffer, offset, length) -> {
                    if (id == SharesSetDecoder.TEMPLATE_ID) {
                        told.add(text.event(id, buffer, offset));
                    }
                });
        FlowRow row = new FlowRow();
        for (long number : new long[] {1, 898_999, 899_000, 899_001}) {
            row.number = number;
            told.add("row " + number);
            implied.before(row).forEach(market::run);
        }

        assertEquals(
                List.of("row 1", "row 898999", "row 899000", "SHARES reserve=0% guaranteed=0%", "row 899001"), told);
    }

    @Test
    void shouldSayThatAnExchangeWithOlderRulesNeedsAnUpgrade() throws IOException {
        GenesisParameters usual = FlowGenesis.parameters(0);
        try (EmbeddedAccess access = exchange();
                MarketClient client = new MarketClient(access, FlowGenesis.OPERATOR)) {
            client.begin(usual.rulesVersion(2));
        }

        IOException refusal = assertThrows(IOException.class, () -> runInExchange("out", FlowProtection.NONE));

        assertTrue(
                refusal.getMessage()
                        .startsWith("row 3 needs version 3 of the rules, but the exchange follows version 2"),
                refusal::getMessage);
    }
}
