package org.tallystick.terminal.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.node.storage.WholeFile;
import org.tallystick.perf.report.BenchComparison;
import org.tallystick.perf.report.BenchReport;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.suite.BenchSuite;
import org.tallystick.perf.suite.Step;
import org.tallystick.perf.suite.StepProcess;
import org.tallystick.perf.suite.Suites;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that run many benchmarks, and those that read what came of them. */
final class SuiteCommands {
    private SuiteCommands() {}

    @Command(
            exitCodeList = {"0:done, and every round counts", "1:a benchmark failed, or a round of it"},
            footerHeading = "%nExamples:%n")
    abstract static class SuiteCommand extends TallyCommand {
        /** Runs the steps that are not complete, or all, and prints the figures of each. */
        final int run(List<Step> steps, Path folder, boolean isAgain) throws IOException {
            BenchSuite.Outcome outcome =
                    new BenchSuite(steps, new StepProcess(commands().mainClass()), err()).run(folder, isAgain);
            BenchReport report = BenchReport.read(folder);
            report.runs().forEach((name, run) -> {
                say("%s", name);
                sayAll(BenchmarkCommand.figures(run, figure -> true));
            });
            say(
                    "%,d of %,d steps done, %,d of them before; %,d failed",
                    outcome.done(), steps.size(), outcome.skipped(), outcome.failed());
            say("page: %s", folder.resolve(BenchReport.PAGE));
            report.unread().forEach(line -> warn("not read: " + line));
            return outcome.failed() == 0 && report.unread().isEmpty() ? ExitCodes.DONE : ExitCodes.FAILED;
        }
    }

    @Command(
            name = "quick",
            description = {
                "Runs short benchmarks, in less than eight minutes on two cores.",
                "Each runs in a JVM of its own, with few rounds. Prints the figures of each.",
                "Quote figures from 'tally bench full' only. Progress goes to standard error."
            },
            footer = {"  tally bench quick", "  tally bench quick --out target/quick"})
    static final class Quick extends SuiteCommand {
        @Option(
                names = "--out",
                paramLabel = "DIR",
                description = "Empty folder for the results, which stays; default: nothing is kept.")
        private Path out;

        @Override
        public Integer call() throws IOException {
            if (out != null) {
                BenchNotes.requireEmpty(out);
                return run(Suites.quick(), out, true);
            }
            try (BenchmarkCommand.BenchFolder folder = BenchmarkCommand.BenchFolder.scratch(null, () -> {})) {
                return run(Suites.quick(), folder.path(), true);
            }
        }
    }

    @Command(
            name = "full",
            description = {
                "Runs all benchmarks, in about 70 minutes on two cores.",
                "Each runs in a JVM of its own. A report (index.html, report.md) is written beside the results.",
                "A suite that was interrupted continues with the first benchmark that is not",
                "complete. A benchmark that fails is reported as FAIL, with its output in the folder logs, and the",
                "others continue. Progress goes to standard error."
            },
            footer = {
                "  tally bench full --out target/bench --against ../tallystick-before",
                "  tally bench full --out target/bench --only rtt-3,throughput-3 --rounds 20"
            })
    static final class Full extends SuiteCommand {
        private static final int MOST_ROUNDS = 1000;

        @Option(
                names = "--out",
                paramLabel = "DIR",
                required = true,
                description =
                        "Folder of the suite; created if missing. Benchmarks that are complete in it are not repeated.")
        private Path out;

        @Option(names = "--again", description = "Repeat those, too.")
        private boolean isAgain;

        @Option(
                names = "--only",
                paramLabel = "STEP",
                split = ",",
                completionCandidates = StepNames.class,
                description = "Run only these of the steps ${COMPLETION-CANDIDATES}; default: all.")
        private List<String> only = new ArrayList<>();

        @Option(
                names = "--rounds",
                paramLabel = "N",
                description = "Rounds of each step, 1 to " + MOST_ROUNDS + "; default: the step's own.")
        private Integer rounds;

        @Mixin
        private RigCommands.AgainstOption against = new RigCommands.AgainstOption();

        @Override
        public Integer call() throws IOException {
            check(
                    rounds == null || rounds >= 1 && rounds <= MOST_ROUNDS,
                    "--rounds must be 1 to " + MOST_ROUNDS + " but was " + rounds);
            Path checkout = against.checkout();
            List<Step> all = checkout == null ? Suites.full() : Suites.full(checkout);
            List<String> names = names(all);
            only.forEach(name -> check(
                    names.contains(name),
                    "--only: there is no step '" + name + "', there are " + String.join(", ", names)));
            List<Step> steps = all.stream()
                    .filter(step -> only.isEmpty() || only.contains(step.name()))
                    .map(step -> rounds == null ? step : step.withRounds(rounds))
                    .toList();
            return run(steps, out, isAgain);
        }
    }

