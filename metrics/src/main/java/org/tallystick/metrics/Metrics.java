package org.tallystick.metrics;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The metrics of one scrape. Servers count in plain fields and copy them here on request, so their hot paths never call
 * Prometheus' client.
 */
public final class Metrics {
    public static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

    private static final String COUNTER_SUFFIX = "_total";

    /** A sample's value, and the bound of a histogram's bucket. */
    private static final Pattern NUMBER = Pattern.compile("(?<= )[-\\d.E]+$|(?<=[{,]le=\")[-\\d.E]+");

    private final String prefix;
    private final Labels commonLabels;
    private final List<MetricSnapshot> histograms = new ArrayList<>();
    private final Map<String, Family> families = new LinkedHashMap<>();

    private record Family(String help, Map<List<String>, Double> samples) {}

    /** All names begin with {@code tallystick_SERVER_}. A name that ends in {@code _total} is a counter, any other a gauge. */
    public Metrics(String server) {
        this("tallystick_" + server + "_", Labels.EMPTY);
    }

    private Metrics(String prefix, Labels commonLabels) {
        this.prefix = prefix;
        this.commonLabels = commonLabels;
    }

    /** {@return metrics whose names begin with {@code tallystick_} alone, and whose samples all have these labels} */
    public static Metrics unnamed(String... labels) {
        return new Metrics("tallystick_", Labels.of(labels));
    }

    /** Adds a sample. Labels are pairs of name and value. */
    public Metrics add(String name, String help, double value, String... labels) {
        family(name, help).samples.put(List.of(labels), value);
        return this;
    }

    /** Adds a sample for each item. The metric is declared even if there is none. */
    public <T> Metrics addEach(
            String name,
            String help,
            Collection<T> items,
            ToDoubleFunction<T> value,
            Function<T, List<String>> labels) {
        Family family = family(name, help);
        items.forEach(item -> family.samples.put(labels.apply(item), value.applyAsDouble(item)));
        return this;
    }

    /** Adds a histogram. Each count is of its bucket alone, and the last bound is infinite. */
    public Metrics addHistogram(String name, String help, double[] bounds, long[] counts, double sum) {
        histograms.add(HistogramSnapshot.builder()
                .name(prefix + name)
                .help(help)
                .dataPoint(HistogramSnapshot.HistogramDataPointSnapshot.builder()
                        .classicHistogramBuckets(ClassicHistogramBuckets.of(bounds, counts))
                        .sum(sum)
                        .labels(commonLabels)
                        .build())
                .build());
        return this;
    }

    /** Adds the metrics of free space, which every process has. Free space is negative if it is unknown. */
    public Metrics addDisk(long freeBytes, long warningBytes) {
        if (freeBytes >= 0) {
            add("disk_free_bytes", "Free space on the disk of the data folder.", freeBytes);
        }
        return add("disk_warning_bytes", "Free space below which the process warns, 0 for never.", warningBytes);
    }

    private Family family(String name, String help) {
        return families.computeIfAbsent(prefix + name, any -> new Family(help, new HashMap<>()));
    }

    /** {@return the page in Prometheus' text format} */
    public String text() {
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        MetricSnapshots.Builder all = MetricSnapshots.builder();
        families.forEach((name, family) -> all.metricSnapshot(snapshot(name, family)));
        histograms.forEach(all::metricSnapshot);
        try {
            PrometheusTextFormatWriter.create().write(page, all.build());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return page.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.endsWith(" NaN"))
                .map(line -> (line.startsWith("#") ? line : withPlainNumbers(line)) + "\n")
                .collect(Collectors.joining());
    }

    private MetricSnapshot snapshot(String name, Family family) {
        // The client omits a metric without samples, so that gets a placeholder, which text() removes.
        Map<List<String>, Double> samples = family.samples.isEmpty() ? Map.of(List.of(), Double.NaN) : family.samples;
        if (name.endsWith(COUNTER_SUFFIX)) {
            CounterSnapshot.Builder counter =
                    CounterSnapshot.builder().name(name.substring(0, name.length() - COUNTER_SUFFIX.length()));
            samples.forEach((labels, value) ->
                    counter.dataPoint(new CounterSnapshot.CounterDataPointSnapshot(value, labelsOf(labels), null, 0)));
            return counter.help(family.help).build();
        }
        GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name);
        samples.forEach((labels, value) ->
                gauge.dataPoint(new GaugeSnapshot.GaugeDataPointSnapshot(value, labelsOf(labels), null)));
        return gauge.help(family.help).build();
    }

    private Labels labelsOf(List<String> pairs) {
        return commonLabels.merge(Labels.of(pairs.toArray(String[]::new)));
    }

    /** Scripts parse these pages too, and expect 1 and 12000000 where the client writes 1.0 and 1.2E7. */
    private static String withPlainNumbers(String sample) {
        return NUMBER.matcher(sample)
                .replaceAll(number ->
                        new BigDecimal(number.group()).stripTrailingZeros().toPlainString());
    }
}
