package org.tallystick.perf.rig;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;

/** What a benchmark notes while it runs, and the folder that keeps the run. */
public final class BenchNotes {
    private final String bench;
    private final Path folder;
    private final Instant startedAt = Instant.now();
    private final long beganNs = System.nanoTime();
    private final double loadBefore = loadAverage();
    private final List<Double> loads = new ArrayList<>();
    private final ObjectNode details = JsonNodeFactory.instance.objectNode();
    private final List<String> conditions = new ArrayList<>();
    private final List<BenchRun.Series> series = new ArrayList<>();
    private final List<BenchRun.Ratio> ratios = new ArrayList<>();
    private final Map<String, Readings> figures = new LinkedHashMap<>();
    private final List<List<String>> table = new ArrayList<>();
    private List<String> flags = ManagementFactory.getRuntimeMXBean().getInputArguments();
    private String topology = "";
    private String durability = "";
    private String profile = "";
    private int messageBytes;

    private BenchNotes(String bench, Path folder) {
        this.bench = bench;
        this.folder = folder;
    }

    /** Begins a run that is kept in an empty or missing folder; null keeps nothing. */
    public static BenchNotes begin(String bench, Path folder) throws IOException {
        if (folder != null) {
            requireEmpty(folder);
        }
        return new BenchNotes(bench, folder);
    }

    /** Makes a folder, or checks that it is empty. */
    public static void requireEmpty(Path folder) throws IOException {
        Files.createDirectories(folder);
        try (var entries = Files.list(folder)) {
            if (entries.findAny().isPresent()) {
                throw new IOException(folder + " is not empty: name another folder, or remove it");
            }
        }
    }

    /** Notes which nodes are measured. */
    public BenchNotes nodes(String where, Enum<?> level, Enum<?> threads) {
        topology = where;
        durability = level.name().toLowerCase(Locale.ROOT);
        profile = threads.name().toLowerCase(Locale.ROOT);
        return this;
    }

    /** Notes the JVM flags of nodes that are processes. */
    public BenchNotes flags(List<String> ofNodes) {
        flags = List.copyOf(ofNodes);
        return this;
    }

    public BenchNotes messageBytes(int mean) {
        messageBytes = mean;
        return this;
    }

    /** Adds a sentence to the conditions. */
    public BenchNotes remark(String format, Object... arguments) {
        conditions.add(arguments.length == 0 ? format : String.format(Locale.ROOT, format, arguments));
        return this;
    }

    private static double loadAverage() {
        return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    }

    /** Reads the load of the machine. */
    public void sample() {
        loads.add(loadAverage());
    }

    /** Figures beyond those of the run, for {@code --json}. */
    public ObjectNode details() {
        return details;
    }

    /** Adds a row to the table that is printed beside the figures of the run; the first one has the headings. */
    public void row(String format, Object... cells) {
        table.add(List.of(String.format(Locale.ROOT, format, cells).split("\\|")));
    }

    public List<List<String>> table() {
        return table;
    }

    /** The figure of this name, to which readings can be added. */
    public Readings figure(String name, String unit) {
        return figures.computeIfAbsent(name, key -> new Readings(unit, null, new ArrayList<>()));
    }

    /** The same for a figure of which less is better, where its unit does not tell a comparison so. */
    public Readings cost(String name, String unit) {
        return figures.computeIfAbsent(name, key -> new Readings(unit, "<=", new ArrayList<>()));
    }

    /** The same for a figure of which more is better. */
    public Readings gain(String name, String unit) {
        return figures.computeIfAbsent(name, key -> new Readings(unit, ">=", new ArrayList<>()));
    }

    /** Adds the p50 and the p99 of some times to two figures; nothing for null. */
    public void times(String name, Histogram timesNs) {
        if (timesNs != null) {
            figure(name + ", p50", "ns").add(timesNs.getValueAtPercentile(50));
            figure(name + ", p99", "ns").add(timesNs.getValueAtPercentile(99));
        }
    }

    /** The rounds so far. */
    public List<BenchRun.Series> series() {
        return series;
    }

    /** The rounds of one participant that count. */
    public List<BenchRun.Series> goodRounds(String name) {
        return series.stream()
                .filter(each -> each.name().equals(name) && each.isGood())
                .toList();
    }

