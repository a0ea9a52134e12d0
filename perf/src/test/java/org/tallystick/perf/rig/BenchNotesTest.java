package org.tallystick.perf.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.EncodableHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;

/** What a benchmark notes: ratios of rounds that count, and files that are read as they were written. */
@Tag("process")
final class BenchNotesTest {
    @TempDir
    private Path dir;

    /** A round of a second in which each message took so long, and {@code lost} were not answered. */
    private static RoundResult round(long rate, long timeUs, long lost) {
        Histogram times = new Histogram(3);
        times.recordValueWithCount(TimeUnit.MICROSECONDS.toNanos(timeUs), rate);
        RoundResult all = RoundResult.ofTimes(rate, TimeUnit.SECONDS.toNanos(1), times);
        return new RoundResult(
                rate, rate, 0, rate, rate, lost, 0, 0, 0, null, times, null, null, all.intervals(), 1, new long[1], 0);
    }

    private static BenchRun.Ratio ratio(BenchRun run) {
        assertEquals(1, run.ratios().size(), () -> "" + run.ratios());
        return run.ratios().get(0);
    }

    private BenchNotes begin() throws IOException {
        return BenchNotes.begin("rtt", null).nodes("3", Durability.MEMORY, Threading.LOCAL);
    }

    @Test
    void shouldDivideTheFiguresOfEachRound() throws Exception {
        BenchNotes notes = begin();
        for (int i = 1; i <= 3; i++) {
            notes.round("tallystick", i, round(10_000, 100 + 10 * i, 0));
            notes.round("echo", i, round(10_000, 100, 0));
        }
        notes.percentileRatio("tallystick", "echo", "50");

        BenchRun.Ratio ratio = ratio(notes.finish());
        assertEquals(1.2, ratio.median(), 0.01);
        assertEquals(1.1, ratio.min(), 0.01);
        assertEquals(1.3, ratio.max(), 0.01);
        assertEquals(0.97, ratio.interval().low(), 0.01);
        assertEquals(1.47, ratio.interval().high(), 0.01);
    }

    @Test
    void shouldGiveEachEchoItsOwnRatio() throws Exception {
        BenchNotes notes = BenchNotes.begin("throughput", null).nodes("3", Durability.MEMORY, Threading.LOCAL);
        notes.round("tallystick", 1, round(100, 7, 0), 3000.0);
        for (String echo : List.of("echo", "echo+record", "echo+bundles", "echo+bundles+record")) {
            notes.round(echo, 1, round(100, 7, 0), 6000.0);
            notes.throughputRatio("tallystick", echo);
        }
        notes.processorRatio("tallystick", "echo");

        List<BenchRun.Ratio> ratios = notes.finish().ratios();

        assertEquals("echo+bundles+record", ratios.get(3).to());
        assertEquals(0.5, ratios.get(4).median());
    }

    @Test
    void shouldQuoteNoRoundThatFailed() throws Exception {
        BenchNotes notes = begin();
        notes.round("tallystick", 1, round(500, 100, 1));
        notes.round("echo", 1, round(500, 100, 0));
        notes.percentileRatio("tallystick", "echo", "50");
        notes.round("tallystick", 2, round(500, 300, 0));
        notes.round("echo", 2, round(500, 100, 0));
        notes.percentileRatio("tallystick", "echo", "99");

        BenchRun.Ratio ratio = ratio(notes.finish());
        assertEquals("p99", ratio.what());
        assertEquals(3, ratio.median(), 0.01);
        assertNull(ratio.min(), "one round has no range");
    }

    @Test
    void shouldCompareOnlyRoundsOfOneRate() throws Exception {
        BenchNotes notes = begin();
        notes.round("tallystick", 1, round(100, 100, 0));
        notes.round("echo", 1, round(200, 100, 0));
        notes.throughputRatio("tallystick", "echo");

        assertEquals(List.of(), notes.finish().ratios());
    }

