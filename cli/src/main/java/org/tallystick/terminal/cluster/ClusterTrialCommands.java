package org.tallystick.terminal.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.archive.purge.KeptPart;
import org.tallystick.archive.verify.RecordVerification;
import org.tallystick.archive.verify.ReportText;
import org.tallystick.archive.verify.VerifyReport;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.flow.fault.ClusterSoak;
import org.tallystick.flow.fault.ClusterTorture;
import org.tallystick.flow.fault.FaultKind;
import org.tallystick.flow.fault.FaultResult;
import org.tallystick.flow.fault.Trend;
import org.tallystick.flow.run.AttachedReader;
import org.tallystick.flow.run.RunSummary;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.node.local.LocalClusterException;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Figures;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.terminal.flow.FlowInstruments;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The commands that break things in a cluster of their own, and say whether it kept its promises. */
final class ClusterTrialCommands {
    private ClusterTrialCommands() {}

    /** What all take. */
    @Command
    abstract static class Trial extends TallyCommand {
        @Option(names = "--nodes", paramLabel = "N", description = "3 or 5; default: ${DEFAULT-VALUE}.")
        int nodes = 3;

        @Option(
                names = "--durability",
                paramLabel = "LEVEL",
                defaultValue = "disk",
                description = "What an acknowledged command survives, disk or memory; default: ${DEFAULT-VALUE}.")
        Durability durability;

        @Option(
                names = "--out",
                paramLabel = "DIR",
                required = true,
                description = "Folder of the cluster and of the results; must hold no cluster yet.")
        Path out;

        /** Checks what all take; the rate is null where none was named. */
        final void checkTerms(Long rate) {
            check(rate == null || rate > 0, "--rate must be 1 or more but was " + rate);
            check(nodes == 3 || nodes == 5, "--nodes must be 3 or 5 but was " + nodes);
        }

        /** Checks all that the nodes have recorded, as {@code log verify} does, and prints what is wrong. */
        final boolean isClean(List<Path> folders) throws IOException {
            VerifyReport records;
            try (Progress progress = progress("verifying", "bytes")) {
                records = new RecordVerification(folders, false, progress).run();
            }
            if (records.verdict() != VerifyReport.Verdict.CLEAN) {
                sayAll(ReportText.lines(records));
            }
            return records.verdict() == VerifyReport.Verdict.CLEAN;
        }

        final void sayJoined(AttachedReader.Joined joined) {
            say("%,d commands travelled as rows and shared %,d joined frames", joined.commands(), joined.frames());
        }

        static String verdict(List<String> doubts) {
            return doubts.isEmpty()
                    ? "nothing lost, nothing twice, all nodes agree"
                    : "NOT as promised, " + doubts.size() + " doubts";
        }
    }

    /** {@code tally cluster torture}: breaks something while a flow runs, and looks whether anything was lost. */
    @Command(
            name = "torture",
            description = {
                "Runs a flow through a cluster of its own whose leader is killed (kill -9) on the way, and each time",
                "started again. Then compares trades, book and market hash with those of the engine alone, and the",
                "records of all nodes with each other; a reader that is attached throughout must have seen every event",
                "once. The last line is the verdict.",
                "",
                "With --faults, it injects other faults too, one at a time, and repairs each before the",
                "next. A line reports each result. A fault that this machine cannot inject is skipped, and the line",
                "says why."
            },
            exitCodeList = {
                "0:nothing was lost, and nothing happened twice",
                "1:a check failed, or no fault could be injected"
            },
            footer = {
                "  tally cluster torture --flow day.csv.gz --kills 3 --out target/torture",
                "  tally cluster torture --faults kill,stop,partition --out target/faults"
            })
    static final class Torture extends Trial implements ClusterTorture.Listener {
        /** Few enough that a node which comes back has caught up at once, also on a small machine. */
        private static final long FAULTS_RATE = 300;

        @Option(
                names = "--flow",
                paramLabel = "FLOW",
                description = "The flow, plain or gzipped; default with --faults: one that is long enough.")
        private Path flow;

        @Mixin
        private FlowInstruments instruments;

        @Option(
                names = "--kills",
                paramLabel = "N",
                description = "Times that the leader is killed, evenly over the flow; default: ${DEFAULT-VALUE}.")
        private int kills = 3;

        @Option(names = "--all", description = "Kill all nodes at the same moment each time, not the leader alone.")
        private boolean isAll;

        @Option(
                names = "--faults",
                paramLabel = "LIST",
                description = "Faults to inject, separated by commas: kill, stop, partition, one-way, loss,"
                        + " delay, dns, disk-full; or all. Not with --kills or --all.")
        private String faults;

        @Option(
                names = "--rate",
                paramLabel = "N",
                description = "Rows per second; default: as fast as possible, with --faults 300.")
        private Long rate;

        @Option(
                names = "--log-clock",
                description = "Ignore the flow's times, so that its commands travel as rows and get joined frames. Its"
                        + " result must not depend on time. It is the default without --flow.")
        private boolean hasLogClock;

