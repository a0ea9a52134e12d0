package org.tallystick.perf.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Spread;

/** The rounds of one participant at one rate. */
record Rounds(String name, long rate, List<BenchRun.Series> all) {
    /** With fewer messages beyond it, a percentile says little. */
    private static final long LEAST_BEYOND = 10;

    static List<Rounds> of(BenchRun run) {
        Map<String, Rounds> byLabel = new LinkedHashMap<>();
        for (BenchRun.Series series : run.series()) {
            Rounds rounds = new Rounds(series.name(), series.ratePerSecond(), new ArrayList<>());
            byLabel.computeIfAbsent(rounds.label(), label -> rounds).all.add(series);
        }
        return List.copyOf(byLabel.values());
    }

    String label() {
        return rate == 0 ? name : name + " at " + Units.value(rate, "1/s");
    }

    List<BenchRun.Series> good() {
        return all.stream().filter(BenchRun.Series::isGood).toList();
    }

    /** Of the rounds that count, the round trips at a percentile in ns. */
    Spread percentileNs(String percentile) {
        return Spread.of(good().stream()
                .filter(each -> each.percentilesNs().containsKey(percentile))
                .mapToDouble(each -> each.percentilesNs().get(percentile))
                .toArray());
    }

    /** The median of the rounds at a percentile, or at 100 the greatest round trip of them all. */
    double summaryNs(String percentile) {
        Spread timesNs = percentileNs(percentile);
        return "100".equals(percentile) ? timesNs.max() : timesNs.median();
    }

    Spread achievedPerSecond() {
        return Spread.of(
                good().stream().mapToDouble(BenchRun.Series::achievedPerSecond).toArray());
    }

    /** Processor time of all processes for a message. */
    Spread processorNs() {
        return Spread.of(good().stream()
                .map(BenchRun.Series::processorNs)
                .filter(Objects::nonNull)
                .toList());
    }

    boolean hasEnoughFor(String percentile) {
        double beyond = 1 - Double.parseDouble(percentile) / 100;
        return beyond == 0 || good().stream().allMatch(each -> each.answered() * beyond >= LEAST_BEYOND - 1e-6);
    }
}