    @Test
    void shouldReadARunAsItWasWritten() throws Exception {
        BenchNotes notes = BenchNotes.begin("steps", dir).remark("a \"quoted\" µs");
        notes.round("echo+record", 1, round(100, 7, 0));
        notes.figure("longest step", "ms").add(4);
        notes.figure("longest step", "ms").add(5);

        BenchRun run = notes.finish();

        assertEquals(run, BenchRun.read(dir));
        String json = Files.readString(dir.resolve("run.json"));
        assertTrue(json.contains("\"dirty\" : ") && !json.contains("\"met\"") && !json.contains("\"target\""), json);
    }

    @Test
    void shouldFailARunWithDoubts() throws Exception {
        BenchNotes notes = begin();
        notes.round("tallystick", 1, round(100, 7, 0));
        notes.figure("first answer after the kill", "ms").add(5);
        notes.doubt(List.of("an order is lost"));

        BenchRun run = notes.finish();

        assertEquals(List.of(), run.figures());
        assertEquals("FAIL: an order is lost", run.series().get(0).verdict());
    }

    @Test
    void shouldKeepHistogramsAndFiguresOfEachSecond() throws Exception {
        long beginNs = System.nanoTime() - TimeUnit.SECONDS.toNanos(2);
        Schedule schedule = new Schedule(beginNs, 100);
        Round round = new Round(100, Duration.ZERO, Duration.ofSeconds(2), Duration.ZERO, 1);
        RoundRecorder recorder = new RoundRecorder(schedule::dueNs, round, beginNs, schedule.dueNs(200), 200);
        long loggedNs = WallClock.now().epochNs(System.nanoTime());
        for (int i = 0; i < 200; i++) {
            recorder.onSent(schedule.dueNs(i));
            if (i != 150) {
                recorder.onAnswer(i, loggedNs);
            }
        }
        BenchNotes notes = BenchNotes.begin("rtt", dir);
        notes.round("echo+record", 1, recorder.result());

        BenchRun.Series series = notes.series().get(0);
        assertEquals("echo-record-100-1.hlog", series.hlog());
        long[] counts = new long[2];
        try (HistogramLogReader reader =
                new HistogramLogReader(dir.resolve(series.hlog()).toFile())) {
            EncodableHistogram next;
            while ((next = reader.nextIntervalHistogram()) != null) {
                counts[next.getTag() == null ? 0 : 1] += ((Histogram) next).getTotalCount();
            }
        }
        assertEquals(199, counts[0]);
        assertEquals(2 * 199, counts[1], "both legs of the way");
        List<String> lines = Files.readAllLines(dir.resolve(series.timeline()));
        assertEquals("second_from_start,rate_per_s,p50_ns,p99_ns,max_ns,lost", lines.get(0));
        assertTrue(lines.get(2).matches("1,99,\\d+,\\d+,\\d+,1"), lines.get(2));
        assertTrue(Files.readString(dir.resolve(series.hgrm())).contains("TotalCount"));
    }

    @Test
    void shouldSayWhatARunFileLacks() throws Exception {
        Files.writeString(dir.resolve(BenchRun.FILE), "{\"format\": 2}");
        IOException later = assertThrows(IOException.class, () -> BenchRun.read(dir));
        assertTrue(later.getMessage().endsWith("run.json: format 2, this release reads format 1"), later::getMessage);

        Files.writeString(dir.resolve(BenchRun.FILE), "{\"format\": 1, ");
        IOException wrong = assertThrows(IOException.class, () -> BenchRun.read(dir));
        assertTrue(wrong.getMessage().contains("run.json is not JSON of a run: "), wrong::getMessage);
    }

    @Test
    void shouldReadARunWithoutWhatIsNotKnown() throws Exception {
        Files.writeString(dir.resolve(BenchRun.FILE), "{\"format\": 1, \"later\": 7, \"series\": [{}]}");

        BenchRun run = BenchRun.read(dir);

        assertEquals(1, run.series().size());
        assertEquals(List.of(), run.figures());
    }

    @Test
    void shouldRefuseAFolderThatHoldsSomething() throws Exception {
        Files.createFile(dir.resolve("something"));

        assertThrows(IOException.class, () -> BenchNotes.begin("rtt", dir));
    }
}
