package org.tallystick.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settlement terms of an instruments file. */
final class SettlementColumnsTest {
    @TempDir
    private Path folder;

    private Instruments read(String kind, String column, int value) throws IOException {
        return InstrumentsFile.read(
                Files.writeString(folder.resolve("instruments.csv"), """
                symbol,kind,price_decimals,tick_size,qty_decimals,lot_size,quote_asset,initial_ppm,maintenance_ppm,%s
                USD,ASSET,,,2
                X,%s,0,1,0,1,USD,100000,50000,%s
                """.formatted(column, kind, value)));
    }

    @ParameterizedTest
    @CsvSource({
        "FUTURE, liquidation_fee_ppm, 0",
        "FUTURE, basis_ppm, -100000",
        "PERPETUAL, funding_period_ms, 1000",
        "PERPETUAL, funding_interval_ms, 3600000"
    })
    void shouldWriteWhatItReads(String kind, String column, int value) throws IOException {
        Path copy = folder.resolve("copy.csv");
        InstrumentsFile.write(copy, read(kind, column, value));

        assertEquals(
                Map.of(column, value),
                SettlementColumns.fields(InstrumentsFile.read(copy).settlementTerms(1)));
    }

    @ParameterizedTest
    @CsvSource({
        "FUTURE, liquidation_fee_ppm, 50001, from 0 to 50000",
        "FUTURE, basis_ppm, 100001, max_basis_ppm",
        "FUTURE, funding_interval_ms, 1000, a FUTURE does not have it",
        "PERPETUAL, basis_ppm, 1, a PERPETUAL does not have it",
        "PERPETUAL, funding_period_ms, 0, from 1000",
        "PERPETUAL, funding_interval_ms, 8, or 0 for no schedule"
    })
    void shouldSayWhatWouldPass(String kind, String column, int value, String advice) {
        String message = assertThrows(FlowFormatException.class, () -> read(kind, column, value))
                .getMessage();

        assertTrue(message.contains(column) && message.contains(advice), message);
    }

    @Test
    void shouldStopAtAMisspeltColumn() {
        String message = assertThrows(FlowFormatException.class, () -> read("PERPETUAL", "funding_intervall_ms", 1000))
                .getMessage();

        assertTrue(message.contains("did you mean funding_interval_ms?"), message);
    }
}
