package org.tallystick.terminal.flow;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.codecs.schema.CsvText;
import org.tallystick.flow.imports.FileCheck;
import org.tallystick.flow.imports.FileCheck.Finding;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally flow check}: says what a file is and how it is read. */
@Command(
        name = "check",
        description = {
            "Reports what a file is, how it is read, and what is wrong with it.",
            "Accepts flows, instruments files, and the recorded market data that tally flow import reads. Shows the",
            "first rows as they are understood, and the first problems with their places. A flow is run through the",
            "engine. A row that no market could accept is a problem. One that the market's state rejects, such as a",
            "late cancel, is a warning."
        },
        exitCodeList = {"0:no problems", "1:it has problems, or warnings with --strict, or it cannot be read"})
public final class FlowCheckCommand extends TallyCommand {
    @Parameters(paramLabel = "FILE", description = "The file, plain or compressed.")
    private Path file;

    @Option(
            names = "--instruments",
            paramLabel = "FILE",
            description = "A flow's instruments; default: as for tally flow run.")
    private Path instruments;

    @Option(names = "--strict", description = "Also fail on warnings.")
    private boolean isStrict;

    @Mixin
    private FlowRulesOption rules;

    @Mixin
    private FlowProtectionOptions options;

    @Override
    public Integer call() throws IOException {
        Finding finding;
        List<String> ignored = new ArrayList<>();
        try (Progress progress = progress("checking", "bytes")) {
            finding = FileCheck.of(file, instruments, options.protection(), rules.stated(), new FlowRun.Listener() {
                @Override
                public void onProgress(String stage, long done, long total) {
                    progress.onProgress(stage, "bytes", done, total);
                }

                @Override
                public void onWarning(String text) {
                    ignored.add(text.startsWith(file + ": ") ? text.substring((file + ": ").length()) : text);
                }
            });
        }
        say("%s: %s", file, finding.kind());
        if (!finding.form().isEmpty()) {
            say("read as: %s", finding.form());
        }
        ignored.forEach(text -> say("%s", text));
        if (ignored.isEmpty() && !finding.ignored().isEmpty()) {
            say("unknown columns, ignored: %s", String.join(", ", finding.ignored()));
        }
        if (!finding.firstRows().isEmpty()) {
            List<List<String>> rows =
                    finding.firstRows().stream().map(FlowCheckCommand::texts).toList();
            say("first rows as understood:");
            TextTable.lines(rows, rows.get(0)).forEach(line -> say("  %s", line));
        }
        say("%,d rows%s", finding.rows(), times(finding));
        if (finding.format() != null) {
            say("to make a flow of it: tally flow import --format %s %s --out FLOW.csv", finding.format(), file);
        }
        list("warning", finding.warnings(), finding.warningCount());
        list("problem", finding.problems(), finding.problemCount());
        if (finding.problemCount() > 0 || isStrict && finding.warningCount() > 0) {
            return ExitCodes.FAILED;
        }
        say(
                "nothing is wrong with it%s%s",
                ignored.isEmpty() ? "" : " unless what is ignored matters",
                finding.warningCount() == 0 ? "" : ", but --strict would fail on the warnings");
        return ExitCodes.DONE;
    }

    private void list(String kind, List<String> first, long count) {
        first.forEach(text -> say("%s: %s", kind, text));
        if (count > first.size()) {
            say("%d %ss more", count - first.size(), kind);
        }
    }

    /** The fields of a row that we wrote, as a reader understands them. */
    private static List<String> texts(List<String> row) {
        return row.stream()
                .map(field -> CsvText.unmarked(field).replaceAll("\\R", " "))
                .toList();
    }

    private static String times(Finding finding) {
        return finding.beginNs() == 0
                ? ""
                : " from " + Instant.ofEpochSecond(0, finding.beginNs()) + " to "
                        + Instant.ofEpochSecond(0, finding.endNs());
    }
}
