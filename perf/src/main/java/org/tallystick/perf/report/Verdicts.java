package org.tallystick.perf.report;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Goal;
import org.tallystick.perf.rig.Verdict;

/** Targets of a suite beside its figures. A run of which all rounds failed is a FAIL for each of its targets. */
final class Verdicts {
    static final String MET = Verdict.MET.toString();
    static final String MISSED = Verdict.MISSED.toString();
    static final String UNDECIDED = Verdict.UNDECIDED.toString();
    static final String FAIL = "FAIL";
    static final String NOT_MEASURED = "not measured";
    static final int VERDICT = 6;

    /** Headings, then a row for each target. */
    final List<List<String>> rows = new ArrayList<>();

    Verdicts(Suite suite) {
        rows.add(List.of("target", "run", "wanted", "measured", "range", RunTables.INTERVAL, "verdict"));
        for (Suite.Measured measured : suite.runs()) {
            for (BenchRun.Value value : measured.run().figures()) {
                if (value.target() != null) {
                    rows.add(List.of(
                            value.name(),
                            measured.id(),
                            RunTables.wanted(value),
                            Units.value(value.value(), value.unit()),
                            Units.range(value.spread(), value.unit()),
                            Units.interval(value),
                            RunTables.verdict(value)));
                }
            }
        }
        Goal.ALL.forEach(goal -> addUnmeasured(goal, suite));
    }

    private void addUnmeasured(Goal goal, Suite suite) {
        String wanted = (goal.isMost() ? "<= " : ">= ") + Units.value(goal.target(), goal.unit());
        List<Suite.Measured> runs =
                suite.runs().stream().filter(each -> goal.isFor(each.run())).toList();
        List<Suite.Measured> failed = goal.bench().isEmpty()
                ? List.of()
                : runs.stream().filter(each -> !each.run().isQuotable()).toList();
        for (Suite.Measured run : failed) {
            rows.add(List.of(goal.figure(), run.id(), wanted, Units.UNKNOWN, "", "", FAIL));
        }
        boolean isMeasured = runs.stream()
                .flatMap(each -> each.run().figures().stream())
                .anyMatch(value -> value.target() != null && goal.isAbout(value.name()));
        if (!isMeasured && failed.isEmpty()) {
            rows.add(List.of(goal.figure(), goal.where(), wanted, Units.UNKNOWN, "", "", NOT_MEASURED));
        }
    }

    /** Rows with one of these verdicts. */
    List<List<String>> with(String... verdicts) {
        return rows.stream()
                .filter(row -> List.of(verdicts).contains(row.get(VERDICT)))
                .toList();
    }

    /** {@code 9 of 14 targets met, 1 missed, 1 undecided, 1 FAIL, 2 not measured.} */
    String summary() {
        StringBuilder summary = new StringBuilder();
        summary.append(with(MET).size()).append(" of ").append(rows.size() - 1).append(" targets met");
        for (String verdict : List.of(MISSED, UNDECIDED, FAIL, NOT_MEASURED)) {
            int count = with(verdict).size();
            if (count > 0 || MISSED.equals(verdict) || UNDECIDED.equals(verdict)) {
                summary.append(", ").append(count).append(' ').append(verdict);
            }
        }
        return summary.append('.').toString();
    }
}
