package org.tallystick.flow.paper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.imports.FlowImport;
import org.tallystick.flow.imports.ImportTerms;
import org.tallystick.flow.imports.Importer;
import org.tallystick.flow.imports.crypto.CryptoFormat;
import org.tallystick.flow.imports.crypto.CryptoImporter;

final class MoneyCheckTest {
    private static final String BTC = "BTC-USDT-SWAP";
    private static final String ETH = "ETH-USDT-SWAP";

    private Path source;
    private Path flow;

    @BeforeEach
    void nameFiles(@TempDir Path folder) {
        source = folder.resolve("levels.csv");
        flow = folder.resolve("flow.csv");
    }

    @Test
    void shouldStopUntilEachContractHasAMultiplier() throws IOException {
        imported(levels("okex-swap", BTC, ETH));
        assertStops("--multiplier " + BTC + "=SIZE", () -> play(PaperFlow.of(flow)));
        assertStops(
                "--multiplier " + ETH + "=SIZE",
                () -> play(PaperFlow.of(flow).contracts(Map.of(BTC, BigDecimal.ONE), Map.of())));
        play(PaperFlow.of(flow).contracts(Map.of(ImportTerms.ALL, BigDecimal.TEN), Map.of()));

        addColumn("multiplier", "0.01");
        play(PaperFlow.of(flow));
        imported(levels("okex-swap", BTC).withTerms(ImportTerms.parse(List.of(), List.of(), List.of("1"), List.of())));
        play(PaperFlow.of(flow));
    }

    @Test
    void shouldStopPaperTradingOnATemporaryImportToo() {
        assertStops(
                "--multiplier",
                () -> PaperExchange.launch(PaperFlow.of(levels("okex-swap", BTC), source))
                        .close());
    }

    @ParameterizedTest
    @CsvSource({"bitmex, XBTUSD, inverse", "bybit, BTCUSD, inverse", "bitmex, ETHUSD, quanto"})
    void shouldStopOnAContractThatIsNotLinear(String venue, String symbol, String kind) throws IOException {
        imported(levels(venue, symbol));
        assertStops(
                kind + " contract", () -> play(PaperFlow.of(flow).contracts(Map.of(symbol, BigDecimal.TEN), Map.of())));

        Path instruments = InstrumentsFile.beside(flow);
        Files.writeString(instruments, Files.readString(instruments).replace(kind, "linear"));
        play(PaperFlow.of(flow));
    }

    @ParameterizedTest
    @CsvSource({"BTCUSDT, ETHBTC, BTC", "BTC-USD, BTC-EUR, EUR"})
    void shouldNotAddUpPairsOfDifferentCurrencies(String first, String second, String currency) throws IOException {
        imported(levels("other", first, second));
        assertStops("--currency SYMBOL=CODE", () -> play(PaperFlow.of(flow)));
        assertStops("--currency SYMBOL=CODE", () -> play(PaperFlow.of(flow).contracts(Map.of(), Map.of("", "USD"))));
        play(PaperFlow.of(flow).contracts(Map.of(), Map.of(first, "USD", second, currency)));

        imported(levels("other", first, "SOLUSDC", "GBTC"));
        play(PaperFlow.of(flow));
    }

    @Test
    void shouldStopOnADoubtThatTheInstrumentsFileStores() throws IOException {
        String harmless = "levels.csv: unknown column \"\"note\"\" is ignored";
        imported(levels("other", "ABC"));
        addColumn("import_warnings", '"' + harmless + '"');
        play(PaperFlow.of(flow));

        imported(levels("other", "ABC"));
        addColumn("import_warnings", '"' + harmless + " | rates.csv row 1: ABC pays 1 %, give --rate-unit percent\"");
        assertStops(
                "needs a new import: rates.csv row 1: ABC pays 1 %, give --rate-unit", () -> play(PaperFlow.of(flow)));
    }

    @Test
    void shouldNeedCashToPayRecordedFundingInPaperTrading() throws IOException {
        imported(levels("other", "ABC"));
        addColumn("kind", "PERPETUAL");
        try (PaperFlow paper = PaperFlow.of(flow)) {
            assertStops("--cash", () -> paper.checkMoney(false));
            paper.money(PaperMoney.of("USD", BigDecimal.TEN)).checkMoney(false);
        }
    }

    @Test
    void shouldStopOnALatencyFileOfAnotherDay() throws IOException {
        imported(levels("other", "ABC"));
        Path file = Files.write(
                flow.resolveSibling("latency.csv"),
                List.of("time,feed_ms", "2025-01-05 08:00,2", "2025-01-05 09:00,3"));
        BacktestConfig config = BacktestConfig.DEFAULT.latency(Latency.read(file, warning -> {}));
        assertStops(
                "--latency-ns",
                () -> Backtest.launch(PaperFlow.of(flow), config).close());
    }

    private static void assertStops(String text, Executable start) {
        String message = assertThrows(IOException.class, start).getMessage();
        assertTrue(message.contains(text), message);
    }

    private Importer levels(String venue, String... symbols) throws IOException {
        List<String> rows = new ArrayList<>(List.of("exchange,symbol,timestamp,is_snapshot,side,price,amount"));
        for (String symbol : symbols) {
            rows.add(venue + "," + symbol + ",1767603600000000,true,bid,64000.1,350");
        }
        return new CryptoImporter(CryptoFormat.TARDIS, Files.write(source, rows), null, Set.of(), null);
    }

    private void imported(Importer importer) throws IOException {
        new FlowImport(importer, source, flow, (stage, done, total) -> {}).run();
    }

    private void addColumn(String name, String value) throws IOException {
        List<String> rows = new ArrayList<>(Files.readAllLines(InstrumentsFile.beside(flow)));
        rows.replaceAll(row -> row + "," + (row.startsWith("symbol,") ? name : value));
        Files.write(InstrumentsFile.beside(flow), rows);
    }

    private static void play(PaperFlow paper) throws IOException {
        try (Backtest test = Backtest.launch(paper, BacktestConfig.DEFAULT)) {
            test.step(Long.MAX_VALUE);
            assertEquals(
                    paper.instruments().count(), test.feed().market().books().size());
        }
    }
}