    /** Adds a round of the load rig, with its files. */
    public void round(String name, int round, RoundResult result) throws IOException {
        round(name, round, result, null);
    }

    /** The same with the processor time of all processes for a message; null where that is not known. */
    public void round(String name, int round, RoundResult result, Double processorNs) throws IOException {
        String rate = result.ratePerSecond() == 0 ? "" : "-" + result.ratePerSecond();
        String file = name.replaceAll("[^A-Za-z0-9]+", "-") + rate + "-" + round;
        if (folder != null) {
            RoundFiles.write(folder, file, result);
        }
        series.add(new BenchRun.Series(
                name,
                round,
                result.ratePerSecond(),
                result.achievedPerSecond(),
                result.sent(),
                result.answered(),
                result.lost(),
                result.outOfOrder(),
                result.verdict(),
                result.percentilesNs(),
                processorNs,
                folder == null ? null : file + RoundFiles.LOG,
                folder == null ? null : file + RoundFiles.PERCENTILES,
                folder == null ? null : file + RoundFiles.TIMELINE));
    }

    /** Adds a round that has only answers over time, as CSV. */
    public void round(int round, long ratePerSecond, long answered, double seconds, String file, String csv)
            throws IOException {
        if (folder != null) {
            Files.writeString(folder.resolve(file), csv);
        }
        addBare(round, ratePerSecond, answered, answered / seconds, RoundResult.OK, folder == null ? null : file);
    }

    private void addBare(int round, long rate, long answered, double perSecond, String verdict, String timeline) {
        series.add(new BenchRun.Series(
                BenchRun.EXCHANGE,
                round,
                rate,
                perSecond,
                answered,
                answered,
                0,
                0,
                verdict,
                Map.of(),
                null,
                null,
                null,
                timeline));
    }

    /** Fails the run where something was not as promised: no round counts then. */
    public void doubt(List<String> doubts) {
        details.put("doubts", doubts.size());
        if (!doubts.isEmpty()) {
            fail(0, doubts);
        }
    }

    /** Drops the rounds so far, and deletes their files. */
    public void discard() throws IOException {
        for (BenchRun.Series each : series) {
            for (String file : each.files()) {
                Files.deleteIfExists(folder.resolve(file));
            }
        }
        series.clear();
    }

    /** Replaces the rounds by one that failed. */
    public void fail(long ratePerSecond, List<String> reasons) {
        series.clear();
        addBare(1, ratePerSecond, 0, 0, "FAIL: " + String.join(", ", reasons), null);
    }

    /** Notes how percentiles of one participant compare with those of another, as far as rounds of both count. */
    public void percentileRatio(String of, String to, String... percentiles) {
        for (String percentile : percentiles) {
            // At full load, a round trip only tells how many messages are in flight.
            ratio(
                    of,
                    to,
                    "p" + percentile,
                    each -> each.ratePerSecond() == 0
                            ? Double.NaN
                            : each.percentilesNs().get(percentile));
        }
    }

    public void throughputRatio(String of, String to) {
        ratio(of, to, BenchRun.THROUGHPUT, BenchRun.Series::achievedPerSecond);
    }

    public void processorRatio(String of, String to) {
        ratio(of, to, BenchRun.PROCESSOR_TIME, each -> each.processorNs() == null ? Double.NaN : each.processorNs());
    }

    private void ratio(String of, String to, String what, ToDoubleFunction<BenchRun.Series> figure) {
        List<Double> readings = new ArrayList<>();
        for (BenchRun.Series mine : goodRounds(of)) {
            goodRounds(to).stream()
                    .filter(other -> other.round() == mine.round() && other.ratePerSecond() == mine.ratePerSecond())
                    .findFirst()
                    .ifPresent(other -> readings.add(figure.applyAsDouble(mine) / figure.applyAsDouble(other)));
        }
        if (Spread.of(readings).isKnown()) {
            BenchRun.Value value = BenchRun.Value.of(what, "ratio", readings, null);
            ratios.add(new BenchRun.Ratio(of, to, what, value.value(), value.min(), value.max(), value.interval()));
        }
    }

    /** The figures that have readings. */
    public List<BenchRun.Value> values() {
        List<BenchRun.Value> values = new ArrayList<>();
        figures.forEach((name, readings) -> {
            if (readings.spread().isKnown()) {
                values.add(BenchRun.Value.of(name, readings.unit(), readings.readings(), readings.relation()));
            }
        });
        return values;
    }

