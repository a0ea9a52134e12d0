package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.flow.imports.MboImporter.PriceFormat;

/** What flags, publishers, times and missing values of a record make of it. */
final class MboRecordsTest {
    private static final String HEADER = "ts_event,action,side,price,size,order_id,flags,symbol\n";

    @TempDir
    private Path folder;

    private Imported imported(final String table, final String... symbols) throws IOException {
        return Imported.verified(
                folder,
                "mbo.csv",
                Imported.bytes(table),
                file -> new MboImporter(file, Set.of(symbols), PriceFormat.AUTO, 2));
    }

    /** What comes behind the first phase. */
    private List<String> deeds(final String rows) throws IOException {
        final List<String> deeds = imported(HEADER + rows).deeds();
        return deeds.subList(1, deeds.size());
    }

    @Test
    void shouldReplaceTheSideByEachTopOfBook() throws IOException {
        assertEquals(
                List.of(
                        "NEW,GOOG,1,B,LIMIT,,10.01,300",
                        "NEW,GOOG,9,S,LIMIT,,10.03,50",
                        "CANCEL,GOOG,1,,,,,",
                        "NEW,GOOG,2,B,LIMIT,,9.99,100"),
                deeds("""
                        1,A,B,10.01,300,1,194,GOOG
                        1,A,A,10.03,50,9,194,GOOG
                        2,A,B,9.99,100,2,194,GOOG
                        """));
    }

    @Test
    void shouldEmptyTheSideByATopOfBookWithoutPriceOrSize() throws IOException {
        final String rows = """
                1,A,B,10010000000,300,1,194,GOOG
                1,A,A,10020000000,50,2,194,GOOG
                2,A,B,9223372036854775807,0,0,194,GOOG
                3,A,A,,0,0,194,GOOG
                4,A,A,10020000000,70,3,194,GOOG
                5,A,A,10020000000,0,3,194,GOOG
                """;

        assertEquals(
                List.of(
                        "NEW,GOOG,1,B,LIMIT,,10.01,300",
                        "NEW,GOOG,2,S,LIMIT,,10.02,50",
                        "CANCEL,GOOG,1,,,,,",
                        "CANCEL,GOOG,2,,,,,",
                        "NEW,GOOG,3,S,LIMIT,,10.02,70",
                        "CANCEL,GOOG,3,,,,,"),
                deeds(rows));
    }

    /** The bid moves first; the offer that it passes is gone, and must not trade. */
    @Test
    void shouldNotTradeWithATopOfBookThatIsOutOfDate() throws IOException {
        final Imported imported = imported(HEADER + """
                1,A,B,10.01,300,0,194,GOOG
                1,A,A,10.02,50,0,194,GOOG
                2,A,B,10.02,300,0,66,GOOG
                2,A,A,10.04,50,0,194,GOOG
                """);

        assertEquals(0, imported.summary().verification().otherTrades());
        assertEquals(
                List.of("NEW", "NEW", "CANCEL", "CANCEL", "NEW", "NEW"),
                imported.deeds().stream().skip(1).map(row -> row.split(",")[0]).toList());
    }

    @Test
    void shouldRebuildTheBookFromASnapshot() throws IOException {
        final Imported imported = imported("""
                ts_recv,ts_event,action,side,price,size,order_id,flags,symbol
                50,40,A,B,10.01,300,1,128,ABC
                100,70,R,N,,0,0,40,ABC
                100,20,A,B,10.00,5,2,40,ABC
                100,10,A,B,10.01,300,1,168,ABC
                100,10,A,B,10.01,200,1,168,ABC
                120,110,C,B,10.01,200,1,128,ABC
                """);

        assertEquals(
                List.of(
                        "40,PHASE,ABC,,,CONTINUOUS,,,",
                        "40,NEW,ABC,1,B,LIMIT,,10.01,300",
                        "100,MASS_CANCEL,ABC,,,,,,",
                        "100,NEW,ABC,2,B,LIMIT,,10.00,5",
                        "100,NEW,ABC,1,B,LIMIT,,10.01,300",
                        "100,REDUCE,ABC,1,,,,,100",
                        "110,CANCEL,ABC,1,,,,,"),
                imported.rows());
        assertEquals(0, imported.summary().counts().timesMovedForward);
    }

