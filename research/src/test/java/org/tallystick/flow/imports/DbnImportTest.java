package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.flow.imports.FlowImport.Verification;
import org.tallystick.flow.imports.MboImporter.PriceFormat;

final class DbnImportTest {
    private static final long AGGRESSOR = ImportedMarket.FIRST_AGGRESSOR_ID;
    private static final long CENT = 10_000_000;
    private static final int DAY_ORDERS = 5;

    @TempDir
    private Path folder;

    private Imported imported(final byte[] bytes, final String name) throws IOException {
        return Imported.verified(folder, name, bytes, file -> new MboImporter(file, Set.of(), PriceFormat.AUTO, 2));
    }

    private static DbnFile day(final int version) {
        return DbnFile.of(version)
                .order('A', 'B', 1001 * CENT, 10, 1)
                .order('A', 'A', 1002 * CENT, 20, 2)
                .order('T', 'A', 1001 * CENT, 4, 0)
                .order('F', 'B', 1001 * CENT, 4, 1)
                .order('C', 'B', 1001 * CENT, 4, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldReadOrdersOfEveryVersion(final int version) throws IOException {
        for (final String name : List.of("day.dbn", "compressed.gz")) {
            final Imported imported = imported(day(version).bytes(), name);

            assertEquals(
                    List.of(
                            "PHASE,ABC,,,CONTINUOUS,,,",
                            "NEW,ABC,1,B,LIMIT,,10.01,10",
                            "NEW,ABC,2,S,LIMIT,,10.02,20",
                            "NEW,ABC," + AGGRESSOR + ",S,LIMIT,IOC,10.01,4"),
                    imported.deeds());
            assertEquals(String.valueOf(DbnFile.NOON), imported.rows().get(0).split(",")[0]);
            assertEquals(
                    new Verification(1, 1, 0, 0, 0, 0, null), imported.summary().verification());
        }
    }

    @Test
    void shouldNameInstrumentsAsOnTheDayOfTheRecord() throws IOException {
        final long tomorrow = DbnFile.NOON + 86_400_000_000_000L;
        final Imported imported = imported(
                DbnFile.of(3)
                        .order('A', 'B', CENT, 1, 1)
                        .order('A', 'B', CENT, 1, 2, 128, 7, tomorrow, 2)
                        .order('A', 'B', CENT, 1, 3, 128, 8, tomorrow, 2)
                        .bytes(),
                "days.dbn");

        assertEquals(
                List.of("NEW,ABC,1,B,LIMIT,,0.01,1", "NEW,XYZ,2,B,LIMIT,,0.01,1", "NEW,8,3,B,LIMIT,,0.01,1"),
                imported.deeds().stream().filter(row -> row.startsWith("NEW")).toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldUseStatusesAndSymbolMappingsOfLiveRecordingsAndCountTheRest(final int version) throws IOException {
        final Imported imported = imported(
                DbnFile.of(version, DbnFile.NO_SCHEMA)
                        .other(0x17, 80)
                        .symbolMapping(7, "LIVE")
                        .status(1)
                        .order('A', 'B', CENT, 1, 1)
                        .status(7)
                        .status(14)
                        .other(0x13, 400)
                        .status(8)
                        .bytes(),
                "live.dbn");

        assertEquals(
                List.of(
                        "PHASE,LIVE,,,PRE_OPEN,,,",
                        "NEW,LIVE,1,B,LIMIT,,0.01,1",
                        "PHASE,LIVE,,,CONTINUOUS,,,",
                        "PHASE,LIVE,,,HALTED,,,"),
                imported.deeds());
        assertEquals(3, imported.count("0x12", Outcome.MAPPED));
        assertEquals(1, imported.count("0x12", Outcome.NO_EFFECT));
        assertEquals(1, imported.count("0x13", Outcome.NO_EFFECT));
        assertEquals(1, imported.count("0x16", Outcome.MAPPED));
        assertEquals(1, imported.count("0x17", Outcome.NO_EFFECT));
    }

    private String refusal(final byte[] bytes) {
        final String message =
                assertThrows(IOException.class, () -> imported(bytes, "x")).getMessage();
        return message.replace(folder.resolve("x").toString(), "FILE");
    }

    @Test
    void shouldSayWhatToDoWithOtherFiles() {
        assertEquals(
                "FILE: has the schema trades, which has no single orders: get the data with the schema mbo",
                refusal(DbnFile.of(3, 4).bytes()));
        assertEquals(
                "FILE: is DBN of version 4, but only 1 to 3 can be read: save it as CSV with Databento's program dbn",
                refusal(DbnFile.of(4).bytes()));
        assertEquals(
                "FILE: is a DBZ file, which was before DBN: convert it with Databento's program, dbn FILE.dbz -o FILE.dbn",
                refusal(Imported.bytes("P*M\u0018\u0001\0\0\0DBZ\u0001")));
        final byte[] whole = day(3).bytes();
        assertEquals(
                "FILE: has DBN records without metadata: save them with Databento's program,"
                        + " dbn FILE --input-fragment --csv",
                refusal(Arrays.copyOfRange(whole, DbnFile.of(3).length(), whole.length)));
    }

    /** Bytes of the last record, which is a cancel. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0  | 3   | length: 12 bytes, but a record has 16 at least
            0  | 13  | length: 52 bytes, but a record of this type has 56
            0  | 20  | length: 80 bytes, but the file ends after 56
            1  | 5   | type: 5 is not one that a file of market by order has
            38 | 88  | action: byte 0x58 is not one of A, C, M, T, F, R, N
            39 | 0   | side: byte 0x00 is not one of A, B, N
            15 | 128 | time: after the year 2262
            """)
    void shouldNameTheRecordThatIsDamaged(final int at, final int value, final String problem) {
        final byte[] bytes = day(3).bytes();
        final int last = bytes.length - 56;
        bytes[last + at] = (byte) value;

        assertEquals("FILE record " + DAY_ORDERS + " at byte " + last + ": " + problem, refusal(bytes));
    }

    @Test
    void shouldNameTheOrderThatIsWrong() {
        final int first = DbnFile.of(3).length();

        assertEquals(
                "FILE record 1 at byte " + first + ": side: \"N\" is not A or B, which an order has",
                refusal(DbnFile.of(3).order('A', 'N', CENT, 1, 1).bytes()));
        assertEquals(
                "FILE record 1 at byte " + first + ": price: \"0.001000000\" is not a price with at most 2 decimals,"
                        + " as the import's options say",
                refusal(DbnFile.of(3).order('A', 'B', CENT / 10, 1, 1).bytes()));
    }

    @Test
    void shouldNameTheByteWhereTheMetadataAreDamaged() {
        final byte[] whole = DbnFile.of(3).bytes();

        assertEquals(
                "FILE byte 8: the metadata: 100 bytes, but the file ends after 12", refusal(Arrays.copyOf(whole, 20)));
        assertEquals(
                "FILE byte 116: the symbols: 71 bytes, but the file ends after 66", refusal(Arrays.copyOf(whole, 182)));
        final byte[] manySymbols = whole.clone();
        manySymbols[112] = 7;
        assertEquals(
                "FILE byte 542: the symbols: beyond the metadata, which end at byte " + whole.length,
                refusal(manySymbols));
        final byte[] noDate = whole.clone();
        Arrays.fill(noDate, 499, 503, (byte) 0);
        assertEquals("FILE byte 499: a symbol mapping with the date 0, which is not YYYYMMDD", refusal(noDate));
    }
}