    /** The run as it is now, also written to the folder. */
    public BenchRun finish() throws IOException {
        Spread during = Spread.of(loads);
        ThisMachine.Source source = ThisMachine.source();
        BenchRun run = new BenchRun(
                BenchRun.FORMAT,
                bench,
                startedAt.toString(),
                (System.nanoTime() - beganNs) / 1_000_000 / 1e3,
                ThisMachine.describe(),
                ThisMachine.java(flags),
                source.commit(),
                source.isDirty(),
                topology,
                durability,
                profile,
                messageBytes,
                new BenchRun.Load(loadBefore, during.isKnown() ? during.median() : null, loadAverage()),
                conditions,
                series,
                ratios,
                values());
        if (folder != null) {
            run.write(folder);
        }
        return run;
    }

    /** Writes the files of a round: histograms by the second, percentiles in nanoseconds, and figures by the second. */
    static final class RoundFiles {
        static final String LOG = ".hlog";
        static final String PERCENTILES = ".hgrm";
        static final String TIMELINE = ".csv";
        /** Lines in each halving of the distance to 100 %. */
        private static final int PERCENTILE_TICKS = 10;

        private RoundFiles() {}

        static void write(Path folder, String name, RoundResult result) throws IOException {
            write(folder.resolve(name + LOG), out -> writeLog(out, result));
            write(
                    folder.resolve(name + PERCENTILES),
                    out -> result.times().outputPercentileDistribution(out, PERCENTILE_TICKS, 1.0));
            Files.writeString(folder.resolve(name + TIMELINE), timeline(result));
        }

        /** A PrintStream on the file itself would hide a full disk. */
        private static void write(Path file, Consumer<PrintStream> content) throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            content.accept(new PrintStream(bytes, false, StandardCharsets.US_ASCII));
            Files.write(file, bytes.toByteArray());
        }

        private static void writeLog(PrintStream out, RoundResult result) {
            HistogramLogWriter writer = new HistogramLogWriter(out);
            writer.outputLogFormatVersion();
            writer.outputComment("[nanoseconds from when a message was due; tags: client-to-log, log-to-client]");
            writer.outputStartTime(result.beganMs());
            writer.outputLegend();
            writer.setBaseTime(result.beganMs());
            long intervalMs = TimeUnit.NANOSECONDS.toMillis(result.intervalNs());
            for (int i = 0; i < result.intervals().length; i++) {
                write(writer, result.intervals()[i], result.beganMs() + i * intervalMs, intervalMs);
            }
            if (result.toLog() != null) {
                long wholeMs = result.intervals().length * intervalMs;
                result.toLog().setTag("client-to-log");
                write(writer, result.toLog(), result.beganMs(), wholeMs);
                result.fromLog().setTag("log-to-client");
                write(writer, result.fromLog(), result.beganMs(), wholeMs);
            }
        }

        private static void write(HistogramLogWriter writer, Histogram histogram, long beganMs, long lengthMs) {
            histogram.setStartTimeStamp(beganMs);
            histogram.setEndTimeStamp(beganMs + lengthMs);
            writer.outputIntervalHistogram(histogram);
        }

        private static String timeline(RoundResult result) {
            StringBuilder csv = new StringBuilder("second_from_start,rate_per_s,p50_ns,p99_ns,max_ns,lost\n");
            double seconds = result.intervalNs() / 1e9;
            for (int i = 0; i < result.intervals().length; i++) {
                Histogram times = result.intervals()[i];
                csv.append(String.format(
                        Locale.ROOT,
                        "%.0f,%.0f,%d,%d,%d,%d\n",
                        i * seconds,
                        times.getTotalCount() / seconds,
                        times.getValueAtPercentile(50),
                        times.getValueAtPercentile(99),
                        times.getMaxValue(),
                        result.sentInInterval()[i] - times.getTotalCount()));
            }
            return csv.toString();
        }
    }

    /** Readings of one figure. */
    public record Readings(String unit, String relation, List<Double> readings) {

        public void add(double reading) {
            readings.add(reading);
        }

        /** Replaces the readings by one. */
        public void set(double reading) {
            readings.clear();
            readings.add(reading);
        }

        public Spread spread() {
            return Spread.of(readings);
        }
    }
}
