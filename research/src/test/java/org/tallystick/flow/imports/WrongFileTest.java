package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.tallystick.flow.run.FlowProtection;
import org.tallystick.flow.run.FlowRun;

final class WrongFileTest {
    @TempDir
    private Path folder;

    private static void assertNamed(String kind, Path file) {
        String said = assertThrows(
                        IOException.class,
                        () -> FileCheck.of(
                                file, null, FlowProtection.NONE, FlowRun.ANY_RULES, (stage, done, total) -> {}))
                .getMessage();
        assertTrue(said.contains(kind), said);
        assertEquals(Optional.of(said), FileCheck.otherKind(file, "binance"));
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/other-formats.txt", delimiter = '|', quoteCharacter = '`')
    void shouldNameAFormatThatNoImporterReads(String kind, String content) throws IOException {
        byte[] bytes = content.startsWith("0x")
                ? HexFormat.of().parseHex(content.substring(2))
                : Imported.bytes(content.replace('~', '\n') + "\n");

        assertNamed(kind, Files.write(folder.resolve("data"), bytes));
    }

    @Test
    void shouldNameAnArchiveOfArrays() throws IOException {
        Path file = folder.resolve("day.npz");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("bids.npy"));
            zip.putNextEntry(new ZipEntry("asks.npy"));
        }

        assertNamed("NumPy", file);
    }

    @Test
    void shouldTellLiquidationsFromTradesByTheFileName() throws IOException {
        String table = "timestamp,side,price,amount\n1704067200000,buy,1,1\n";

        assertNamed(
                "has liquidations", Files.writeString(folder.resolve("bybit_liquidations_2024-01-01_X.csv"), table));
        assertNamed("has trades", Files.writeString(folder.resolve("trades_and_liquidations.csv"), table));
    }
}
