package org.tallystick.archive.verify;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.codecs.types.LedgerAccount;

/** A report as text for an operator: the checks of each node, the findings with what to do, and the verdict. */
public record ReportText(VerifyReport report, List<String> lines) {
    private static final int MAX_FOLLOWS = 4;
    private static final int MAX_ASSETS = 20;

    /** Lines without line ends. */
    public static List<String> lines(VerifyReport report) {
        ReportText text = new ReportText(report, new ArrayList<>());
        report.nodes().forEach(text::node);
        if (!report.across().isEmpty()) {
            text.lines.add("the nodes against each other");
            text.checks(report.across());
        }
        text.findings();
        text.verdict();
        return text.lines;
    }

    private void add(String format, Object... values) {
        lines.add(Text.of(format, values).stripTrailing());
    }

    private void node(NodeExamination node) {
        HighWaterMark mark = node.view.mark();
        if (node.view.backup == null) {
            add(
                    "%s: member %s%s, %s",
                    node.view.name(),
                    mark == null ? "unknown" : mark.memberId(),
                    node.clusterId() == 0 ? "" : " of cluster " + node.clusterId(),
                    node.state());
        } else {
            add("%s: backup of cluster %d, made %s", node.view.name(), node.clusterId(), node.view.backup.createdAt());
        }
        checks(node.results);
        trialBalance(node.trialBalance());
    }

    private void trialBalance(Map<String, Map<LedgerAccount, BigDecimal>> assets) {
        if (assets.isEmpty()) {
            return;
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(
                "trial balance", "cash", "holds", "fees", "common fund", "funds", "settlement", "outside", "sum"));
        assets.entrySet().stream().limit(MAX_ASSETS).forEach(asset -> {
            List<String> row = new ArrayList<>(List.of(asset.getKey()));
            asset.getValue().values().forEach(sum -> row.add(sum.toPlainString()));
            row.add(asset.getValue().values().stream()
                    .reduce(BigDecimal.ZERO, BigDecimal::add)
                    .toPlainString());
            rows.add(row);
        });
        TextTable.lines(rows, List.of("trial balance")).forEach(line -> lines.add("  " + line));
        if (assets.size() > MAX_ASSETS) {
            add("  %,d more assets; --json has all", assets.size() - MAX_ASSETS);
        }
        lines.add("");
    }

    private void checks(List<CheckRun> checks) {
        for (CheckRun check : checks) {
            boolean isFound = check.outcome() == VerifyReport.Outcome.FOUND;
            String outcome = isFound ? "FOUND" : check.outcome().id().replace('-', ' ');
            add("  %-18s %-12s %s", check.check, outcome, check.summary());
        }
        lines.add("");
    }

    private void findings() {
        int number = 1;
        List<Finding> notes = new ArrayList<>();
        for (Finding finding : report.findings()) {
            if (finding.severity() == Severity.NOTE) {
                notes.add(finding);
            } else {
                finding(number++, finding);
            }
        }
        if (!notes.isEmpty()) {
            lines.add("notes");
            notes.forEach(
                    note -> add("  %s: %s: %s", note.node(), note.problem().title(), note.found()));
            lines.add("");
        }
    }

    private void finding(int number, Finding finding) {
        Problem problem = finding.problem();
        add("%s %d: %s (%s)", problem.severity(), number, problem.title(), problem.id());
        Finding.Place place = finding.place();
        wrapped(
                "where:    ",
                finding.node()
                        + (place.part().isEmpty() ? "" : ", " + place.part())
                        + (place.position() == Finding.NOWHERE ? "" : ", position " + place.position())
                        + (place.end() <= place.position() ? "" : " to " + place.end()));
        if (place.file() != null) {
            wrapped(
                    "file:     ",
                    place.file() + (place.offset() == Finding.NOWHERE ? "" : ", offset " + place.offset()));
        }
        wrapped("found:    ", finding.found());
        wrapped("expected: ", finding.expected());
        List<String> follows = finding.follows();
        follows.stream().limit(MAX_FOLLOWS).forEach(each -> wrapped("also:     ", each));
        if (follows.size() > MAX_FOLLOWS) {
            wrapped("also:     ", follows.size() - MAX_FOLLOWS + " more consequences; --json has all");
        }
        wrapped("do:       ", finding.advice());
        lines.add("");
    }

    private void wrapped(String label, String text) {
        if (!text.isEmpty()) {
            lines.addAll(Text.wrap("    " + label, text));
        }
    }

    private void verdict() {
        long warnings = report.count(Severity.WARNING);
        String verdict = report.verdict() == VerifyReport.Verdict.CLEAN
                ? "clean" + (warnings == 0 ? "" : ", warnings: " + warnings)
                : "NOT CLEAN, damages: " + report.count(Severity.DAMAGE) + ", differences: "
                        + report.count(Severity.DIFFERENCE);
        add(
                "verdict: %s (%d node%s, %,d bytes read in %.1f s%s)",
                verdict,
                report.nodes().size(),
                report.nodes().size() == 1 ? "" : "s",
                report.bytes(),
                report.tookNs() / 1e9,
                report.isQuick() ? ", the log not replayed" : "");
    }
}
