package org.tallystick.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.run.EngineRunner;
import org.tallystick.flow.run.FlowRun;

/** Text that a spreadsheet would take for a formula, in the files of a flow and of its run. */
final class SpreadsheetTextTest {
    @TempDir
    private Path folder;

    static Stream<Arguments> texts() {
        return Stream.of(
                Arguments.of("=1+1", "'=1+1"),
                Arguments.of("+x", "'+x"),
                Arguments.of("-5", "'-5"),
                Arguments.of("@SUM(1)", "'@SUM(1)"),
                Arguments.of("'=1", "''=1"),
                Arguments.of("''-1", "'''-1"),
                Arguments.of("'a", "'a"),
                Arguments.of("'", "'"),
                Arguments.of("a=1", "a=1"),
                Arguments.of("=\"x\"", "\"'=\"\"x\"\"\""));
    }

    @ParameterizedTest
    @MethodSource("texts")
    void shouldReadWhatItWrote(String text, String field) throws IOException {
        Path flow = folder.resolve("day.csv");
        Path beside = InstrumentsFile.beside(flow);
        Instruments instruments = spread(text, text);
        InstrumentsFile.write(beside, instruments);
        FlowRow row = new FlowRow();
        try (FlowWriter writer = FlowWriter.create(
                flow, instruments, NameTable.ofAccounts(text), FlowColumn.ACCOUNT, FlowColumn.CL_ORD_TEXT)) {
            row.clear();
            row.timeNs = 1_700_000_000_000_000_000L;
            row.action = FlowAction.PHASE;
            row.instrument = 0;
            row.phase = TradingPhase.CONTINUOUS;
            writer.write(row);
            for (int id = 1; id <= 2; id++) {
                row.clear();
                row.timeNs = 1_700_000_000_000_000_000L;
                row.action = FlowAction.NEW;
                row.instrument = 0;
                row.account = id == 1 ? 1 : FlowRow.ANONYMOUS;
                row.clOrdId = id;
                row.clOrdText = id == 1 ? text : "";
                row.side = id == 1 ? Side.BUY : Side.SELL;
                row.price = -150;
                row.qty = 3 - id;
                writer.write(row);
            }
        }

        assertEquals(
                "1700000000000000000,NEW,%1$s,%1$s,1,B,LIMIT,-1.50,2,%1$s".formatted(field),
                Files.readAllLines(flow).get(2));
        assertEquals(instruments.all(), InstrumentsFile.read(beside).all());
        try (FlowReader reader = FlowReader.open(flow, instruments)) {
            assertTrue(reader.read(row) && reader.read(row));
            assertEquals(List.of(text, text), List.of(reader.accounts().name(row.account), row.clOrdText));
        }
        new EngineRunner(new FlowRun(flow, beside, folder.resolve("run"), 1), (stage, done, total) -> {}).run();
        for (String file : List.of("trades.csv", "book.csv", "depth.csv")) {
            String line = ","
                    + Files.readAllLines(folder.resolve("run").resolve(file)).get(1);
            assertTrue(line.contains("," + field + ",") && line.contains(",-1.50,"), line);
        }
    }

    @Test
    void shouldKeepANameWithCommasTabsAndLineEnds() throws IOException {
        for (String name : List.of("Acme, Inc.", "\t=1", "\r=1", "a\nb")) {
            InstrumentsFile.write(folder.resolve("instruments.csv"), spread("A", name));

            assertEquals(
                    name,
                    InstrumentsFile.read(folder.resolve("instruments.csv"))
                            .get(0)
                            .name());
        }
    }

    @Test
    void shouldReadTextWithoutAnApostropheAsItIs() throws IOException {
        Path file = Files.writeString(
                folder.resolve("instruments.csv"),
                "symbol,price_decimals,tick_size,qty_decimals,lot_size,name\n=A,2,0.01,0,1,'tis\n");

        InstrumentSpec spec = InstrumentsFile.read(file).get(0);

        assertEquals(List.of("=A", "'tis"), List.of(spec.symbol(), spec.name()));
    }

    private static Instruments spread(String symbol, String name) {
        return new Instruments(List.of(InstrumentSpec.of(symbol, 2, 1, 0, 1)
                .sized(1, 1, 1, 1_000)
                .described(name, InstrumentKind.SPREAD, FlowRow.ABSENT)));
    }
}
