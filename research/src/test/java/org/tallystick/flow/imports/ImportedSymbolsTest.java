package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.InstrumentsFile;

/** Recorded symbols that the exchange would reject. */
final class ImportedSymbolsTest {
    @TempDir
    private Path folder;

    /** One order in each symbol; the flow is run, and must have no rejects. */
    private Imported imported(List<String> symbols, String... wanted) throws IOException {
        StringBuilder table = new StringBuilder("ts_event,action,side,price,size,order_id,symbol\n");
        symbols.forEach(symbol -> table.append("1767609000,A,B,80.10,1,11,\"")
                .append(symbol.replace("\"", "\"\""))
                .append("\"\n"));
        Imported imported = Imported.verified(
                folder,
                "mbo.csv",
                Imported.bytes(table.toString()),
                file -> new MboImporter(file, Set.of(wanted), MboImporter.PriceFormat.AUTO, 2));
        assertEquals(0, imported.summary().verification().rejectedRows());
        return imported;
    }

    private List<InstrumentSpec> instruments() throws IOException {
        return InstrumentsFile.read(folder.resolve("flow.instruments.csv")).all();
    }

    private List<String> symbols() throws IOException {
        return instruments().stream().map(InstrumentSpec::symbol).toList();
    }

    @Test
    void shouldReplaceABlankAndSaySo() throws IOException {
        Imported imported = imported(List.of("OIL FMK0026!", "GAS"), "OIL FMK0026!");

        assertEquals(List.of("OIL_FMK0026!"), symbols());
        assertEquals(
                List.of("renamed the symbol \"OIL FMK0026!\" to OIL_FMK0026!"),
                imported.summary().counts().remarks);
    }

    @Test
    void shouldKeepSymbolsApartAndEachRecordedOneAsTheName() throws IOException {
        List<String> recorded = List.of(
                "A B",
                "A_B",
                "A,B",
                "A   B",
                "\u8305\u53f0",
                "\u5e73\u5b89",
                "=1 + \"1\"",
                "BRN FMK0026_OMCE0000080002032624",
                "BRN FMK0026_OMCE0000080002032625");

        imported(recorded);

        assertEquals(recorded.size(), Set.copyOf(symbols()).size());
        assertEquals(recorded, instruments().stream().map(InstrumentSpec::name).toList());
    }

    @Test
    void shouldShortenASymbolAlikeInEveryFile() throws IOException {
        String option = "BRN FMK0026_OMCE0000080002032624";
        imported(List.of(option));
        String alone = symbols().get(0);

        imported(List.of(option.replace('8', '9'), option));

        assertEquals(alone, symbols().get(1));
        assertTrue(alone.matches("BRN_FMK0026_OMCE0~[0-9A-F]{6}"), alone);
    }

    @Test
    void shouldTellOnlyTheFirstOfManyRenamings() throws IOException {
        ImportCounts counts = imported(
                        IntStream.range(0, 50).mapToObj(i -> "SPY   C" + i).toList())
                .summary()
                .counts();

        assertEquals(50, counts.symbolsRenamed);
        assertEquals(11, counts.remarks.size());
        assertTrue(counts.remarks.get(10).contains("column name"), counts.remarks::toString);
    }

    @Test
    void shouldRenameInOtherFormatsToo() throws IOException {
        Imported imported = Imported.verified(
                folder,
                "itch",
                new ItchFile().add(1, 1, 'B', 100, "BRK A", 10_000).bytes(),
                file -> new ItchImporter(file, Set.of(), LocalDate.of(2019, 1, 30), ZoneOffset.UTC));

        assertEquals(List.of("BRK_A"), symbols());
        assertEquals(0, imported.summary().verification().rejectedRows());
    }
}