    @Test
    void shouldTakeAPriceLevelForOneOrderWithItsTotal() throws IOException {
        final long id = ImportedMarket.FIRST_NEW_ID;

        assertEquals(
                List.of(
                        "NEW,ABC," + id + ",B,LIMIT,,10.01,300",
                        "NEW,ABC," + (id + 1) + ",B,LIMIT,,10.00,70",
                        "REDUCE,ABC," + id + ",,,,,200",
                        "CANCEL,ABC," + (id + 1) + ",,,,,"),
                deeds("""
                        1,A,B,10.01,300,0,144,ABC
                        1,A,B,10.00,70,0,144,ABC
                        2,A,B,10.01,100,0,144,ABC
                        3,C,B,10.00,70,0,144,ABC
                        """));
    }

    @Test
    void shouldPassOverOrdersWithoutPriceOrSizeAndEndThoseThatAreModifiedToNothing() throws IOException {
        final Imported imported = imported(HEADER + """
                1,A,B,10.01,300,1,128,ABC
                1,A,B,NaN,300,2,128,ABC
                1,A,B,10.00,0,3,128,ABC
                1,A,B,10.00,4294967295,4,128,ABC
                2,M,B,,100,1,128,ABC
                2,C,B,10.01,0,1,128,ABC
                3,F,B,,100,1,128,ABC
                3,M,B,10.01,0,1,128,ABC
                """);

        assertEquals(
                List.of(
                        "NEW,ABC,1,B,LIMIT,,10.01,300",
                        "NEW,ABC," + ImportedMarket.FIRST_AGGRESSOR_ID + ",S,LIMIT,IOC,10.01,100",
                        "CANCEL,ABC,1,,,,,"),
                imported.deeds().subList(1, 4));
        assertEquals(4, imported.rows().size());
        assertEquals(1, imported.count("A", Outcome.NO_PRICE));
        assertEquals(2, imported.count("A", Outcome.NO_QUANTITY));
        assertEquals(1, imported.count("M", Outcome.NO_PRICE));
        assertEquals(1, imported.count("C", Outcome.NO_QUANTITY));
        assertEquals(0, imported.summary().counts().executionsAtOtherPrices);
    }

    @Test
    void shouldGiveEveryPublisherItsOwnBook() throws IOException {
        final String table = """
                ts_event,action,side,price,size,order_id,publisher_id,symbol
                1,T,B,10.01,1,0,37,GOOG
                1,A,B,10.01,300,1,38,GOOG
                1,A,A,10.01,300,1,39,GOOG
                2,R,N,,0,0,38,GOOG
                3,C,A,10.01,300,1,39,GOOG
                """;

        assertEquals(
                List.of("GOOG", "GOOG", "GOOG@39", "GOOG@39", "GOOG", "GOOG@39"),
                imported(table).deeds().stream().map(row -> row.split(",")[1]).toList());
        assertEquals(2, imported(table, "GOOG").summary().instrumentCount());
        final Imported one = imported(table, "GOOG@39");
        assertEquals(1, one.count("A", Outcome.OTHER_SYMBOL));
        assertEquals("CANCEL,GOOG@39,1,,,,,", one.deeds().get(2));
    }

    @Test
    void shouldShortenTheNameOfAPublishersBook() throws IOException {
        final String symbol = "A".repeat(23);
        final Imported imported = imported("""
                ts_event,action,side,price,size,order_id,publisher_id,symbol
                1,A,B,10.01,300,1,38,SYMBOL
                1,A,B,10.01,300,1,39,SYMBOL
                """.replace("SYMBOL", symbol));

        assertEquals(2, imported.summary().instrumentCount());
        assertEquals(1, imported.summary().counts().symbolsRenamed);
        assertEquals(0, imported.summary().verification().rejectedRows());
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1",
        "1718026200, 1718026200000000000",
        "1718026200.5, 1718026200500000000",
        "1718026200123, 1718026200123000000",
        "1718026200123.25, 1718026200123250000",
        "1718026200123456, 1718026200123456000",
        "1718026200123456789, 1718026200123456789",
        "2024-06-10T13:30:00Z, 1718026200000000000",
        "2024-06-10T13:30:00.000000001, 1718026200000000001",
        "2024-06-10 13:30:00.000000000+00:00, 1718026200000000000",
        "2024-06-10 15:30:00+02:00, 1718026200000000000"
    })
    void shouldRecogniseTheUnitOfTimes(final String text, final String nanoseconds) throws IOException {
        final Imported imported = imported(HEADER + text + ",A,B,10.01,300,1,128,ABC\n");

        assertEquals(nanoseconds, imported.rows().get(0).split(",")[0]);
    }
}
