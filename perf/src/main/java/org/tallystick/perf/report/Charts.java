package org.tallystick.perf.report;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.flow.report.Chart;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Spread;

/** The charts of a report: round trips, throughput, the silence after each kill of a leader, and the cost of depth. */
final class Charts {
    private static final double SECONDS_A_MS = 1e-3;

    private static final Pattern DEPTH = Pattern.compile("an operation of (.+), ([\\d,]+) resting orders");

    private Charts() {}

    /** The chart for a benchmark; empty where there is none, or nothing to draw. */
    static Optional<Chart> of(String bench, List<Suite.Measured> runs) {
        Chart chart = switch (bench) {
            case "rtt" -> roundTrips(runs);
            case "throughput", "defaults" -> throughput(runs);
            case "failover" -> silence(runs);
            case "engine" -> depth(runs);
            default -> chart("", "", false);
        };
        return chart.isEmpty() ? Optional.empty() : Optional.of(chart);
    }

    private static Chart roundTrips(List<Suite.Measured> runs) {
        Chart chart = chart("Round trips by percentile, medians of the rounds, and the greatest of all", "ns", true);
        for (int i = 0; i < RunTables.PERCENTILES.size(); i++) {
            String percentile = RunTables.PERCENTILES.get(i);
            chart.tick(i, percentile.equals("100") ? "greatest" : "p" + percentile);
            for (Suite.Measured run : runs) {
                for (Rounds rounds : Rounds.of(run.run())) {
                    double timeNs = rounds.summaryNs(percentile);
                    if (!Double.isNaN(timeNs)) {
                        chart.point(rounds.name() + ", " + run.id(), i, timeNs);
                    }
                }
            }
        }
        return chart;
    }

    private static Chart throughput(List<Suite.Measured> runs) {
        Chart chart = chart("Most messages a second, with the range of the rounds", "1/s", false);
        for (Suite.Measured run : runs) {
            for (Rounds rounds : Rounds.of(run.run())) {
                Spread spread = rounds.achievedPerSecond();
                if (spread.isKnown()) {
                    chart.bar(rounds.name() + ", " + run.id(), spread.min(), spread.median(), spread.max());
                }
            }
        }
        return chart;
    }

    /** Each power of ten has the same width, as a book's size may have any. */
    private static Chart depth(List<Suite.Measured> runs) {
        Chart chart = chart("CPU time of an operation by resting orders of the book", "ns", false);
        for (Suite.Measured run : runs) {
            for (BenchRun.Value value : run.run().figures()) {
                Matcher name = DEPTH.matcher(value.name());
                if (name.matches()) {
                    double x = Math.log10(Double.parseDouble(name.group(2).replace(",", "")));
                    chart.tick(x, name.group(2));
                    chart.point(name.group(1) + ", " + run.id(), x, value.value());
                }
            }
        }
        return chart;
    }

    /** Reads {@code ms_from_kill,answered,silence} of each kill; a file that is missing or no such table is left out. */
    private static Chart silence(List<Suite.Measured> runs) {
        Chart chart = chart("Time without an answer around each kill of the leader", "s", false);
        for (Suite.Measured run : runs) {
            for (BenchRun.Series kill : run.run().series()) {
                try {
                    List<String> lines = Files.readAllLines(run.folder().resolve(String.valueOf(kill.timeline())));
                    for (String line : lines.subList(1, lines.size())) {
                        String[] columns = line.split(",");
                        chart.point(
                                run.id() + ", kill " + kill.round(),
                                Double.parseDouble(columns[0]) * SECONDS_A_MS,
                                Double.parseDouble(columns[2]) * SECONDS_A_MS);
                    }
                } catch (IOException | RuntimeException e) {
                    continue;
                }
            }
        }
        for (int second = -1; second <= 3; second++) {
            chart.tick(second, second == 0 ? "kill" : second + " s");
        }
        return chart;
    }

    private static Chart chart(String title, String unit, boolean isLogarithmic) {
        return new Chart(title, value -> Units.value(value, unit), isLogarithmic);
    }
}
