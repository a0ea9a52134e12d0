package org.tallystick.perf.report;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.perf.rig.BenchRun;

/** Tables of a run's figures, as rows of text of which the first has the headings. */
public final class RunTables {
    static final List<String> PERCENTILES = List.of("50", "90", "99", "99.9", "99.99", "100");

    private RunTables() {}

    /** A row for each participant and rate; failed rounds do not count. */
    public static List<List<String>> series(BenchRun run) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(
                "series", "rounds", "answered", "p50", "p90", "p99", "p99.9", "p99.99", "greatest", "processor"));
        for (Rounds rounds : Rounds.of(run)) {
            int good = rounds.good().size();
            int all = rounds.all().size();
            List<String> row = new ArrayList<>();
            row.add(rounds.label());
            row.add(good == all ? "" + all : good + " of " + all);
            row.add(Units.value(rounds.achievedPerSecond().median(), "1/s"));
            for (String percentile : PERCENTILES) {
                row.add(
                        rounds.hasEnoughFor(percentile)
                                ? Units.value(rounds.summaryNs(percentile), "ns")
                                : Units.UNKNOWN);
            }
            row.add(Units.value(rounds.processorNs().median(), "ns"));
            rows.add(row);
        }
        return rows;
    }

    /** A row for each ratio and each single figure. */
    public static List<List<String>> figures(BenchRun run) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("figure", "median", "range", "95 % interval"));
        for (BenchRun.Value value : run.figures()) {
            rows.add(List.of(
                    value.name(),
                    Units.value(value.value(), value.unit()),
                    Units.range(value.spread(), value.unit()),
                    Units.interval(value)));
        }
        return rows;
    }
}
