package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.imports.MboImporter.PriceFormat;
import org.tallystick.flow.imports.crypto.CryptoFormat;
import org.tallystick.flow.imports.crypto.CryptoImporter;

final class ImportTermsTest {
    private static final String HEADER = "ts_event,action,side,price,size,order_id,flags,symbol\n";

    @TempDir
    private Path folder;

    private static String bids(String symbol, String prices, int lot) {
        StringBuilder rows = new StringBuilder();
        int id = 0;
        for (String price : prices.split(" ")) {
            id++;
            rows.append("2026-01-05T15:00:00Z,A,B,%s,%d,%d,128,%s\n".formatted(price, id * lot, id, symbol));
        }
        return rows.toString();
    }

    private static ImportTerms ticks(String... ticks) {
        return ImportTerms.parse(List.of(ticks), List.of(), List.of(), List.of());
    }

    private static Function<Path, Importer> mbo(ImportTerms terms) {
        return file -> new MboImporter(file, Set.of(), PriceFormat.DECIMAL, 9).withTerms(terms);
    }

    private static List<String> steps(Imported imported) {
        return imported.summary().counts().instrumentTerms.stream()
                .map(terms -> terms.tick() + " " + terms.tickOrigin() + " " + terms.lot())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            100 100.25 100.5 101 102.75 99     | 1  | 0.25 inferred 1
            -0.5 -0.25 0 0.25 1 2 -3           | 10 | 0.25 inferred 10
            110 110.015625 110.5 111 112 109   | 1  | 0.015625 inferred 1
            100 105 110 115 125 135            | 2  | 5 inferred 1
            100 105 110                        | 10 | 0.01 assumed 1
            100 100 100 100 100 100 100        | 1  | 0.01 assumed 1
            1.02 1.04 1.06 1.08 1.1 1.12       | 1  | 0.01 assumed 1
            1.0005 1.001                       | 1  | 0.0001 assumed 1
            0                                  | 1  | 0.01 assumed 1
            """)
    void shouldInferOnlyWhatTheNumbersShow(String prices, int lot, String expected) throws IOException {
        String midpoint = "2026-01-05T15:00:01Z,T,N,100.123456,3,0,128,F\n";

        assertEquals(
                List.of(expected),
                steps(Imported.of(folder, HEADER + bids("F", prices, lot) + midpoint, mbo(ImportTerms.NONE))));
    }

    @Test
    void shouldKeepTheOrdersOfAnAuctionOnATickThatOnlyLaterPricesShow() throws IOException {
        String auction = """
                2026-01-05T14:00:00Z,A,B,100,5,11,128,F
                2026-01-05T14:00:00Z,A,A,100,3,12,128,F
                2026-01-05T14:30:00Z,T,N,100,4,0,0,F
                2026-01-05T14:30:00Z,F,B,100,4,13,0,F
                2026-01-05T14:30:00Z,F,A,100,3,12,0,F
                2026-01-05T14:30:00Z,F,A,100,1,14,0,F
                2026-01-05T14:30:00Z,C,A,100,3,12,128,F
                """;
        byte[] table = Imported.bytes(HEADER + auction + bids("F", "99.75 99.5 99 98 97", 1));

        Imported imported = Imported.verified(folder, "mbo.csv", table, mbo(ImportTerms.NONE));

        assertEquals(List.of("0.25 inferred 1"), steps(imported));
        assertEquals(
                new FlowImport.Verification(3, 3, 0, 0, 0, 0, null),
                imported.summary().verification());
    }

    @Test
    void shouldWriteTheTermsOfEachSymbolAndNeedNoMoney() throws IOException {
        ImportTerms terms = ImportTerms.parse(
                List.of("0.5", "E_S=0.25"), List.of("N=5"), List.of("E S=50"), List.of("USD", "N=JPY"));
        byte[] table = Imported.bytes(HEADER + bids("E S", "100", 1) + bids("N", "-1", 10));

        Imported imported = Imported.verified(folder, "mbo.csv", table, mbo(terms));

        assertEquals(List.of("0.25 given 1", "0.5 given 5"), steps(imported));
        assertEquals(0, imported.summary().verification().rejectedRows());
        Instruments read = InstrumentsFile.read(folder.resolve("flow.instruments.csv"));
        assertEquals(
                List.of("50 USD", "1 JPY"),
                read.all().stream()
                        .map(spec -> spec.multiplier() + " " + spec.currency())
                        .toList());
        assertEquals(List.of(), read.ignoredColumns());
    }

    @Test
    void shouldAddTheDecimalsThatAGivenStepNeeds() throws IOException {
        ImportTerms terms = ImportTerms.parse(List.of("0.05"), List.of("0.001"), List.of(), List.of());

        Imported imported = Imported.of(
                folder,
                CryptoImporterTest.TARDIS,
                file -> new CryptoImporter(CryptoFormat.TARDIS, file, null, Set.of(), null).withTerms(terms));

        assertTrue(imported.instruments().endsWith("COIN,2,0.05,3,0.001,ALL\n"), imported::instruments);
        assertEquals("NEW,COIN,1,S,LIMIT,,100.50,30.000", imported.deeds().get(1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0.25        | ESH4 at 2026-01-05T15:00:00Z: the price 100.1 is not a multiple of --tick 0.25
            ESH5=0.1    | "ESH5", which is not among the imported symbols (did you mean ESH4?)
            1e-10       | --tick 0.0000000001 does not fit the 9 decimals
            0           | --tick must be above 0
            1e999999999 | --tick must be above 0 and have at most 18 digits
            1/4         | --tick "1/4" is neither a number
            1 2         | --tick is given twice for all symbols
            """)
    void shouldRefuseATickThatCannotBe(String tick, String message) {
        Exception fault = assertThrows(
                Exception.class,
                () -> Imported.of(folder, HEADER + bids("ESH4", "100 100.1", 1), mbo(ticks(tick.split(" ")))));

        assertTrue(fault.getMessage().contains(message), fault::getMessage);
        assertTrue(Files.notExists(folder.resolve("flow.csv")));
    }
}