    private static List<String> names(List<Step> steps) {
        return steps.stream().map(Step::name).toList();
    }

    /** The steps of the full suite, for the help. */
    static final class StepNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return names(Suites.full()).iterator();
        }
    }

    @Command(
            name = "report",
            description = {
                "Writes a report of benchmark runs, with charts.",
                "The report is one HTML page without further files (index.html), and Markdown with charts beside it.",
                "It has the conditions, all figures,",
                "and the SHA-256 of all result files. Failed rounds are reported as FAIL, without figures."
            },
            footer = {
                "  scripts/tally bench report target/bench",
                "  scripts/tally bench report target/bench --markdown page.md"
            },
            exitCodeList = {"0:done", "1:a run could not be read, or the report not written"})
    static final class Report extends TallyCommand {
        @Parameters(
                index = "0",
                paramLabel = "DIR",
                description = "Folder of a run, or of a suite: a folder of such folders.")
        private Path dir;

        @Option(
                names = "--out",
                paramLabel = "DIR",
                description = "Folder for the report, created if missing; default: report in the folder of the runs.")
        private Path out;

        @Option(
                names = "--markdown",
                paramLabel = "FILE",
                description = "Also write to this page: the text between '<!-- generated: SECTION -->' and"
                        + " '<!-- end of generated -->' is replaced, the rest is kept; a missing page is created.")
        private Path markdown;

        @Override
        public Integer call() throws IOException {
            BenchReport report = BenchReport.read(dir);
            Path folder = out == null ? dir.resolve("report") : out;
            report.writeTo(folder);
            if (markdown != null) {
                report.writeMarkdown(markdown);
            }
            report.runs().forEach((name, run) -> run.failures().forEach(line -> say("%s: %s", name, line)));
            say("page: %s", folder.resolve(BenchReport.PAGE));
            report.missing().forEach(line -> warn("missing: " + line));
            report.unread().forEach(line -> warn("not read: " + line));
            return report.unread().isEmpty() ? ExitCodes.DONE : ExitCodes.FAILED;
        }
    }

    @Command(
            name = "compare",
            description = {
                "Compares two benchmark runs.",
                "Divides each figure of B by that of A and reports the changes beyond the noise, which is the spread",
                "of the rounds: a change counts where the ranges do not overlap and the median moved by more than",
                "half of the greater range. Figures of failed rounds are left out."
            },
            footer = {
                "  scripts/tally bench compare target/before target/after",
                "  scripts/tally bench compare before after --json change.json --fail-on-worse"
            },
            exitCodeList = {"0:done, whatever changed", "1:nothing could be compared, or --fail-on-worse objects"})
    static final class Compare extends TallyCommand {
        @Parameters(index = "0", paramLabel = "A", description = "Folder of a run or a suite, before.")
        private Path before;

        @Parameters(index = "1", paramLabel = "B", description = "Folder of a run or a suite, after.")
        private Path after;

        @Option(names = "--json", paramLabel = "FILE", description = "Also write the figures to this file.")
        private Path json;

        @Option(
                names = "--fail-on-worse",
                description =
                        "Exit with 1 if a figure is worse beyond the noise, or if B lacks the rounds to tell. Both runs need several rounds.")
        private boolean isFailing;

        @Override
        public Integer call() throws IOException {
            BenchComparison comparison = BenchComparison.of(before, after);
            sayAll(comparison.conditions());
            say("%s", BenchComparison.RULE);
            sayAll(TextTable.lines(comparison.table(), List.of("figure", "change")));
            sayAll(comparison.onlyInOne());
            say(
                    "%s",
                    Arrays.stream(BenchComparison.Verdict.values())
                            .map(verdict -> String.format(Locale.ROOT, "%,d %s", comparison.count(verdict), verdict))
                            .collect(Collectors.joining(", ")));
            if (json != null) {
                WholeFile.write(json, comparison.json().toPrettyString() + "\n");
            }
            List<String> objections = isFailing ? comparison.objections() : List.of();
            objections.forEach(this::warn);
            if (!comparison.hasCompared()) {
                warn("no figure is in both runs, so nothing was compared");
            }
            return comparison.hasCompared() && objections.isEmpty() ? ExitCodes.DONE : ExitCodes.FAILED;
        }
    }
}
