package org.tallystick.gateway.common;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * The metrics of one scrape. Servers count in plain fields and copy them here on request, so their hot paths never call
 * Prometheus' client.
 */
public final class Metrics {
    private static final String COUNTER_SUFFIX = "_total";

    private final String prefix;
    private final Map<String, Family> families = new LinkedHashMap<>();

    private record Family(String help, Map<List<String>, Double> samples) {}

    /** All names begin with {@code tallystick_SERVER_}. A name that ends in {@code _total} is a counter, any other a gauge. */
    public Metrics(String server) {
        prefix = "tallystick_" + server + "_";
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

    private Family family(String name, String help) {
        return families.computeIfAbsent(prefix + name, any -> new Family(help, new HashMap<>()));
    }

    /** {@return the page in Prometheus' text format} */
    public String text() {
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        MetricSnapshots.Builder all = MetricSnapshots.builder();
        families.forEach((name, family) -> all.metricSnapshot(snapshot(name, family)));
        try {
            PrometheusTextFormatWriter.create().write(page, all.build());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return page.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.endsWith(" NaN"))
                .map(line -> (line.startsWith("#") ? line : withPlainNumber(line)) + "\n")
                .collect(Collectors.joining());
    }

    private static MetricSnapshot snapshot(String name, Family family) {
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

    private static Labels labelsOf(List<String> pairs) {
        return Labels.of(pairs.toArray(String[]::new));
    }

    /** Scripts parse these pages too, and expect 1 and 12000000 where the client writes 1.0 and 1.2E7. */
    private static String withPlainNumber(String sample) {
        int start = sample.lastIndexOf(' ') + 1;
        return sample.substring(0, start)
                + new BigDecimal(sample.substring(start)).stripTrailingZeros().toPlainString();
    }
}
