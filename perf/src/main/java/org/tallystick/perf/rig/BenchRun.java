package org.tallystick.perf.rig;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.tallystick.node.storage.WholeFile;

/**
 * A run of a benchmark, as {@code run.json} in its folder has it. Figures that are not known are null; the
 * topology is {@code embedded}, the number of node processes, or empty.
 */
public record BenchRun(
        int format,
        String bench,
        String startedAt,
        double durationSeconds,
        Machine machine,
        Java java,
        String commit,
        @JsonProperty("dirty") boolean isDirty,
        String topology,
        String durability,
        String profile,
        int messageBytes,
        Load load,
        List<String> conditions,
        List<Series> series,
        List<Ratio> ratios,
        List<Value> values) {
    public static final int FORMAT = 1;
    public static final String FILE = "run.json";
    /** Series of the exchange begin with this name. */
    public static final String EXCHANGE = "tallystick";

    public static final String THROUGHPUT = "throughput";

    public static final String PROCESSOR_TIME = "processor time";
    /** The benchmark whose climb and burst count even if all its rounds at steady rates have failed. */
    private static final String VENUE = "venue";

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    public BenchRun {
        bench = text(bench);
        startedAt = text(startedAt);
        machine = machine == null ? new Machine("", 0, 0, "", "") : machine;
        java = java == null ? new Java("", "", List.of()) : java;
        commit = text(commit);
        topology = text(topology);
        durability = text(durability);
        profile = text(profile);
        load = load == null ? new Load(0, null, 0) : load;
        conditions = list(conditions);
        series = list(series);
        ratios = list(ratios);
        values = list(values);
    }

    /** Where the run took place; {@code cores} are those that the JVM may use. */
    public record Machine(String cpu, int cores, long memoryBytes, String kernel, String os) {}

    /** The JVM of the nodes, or of everything where nodes are embedded. */
    public record Java(String version, String vendor, List<String> flags) {}

    /** Load averages over a minute; {@code during} is the mean of the rounds. */
    public record Load(double before, Double during, double after) {}

    /**
     * A round of one participant, with round trips by percentile, {@code 50} to {@code 100}, and the names of its files. The
     * verdict is {@code ok}, or {@code FAIL: } and the reason; a rate of 0 stands for as many messages as are answered.
     * {@code processorNs} is the processor time of nodes and client for a message.
     */
    public record Series(
            String name,
            int round,
            long ratePerSecond,
            double achievedPerSecond,
            long sent,
            long answered,
            long lost,
            long outOfOrder,
            String verdict,
            Map<String, Long> percentilesNs,
            Double processorNs,
            String hlog,
            String hgrm,
            String timeline) {
        public Series {
            name = text(name);
            verdict = verdict == null ? "FAIL: no verdict" : verdict;
            percentilesNs = percentilesNs == null ? Map.of() : percentilesNs;
        }

        /** Whether its figures count. */
        @JsonIgnore
        public boolean isGood() {
            return !verdict.startsWith("FAIL");
        }

        /** Names of its files in the folder of the run. */
        public List<String> files() {
            return Stream.of(hlog, hgrm, timeline).filter(Objects::nonNull).toList();
        }
    }

    /** A figure of one participant divided by that of another in the same round: {@code p50}, {@code throughput}. */
    public record Ratio(String of, String to, String what, double median, Double min, Double max, Interval interval) {
        /** Name of the ratio among the figures of the run. */
        public String name() {
            return what + " of " + of + " to " + to;
        }
    }

    /**
     * A single figure, or the median of several. {@code relation} is {@code <=} if less is better, {@code >=} if more is, and
     * null if the unit decides.
     */
    public record Value(
            String name, String unit, double value, Double min, Double max, Interval interval, String relation) {
        public Spread spread() {
            return min == null || max == null ? Spread.of(value) : new Spread(min, value, max, 2);
        }

        static Value of(String name, String unit, List<Double> readings, String relation) {
            Spread spread = Spread.of(readings);
            return new Value(
                    name,
                    unit,
                    spread.median(),
                    spread.isRange() ? spread.min() : null,
                    spread.isRange() ? spread.max() : null,
                    Interval.of(readings).orElse(null),
                    relation);
        }
    }

    /** Machine, system and JVM in a line. */
    public String describeMachine() {
        return String.format(
                Locale.ROOT,
                "%s, %d cores, %,d MiB, %s, %s, Java %s (%s)",
                machine.cpu,
                machine.cores,
                machine.memoryBytes >> 20,
                machine.os,
                machine.kernel,
                java.version,
                java.vendor);
    }

    /** Whether every round counts. */
    @JsonIgnore
    public boolean isGood() {
        return series.stream().allMatch(Series::isGood);
    }

    /** Whether the values count: not if all rounds of the exchange failed, unless failed rounds add no values. */
    @JsonIgnore
    public boolean isQuotable() {
        List<Series> own =
                series.stream().filter(each -> each.name.startsWith(EXCHANGE)).toList();
        return VENUE.equals(bench) || own.isEmpty() || own.stream().anyMatch(Series::isGood);
    }

    /** Ratios and values that count. */
    public List<Value> figures() {
        List<Value> figures = new ArrayList<>();
        for (Ratio ratio : ratios) {
            figures.add(new Value(
                    ratio.name(),
                    "ratio",
                    ratio.median,
                    ratio.min,
                    ratio.max,
                    ratio.interval,
                    ratio.what.equals(THROUGHPUT) ? ">=" : "<="));
        }
        figures.addAll(isQuotable() ? values : List.of());
        return figures;
    }

    /** Failed rounds with their reasons. */
    public List<String> failures() {
        return series.stream()
                .filter(each -> !each.isGood())
                .map(each -> each.name
                        + (each.ratePerSecond == 0 ? "" : " at " + each.ratePerSecond + "/s")
                        + ", round " + each.round + ": " + each.verdict)
                .toList();
    }

    /** Reads the run in a folder. */
    public static BenchRun read(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        try {
            BenchRun run = MAPPER.readValue(file.toFile(), BenchRun.class);
            if (run == null || run.format != FORMAT) {
                throw new IOException(
                        file + ": format " + (run == null ? 0 : run.format) + ", this release reads format " + FORMAT);
            }
            return run;
        } catch (JsonProcessingException e) {
            throw new IOException(file + " is not JSON of a run: " + e.getOriginalMessage(), e);
        }
    }

    public void write(Path folder) throws IOException {
        WholeFile.write(
                folder.resolve(FILE), MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n");
    }

    private static String text(String text) {
        return text == null ? "" : text;
    }

    private static <T> List<T> list(List<T> list) {
        return list == null ? List.of() : List.copyOf(list);
    }
}
