package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.imports.FlowImport.Verification;
import org.tallystick.flow.run.EngineRunner;
import org.tallystick.flow.run.FlowRun;

/** The first hour of the future ESH4 at CME on 2023-12-25. The data is not part of the repository. */
@Tag("slow")
final class CmeHourImportTest {
    private static final Path FILE = Path.of(System.getProperty("tallystick.data", "../shared/data"))
            .resolve("cme-esh4-20231225/esh4-glbx-mdp3-20231225.mbo.dbn.zst");
    private static final long OPENING_NS = Instant.parse("2023-12-25T23:00:00Z").getEpochSecond() * 1_000_000_000;

    @TempDir
    private Path folder;

    @Test
    void shouldOpenAsTheVenueDidAndReproduceEveryExecution() throws IOException {
        assumeTrue(Files.exists(FILE), () -> "skipped, there is no " + FILE + " (see TALLYSTICK_DATA)");
        Path flow = folder.resolve("flow.csv");
        FlowRun.Listener silent = (stage, done, total) -> {};
        Importer importer = new MboImporter(FILE, Set.of(), MboImporter.PriceFormat.AUTO, 2);

        Verification verification =
                new FlowImport(importer, FILE, flow, silent).runAndVerify().verification();
        new EngineRunner(new FlowRun(flow, InstrumentsFile.beside(flow), folder.resolve("run"), 0), silent).run();

        assertEquals(new Verification(6264, 6264, 0, 0, 0, 0, null), verification);
        assertEquals(
                25, InstrumentsFile.read(InstrumentsFile.beside(flow)).get(0).tickSize());
        Map<String, Long> untilOpening = Files.readAllLines(folder.resolve("run/trades.csv")).stream()
                .skip(1)
                .map(line -> line.split(","))
                .filter(trade -> Long.parseLong(trade[1]) <= OPENING_NS)
                .collect(Collectors.toMap(
                        trade -> trade[1] + " " + trade[3], trade -> Long.valueOf(trade[4]), Long::sum));
        assertEquals(Map.of(OPENING_NS + " 4800.25", 44L), untilOpening);
    }
}
