package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.flow.run.LobsterRecorder;
import org.tallystick.testing.ShanghaiDay;

/** Markets that are recorded with some levels only: how many of their executions come out of an import again. */
@Tag("slow")
final class LobsterLevelsTest {
    @TempDir
    private Path folder;

    private Path messages() {
        return folder.resolve("messages.csv");
    }

    private Path orderbook() {
        return folder.resolve("orderbook.csv");
    }

    private FlowImport.Summary imported() throws IOException {
        final LobsterImporter importer =
                new LobsterImporter(messages(), orderbook(), "ABC", LocalDate.of(2023, 2, 7), ZoneOffset.UTC);
        return new FlowImport(importer, messages(), folder.resolve("imported.csv"), (stage, done, total) -> {})
                .runAndVerify();
    }

    private void record(final int levels) throws IOException {
        final Path flow = folder.resolve("flow.csv");
        new FlowGenerator(FlowProfile.EQUITY, 30_000, 1).write(flow);
        LobsterRecorder.record(flow, folder.resolve("flow.instruments.csv"), levels, messages(), orderbook());
    }

    private static void assertAllReproduced(final FlowImport.Summary summary) {
        assertTrue(summary.verification().recorded() > 1000, summary::toString);
        assertEquals(summary.verification().recorded(), summary.verification().reproduced(), summary::toString);
        assertEquals(0, summary.verification().otherTrades());
        assertEquals(0, summary.counts().skipped());
        assertEquals(List.of(), summary.counts().remarks);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 10, 50})
    void shouldReproduceAGeneratedMarket(final int levels) throws IOException {
        record(levels);

        assertAllReproduced(imported());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 10, 50})
    void shouldReproduceADayOfShanghai(final int levels) throws IOException {
        LobsterRecorder.record(
                ShanghaiDay.file("flow.csv.gz"), ShanghaiDay.file("instruments.csv"), levels, messages(), orderbook());

        assertAllReproduced(imported());
    }

    /** Then it is a guess which orders have arrived unseen, and in which sequence. */
    @Test
    void shouldReproduceMostWhereIdsDoNotTellWhoCameFirst() throws IOException {
        record(5);
        final List<String> lines = Files.readAllLines(messages());
        lines.replaceAll(line -> {
            final String[] fields = line.split(",");
            fields[2] = Long.toString(Long.reverse(Long.parseLong(fields[2])) >>> 2);
            return String.join(",", fields);
        });
        Files.write(messages(), lines);

        final FlowImport.Summary summary = imported();

        assertTrue(summary.verification().percent().intValue() >= 90, summary::toString);
    }

    @Test
    void shouldTakeASeparatorAtTheEndButNoPriceWithoutItsSize() throws IOException {
        Files.writeString(messages(), "34200.1,1,1,100,1000000,1\n");
        Files.writeString(orderbook(), "9999999999,,1000000,100,\n");
        assertEquals(2, imported().counts().rows());

        Files.writeString(orderbook(), "9999999999,,1000000,\n");
        final IOException fault = assertThrows(IOException.class, this::imported);
        assertTrue(fault.getMessage().contains("column bid_size_1: empty"), fault::getMessage);
    }
}