        private final List<String> doubts = Collections.synchronizedList(new ArrayList<>());
        private Progress progress;

        @Override
        public Integer call() throws IOException {
            check(kills >= 0, "--kills must be 0 or more but was " + kills);
            checkTerms(rate);
            check(flow != null || faults != null, "Missing required option: '--flow=FLOW'");
            boolean hasKills = spec().commandLine().getParseResult().hasMatchedOption("--kills") || isAll;
            check(
                    faults == null || !hasKills,
                    "--faults cannot be used with --kills or --all: kill is one of the faults");
            ClusterTorture.Terms terms = new ClusterTorture.Terms(
                    faults == null ? Set.of() : checked("--faults: ", () -> FaultKind.parse(faults)),
                    kills,
                    isAll,
                    nodes,
                    durability,
                    rate != null ? rate : faults == null ? 0 : FAULTS_RATE,
                    flow,
                    flow == null ? null : instruments.of(flow),
                    Map.of(),
                    hasLogClock || flow == null ? ClockMode.LOG : ClockMode.FLOW);
            try (ClusterTorture torture = new ClusterTorture(terms, out, this)) {
                progress = progress("starting", "bytes");
                if (!torture.prepare()) {
                    say("verdict: nothing was tried, every fault was skipped");
                    return ExitCodes.FAILED;
                }
                run(torture);
                if (!isClean(torture.folders())) {
                    doubt("the nodes' folders are not clean, see above");
                }
            } finally {
                progress.close();
            }
            say("verdict: %s", verdict(doubts));
            return doubts.isEmpty() ? ExitCodes.DONE : ExitCodes.FAILED;
        }

        private void run(ClusterTorture torture) {
            try {
                ClusterTorture.Outcome outcome = torture.run();
                progress.close();
                RunSummary cluster = outcome.cluster();
                say(
                        "%,d rows, durability %s: %,d accepted, %,d rejected; %,d trades; %.1f s, %,d rows a second",
                        cluster.rows(),
                        cluster.log().durability(),
                        cluster.accepted(),
                        cluster.rejected(),
                        cluster.trades(),
                        cluster.wallNs() / 1e9,
                        cluster.commandsPerSecond());
                say(
                        "the attached reader saw events 1 to %,d each once, in %,d replays",
                        cluster.lastEventSeq(), outcome.replays());
                sayJoined(outcome.joined());
                sayAll(ClusterViewCommands.Verify.lines(outcome.nodes()));
                say(
                        "market hash %s, the engine alone has %s",
                        cluster.marketHash(), outcome.engine().marketHash());
                outcome.doubts().forEach(this::doubt);
            } catch (IOException | LocalClusterException e) {
                progress.close();
                doubt("the run did not finish: " + e.getMessage());
            }
        }

        private void doubt(String doubt) {
            doubts.add(doubt);
            say("doubt: %s", doubt);
        }

        @Override
        public void onProgress(String stage, long done, long total) {
            progress.showFlow(stage, done, total);
        }

        @Override
        public void onSkipped(FaultKind kind, String why) {
            say("%-9s  skipped: %s", kind.label(), why);
        }

        @Override
        public void onFault(FaultResult result) {
            progress.close();
            say(
                    "%-9s  %-48s  longest wait %s, all back after %s: %s",
                    result.kind().label(),
                    result.what(),
                    Figures.seconds(result.longestWait()),
                    result.back() == null ? "-" : Figures.seconds(result.back()),
                    result.doubts().isEmpty() ? "good" : "BAD");
            result.doubts().forEach(this::doubt);
        }
    }

    /** {@code tally cluster soak}: runs a cluster for hours, and says whether it stays as it is. */
    @Command(
            name = "soak",
            // One text, so that it is wrapped to the width of the terminal.
            description = "Trades through a cluster of its own at a steady rate while the leader is killed (kill -9)"
                    + " repeatedly; then idles for a while, restarts all nodes, and trades again. Compares"
                    + " memory, threads, open files and snapshots at the beginning and at the end, and counts"
                    + " whether anything was lost or happened twice. Ctrl-C ends it early, with the table so far."
                    + " The last line is the verdict.",
            exitCodeList = {"0:nothing grew, and nothing was lost", "1:a check failed"},
            footer = "  tally cluster soak --for 8h --rate 500 --out target/soak")
    static final class Soak extends Trial implements ClusterSoak.Listener {
        private static final Map<Trend.Verdict, String> VERDICTS = Map.of(
                Trend.Verdict.FREE, "",
                Trend.Verdict.TOO_SHORT, "too short to say",
                Trend.Verdict.FLAT, "flat",
                Trend.Verdict.GROWS, "GROWS");

        @Option(
                names = "--for",
                paramLabel = "TIME",
                required = true,
                description = "How long it trades, for example 30s, 5m or 8h.")
        private Duration length;

        @Option(names = "--rate", paramLabel = "N", description = "Messages per second; default: ${DEFAULT-VALUE}.")
        private long rate = 500;

