package org.tallystick.archive.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.index.Checkpoint;
import org.tallystick.archive.index.CheckpointIndex;
import org.tallystick.archive.replay.BookCsv;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.codecs.EngineTime;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedConfig.Threading;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.FlowWriter;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.flow.run.EmbeddedAccess;
import org.tallystick.flow.run.EngineRunner;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.flow.run.SessionRunner;
import org.tallystick.node.Durability;
import org.tallystick.testing.Seeded;
import org.tallystick.testing.ShanghaiDay;

/** The book at a time is that of the engine alone after all rows of the flow up to that time. */
@Tag("slow")
class BookAtFlowTest {
    private static final long TIME_STEP_NS = 20_000_000;

    @TempDir
    private Path temp;

    private Path instruments;
    private final List<String> lines = new ArrayList<>();
    private final Random random = new Random(Seeded.seed(3));

    /** A flow in which several rows share a time. */
    private Path generate(int rows) throws IOException {
        Path flow = temp.resolve("flow.csv");
        instruments = temp.resolve("flow.instruments.csv");
        FlowGenerator generator = new FlowGenerator(FlowProfile.AUCTION_DAY, rows, 5);
        InstrumentsFile.write(instruments, generator.instruments());
        FlowRow row = new FlowRow();
        try (FlowWriter writer = FlowWriter.create(flow, generator.instruments(), generator.columns())) {
            while (generator.next(row)) {
                row.timeNs -= row.timeNs % TIME_STEP_NS;
                writer.write(row);
            }
        }
        lines.addAll(Files.readAllLines(flow));
        return flow;
    }

    private Path run(Path flow) throws IOException {
        Path node = temp.resolve("node");
        EmbeddedConfig config = EmbeddedConfig.defaults()
                .folder(node)
                .durability(Durability.MEMORY)
                .threading(Threading.CALLER);
        new SessionRunner(
                        new FlowRun(flow, instruments, temp.resolve("run"), 0),
                        () -> new EmbeddedAccess(config),
                        0,
                        (stage, done, total) -> {})
                .run();
        return node;
    }

    /** The book of the engine alone after all rows up to a time. */
    private byte[] engineBook(long timeNs) throws IOException {
        int last = 1;
        while (last < lines.size() && time(last) <= timeNs) {
            last++;
        }
        return engineBookOf(last);
    }

    private byte[] engineBookOf(int count) throws IOException {
        Path flow = temp.resolve("prefix.csv");
        try (BufferedWriter prefix = Files.newBufferedWriter(flow)) {
            for (String line : lines.subList(0, count)) {
                prefix.write(line + "\n");
            }
        }
        Path out = temp.resolve("prefix");
        new EngineRunner(new FlowRun(flow, instruments, out, 0), (stage, done, total) -> {}).run();
        return Files.readAllBytes(out.resolve("book.csv"));
    }

    private long time(int line) {
        return Long.parseLong(lines.get(line), 0, lines.get(line).indexOf(','), 10);
    }

    private byte[] bookAt(Past past, Place place) throws IOException {
        Path file = temp.resolve("book.csv");
        try (StateAt state = StateAt.reach(past, place, JobProgress.NONE)) {
            BookCsv.write(state.engine(), List.of(), file);
        }
        return Files.readAllBytes(file);
    }

    private static void assertSame(byte[] expected, byte[] found, Place place) {
        assertEquals(
                new String(expected, StandardCharsets.US_ASCII),
                new String(found, StandardCharsets.US_ASCII),
                () -> "book at " + place);
    }

    @Test
    void shouldAgreeWithTheEngineAtAnyTime() throws IOException {
        Path folder = run(generate(12_000));
        try (NodeFolder node = NodeFolder.open(folder)) {
            CheckpointIndex index = CheckpointIndex.open(
                    node, CheckpointIndex.beside(node), node.committed(), false, new CheckpointIndex.Spacing(1_000, 0));
            assertTrue(index.build(JobProgress.NONE));
            assertEquals(temp.resolve("node.index"), index.folder);
            // A state that is due inside a bundle waits for its end.
            assertTrue(index.checkpoints().size() >= 11, () -> index.checkpoints() + "");
            Past past = new Past(node, index, index.committed);

            for (int i = 0; i < 12; i++) {
                long timeNs = time(1 + random.nextInt(lines.size() - 1)) + (i % 3 == 0 ? 7 : 0);
                assertSame(engineBook(timeNs), bookAt(past, Place.time(timeNs)), Place.time(timeNs));
            }
            for (Checkpoint each : index.checkpoints()) {
                Place place = Place.time(each.engineTimeNs());
                assertSame(engineBook(each.engineTimeNs()), bookAt(past, place), place);
            }
        }
    }

    @Test
    void shouldAgreeInTheMiddleOfTheShanghaiDay() throws IOException {
        instruments = ShanghaiDay.file("instruments.csv");
        try (BufferedReader day = new BufferedReader(new InputStreamReader(
                new GZIPInputStream(Files.newInputStream(ShanghaiDay.file("flow.csv.gz"))),
                StandardCharsets.US_ASCII))) {
            day.lines().forEach(lines::add);
        }
        Path folder = run(ShanghaiDay.file("flow.csv.gz"));
        try (NodeFolder node = NodeFolder.open(folder)) {
            Place place = Place.time(EngineTime.parse("2023-02-07T10:30:00+08:00"));
            byte[] expected = engineBookOf(1 + 27_814);

            assertSame(expected, bookAt(Past.withoutIndex(node), place), place);
            Past past = Past.withIndex(node, (Path) null);
            past.index().build(JobProgress.NONE);
            assertTrue(
                    past.index().checkpoints().size() >= 1, () -> past.index().checkpoints() + "");
            assertSame(expected, bookAt(past, place), place);
        }
    }
}
