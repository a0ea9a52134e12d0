package org.tallystick.archive.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.dump.CommandDump;
import org.tallystick.archive.dump.DumpFilter;
import org.tallystick.archive.dump.DumpFormat;
import org.tallystick.archive.dump.EventDump;
import org.tallystick.archive.dump.RowOutput;
import org.tallystick.archive.replay.BookCsv;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.store.FileFormat;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.TradingPhase;

/** Users' text that a spreadsheet would take for a formula gets an apostrophe in CSV, and nowhere else. */
@Tag("slow")
final class SpreadsheetTextTest {
    private static final List<String> TEXTS =
            List.of("=SYM", "+description", "@firm", "-account", "=session", "=1+1", "'=2", "@SUM(1)");

    private static Scenario node;

    @TempDir
    private Path folder;

    @BeforeAll
    static void record() {
        node = new Scenario(ClockMode.LOG).open(genesis -> genesis.rulesVersion = 2);
        ScenarioClient operator = node.client(Scenario.OPERATOR, "main");
        operator.defineParticipant(2, "@firm", 1);
        operator.defineAccount(1, 2, "-account");
        operator.defineInstrument(1, "=SYM", "+description", InstrumentKind.SPREAD, 2, 1, 0, 1, 1, 1_000);
        operator.tradingPhase(1, TradingPhase.CONTINUOUS);
        ScenarioClient trader = node.client("@firm", "=session");
        trader.order(1).account(1).id(1).text("=1+1").buy(5).limit(-150).send();
        trader.order(1)
                .account(1)
                .id(2)
                .text("'=2")
                .selfTrade(SelfTradePrevention.NONE)
                .sell(2)
                .limit(-150)
                .send();
        trader.order(1).account(1).id(3).text("'plain").sell(2).limit(100).send();
        trader.alert().account(1).on(1).whenAtOrAbove(5).note("@SUM(1)").send();
    }

    @Test
    void shouldMarkTextInExportedCsv() throws IOException {
        assertMarked(exported(FileFormat.CSV));
    }

    @Test
    void shouldMarkTextInDumpedCsv() throws IOException {
        assertMarked(dumped(DumpFormat.CSV));
    }

    @Test
    void shouldLeaveOtherFormatsAlone() throws IOException {
        for (String json : List.of(exported(FileFormat.JSONL), dumped(DumpFormat.JSONL))) {
            TEXTS.forEach(text -> assertTrue(json.contains(":\"" + text + '"'), text));
        }
        assertFalse(dumped(DumpFormat.TEXT).contains("'=SYM"));
    }

    @Test
    void shouldMarkTheSymbolOfABook() throws IOException {
        BookCsv.write(node.engine(), List.of(), folder.resolve("book.csv"));

        assertEquals(
                "'=SYM,B,-1.50,1,3,3",
                Files.readAllLines(folder.resolve("book.csv")).get(1));
    }

    private static void assertMarked(String csv) {
        List<String> fields = List.of(csv.replace("\"", "").split("[,\n]"));
        TEXTS.forEach(text -> assertTrue(fields.contains("'" + text), text));
        assertTrue(fields.containsAll(List.of("-1.50", "'plain")));
        assertEquals(
                List.of(),
                fields.stream()
                        .filter(field -> field.matches("[=+@].*|-\\D.*|'-\\d.*|''plain"))
                        .toList());
    }

    private String exported(FileFormat format) throws IOException {
        List<String> tables = new ArrayList<>(
                List.of("trade_tape", "order_life", "order_status", "market_stats", "candles", "participant_activity"));
        ExportTable.OF_EVENTS.forEach(table -> tables.add(table.tableName()));
        Path to = Files.createDirectories(folder.resolve("a;b '" + format));
        Files.writeString(to.resolve("book_levels.csv.unfinished"), "of an export that was killed");
        StringBuilder all = new StringBuilder();
        FileExport.Request request = new FileExport.Request(format, tables, 0, 0, 60, Long.MIN_VALUE, Long.MAX_VALUE);
        for (FileExport.Written file : new FileExport(to, request, JobProgress.NONE).run(node, () -> false)) {
            all.append(Files.readString(file.path()));
        }
        try (Stream<Path> files = Files.list(to)) {
            assertEquals(tables.size(), files.count());
        }
        return all.toString();
    }

    private String dumped(DumpFormat format) throws IOException {
        Path events = folder.resolve("events-" + format);
        Path commands = folder.resolve("commands-" + format);
        try (RowOutput ofEvents = RowOutput.to(events);
                RowOutput ofCommands = RowOutput.to(commands)) {
            new EventDump(node, new DumpFilter(), format).run(ofEvents, JobProgress.NONE);
            new CommandDump(node, new DumpFilter(), format).run(ofCommands, JobProgress.NONE);
        }
        return Files.readString(events) + Files.readString(commands);
    }
}