        @Option(
                names = "--kill-every",
                paramLabel = "TIME",
                defaultValue = "5m",
                description =
                        "Time between two kills of the leader; longer than --for for none; default: ${DEFAULT-VALUE}.")
        private Duration killEvery;

        @Option(
                names = "--quiet-for",
                paramLabel = "TIME",
                defaultValue = "10m",
                description = "How long it idles after trading; default: ${DEFAULT-VALUE}.")
        private Duration quiet;

        @Option(
                names = "--threading",
                paramLabel = "PROFILE",
                defaultValue = "auto",
                description =
                        "How each node uses the cores: auto, local, quiet or dedicated; default: ${DEFAULT-VALUE}.")
        private Threading threading;

        @Option(
                names = "--set",
                paramLabel = "KEY=VALUE",
                description =
                        "A setting of the nodes, for example snapshotInterval=1m; 'tally node settings' lists them.")
        private Map<String, String> settings = new LinkedHashMap<>();

        @Option(
                names = "--retention",
                paramLabel = "SIZE|AGE",
                description = "Also run a backup that follows and purges. Then the nodes' disks must stay flat, a"
                        + " reseeded node must join, a new gateway must start, and the record must verify.")
        private KeptPart retention;

        private String lastStage = "";
        private Duration last = Duration.ZERO;

        @Override
        public Integer call() throws Exception {
            checkTerms(rate);
            ClusterSoak soak = new ClusterSoak(
                    out,
                    new ClusterSoak.Terms(
                            length,
                            rate,
                            killEvery,
                            quiet,
                            nodes,
                            durability,
                            threading,
                            settings,
                            retention == null
                                    ? null
                                    : new ClusterSoak.Purging(
                                            retention, commands().mainClass())),
                    this);
            try {
                return untilCtrlC(soak::stop, Duration.ofMinutes(5), () -> {
                    ClusterSoak.Outcome outcome = soak.run();
                    report(outcome);
                    return outcome.doubts().isEmpty() ? ExitCodes.DONE : ExitCodes.FAILED;
                });
            } catch (IllegalArgumentException e) {
                throw new ParameterException(spec().commandLine(), e.getMessage(), e);
            }
        }

        @Override
        public void onProgress(Duration sinceStart, String stage, long messages, int kills) {
            if (!stage.equals(lastStage) || sinceStart.minus(last).compareTo(Duration.ofMinutes(1)) >= 0) {
                lastStage = stage;
                last = sinceStart;
                say(
                        "%d:%02d:%02d  %s; %,d messages, %d kills",
                        sinceStart.toHours(),
                        sinceStart.toMinutesPart(),
                        sinceStart.toSecondsPart(),
                        stage,
                        messages,
                        kills);
            }
        }

        private void report(ClusterSoak.Outcome outcome) {
            say(
                    "%,d messages, %,d a second while trading: %,d orders, %,d trades; longest wait for an answer %,d ms",
                    outcome.messages(),
                    outcome.perSecond(),
                    outcome.orders(),
                    outcome.trades(),
                    outcome.longestWait().toMillis());
            sayJoined(outcome.joined());
            if (!outcome.kills().isEmpty()) {
                long backMs = outcome.kills().stream()
                        .filter(kill -> kill.back() != null)
                        .mapToLong(kill -> kill.back().toMillis())
                        .max()
                        .orElse(0);
                say(
                        "%d kills: all nodes took part after %,d ms at most",
                        outcome.kills().size(), backMs);
            }
            if (outcome.firstAnswer() != null) {
                say(
                        "all nodes restarted after the idle period: the first order was answered %,d ms"
                                + " after they took part",
                        outcome.firstAnswer().toMillis());
            }
            printTrends(outcome.trends());
            sayAll(outcome.purging());
            sayAll(ClusterViewCommands.Verify.lines(outcome.nodes()));
            outcome.doubts().forEach(doubt -> say("doubt: %s", doubt));
            say("verdict: %s", verdict(outcome));
        }

        private void printTrends(Map<String, List<Trend>> trends) {
            TextTable table = new TextTable("process", "measure", "start", "end", "greatest", "verdict");
            trends.forEach((process, measures) -> measures.forEach(trend -> table.row(
                    process,
                    trend.measure().text(),
                    trend.measure().format(trend.start()),
                    trend.measure().format(trend.end()),
                    trend.measure().format(trend.greatest()),
                    VERDICTS.get(trend.verdict()))));
            sayAll(table.lines("process", "measure", "verdict"));
        }

        private static String verdict(ClusterSoak.Outcome outcome) {
            if (!outcome.doubts().isEmpty()) {
                return "NOT as promised, " + outcome.doubts().size() + " doubts";
            }
            boolean isJudged = outcome.trends().values().stream()
                    .allMatch(process -> process.stream().anyMatch(trend -> trend.verdict() == Trend.Verdict.FLAT));
            return "nothing lost, nothing twice, "
                    + (isJudged ? "and all that must stay flat does" : "but too short to say whether all stays flat");
        }
    }
}
