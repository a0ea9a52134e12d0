package org.tallystick.terminal.flow;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.tallystick.client.access.ClientKey;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedConfig.Threading;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.embedded.ShardFile;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.JsonFile;
import org.tallystick.flow.imports.FileCheck;
import org.tallystick.flow.report.ClearingReport;
import org.tallystick.flow.report.Liquidations;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.EmbeddedAccess;
import org.tallystick.flow.run.EngineRunner;
import org.tallystick.flow.run.ExchangeAccess;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.flow.run.RunSummary;
import org.tallystick.flow.run.SessionRunner;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Figures;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally flow run}: sends a flow through an exchange and writes what came of it. */
@Command(
        name = "run",
        description = {
            "Runs a flow through an exchange.",
            "Writes its trades (trades.csv), the book at the end (book.csv), the figures (summary.json) and, with",
            "--depth, the best levels after every row (depth.csv). Rejected rows are listed in refusals.csv; a",
            "row that cannot be read stops the run. With assets it also writes balances.csv and positions.csv."
        },
        exitCodeList = {"0:done", "1:a file could not be read or written, or the run failed"})
public final class FlowRunCommand extends TallyCommand {
    private static final int REASONS_SHOWN = 5;
    private static final int ROWS_SHOWN = 5;
    private static final long END_OF_1970_NS = TimeUnit.DAYS.toNanos(365);

    /** How a flow is run. */
    enum Mode {
        /** The engine alone. */
        engine,
        /** A whole exchange of one node in this process. */
        embedded,
        /** The nodes of a cluster on this machine. */
        cluster
    }

    @Parameters(paramLabel = "FLOW", description = "The flow; tally flow check shows how it is read.")
    private Path flow;

    @Mixin
    private FlowInstruments instruments;

    @Mixin
    private FlowRulesOption rules;

    @Mixin
    private FlowProtectionOptions options;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            defaultValue = "engine",
            description = "Where it runs, one of ${COMPLETION-CANDIDATES}; default: ${DEFAULT-VALUE}.")
    private Mode mode;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            required = true,
            description = "Folder of the files; created if missing.")
    private Path out;

    @Option(names = "--depth", paramLabel = "N", description = "Levels of depth.csv; default: ${DEFAULT-VALUE}, none.")
    private int depth = 0;

    @Option(
            names = "--durability",
            paramLabel = "LEVEL",
            description = "Mode embedded: what an acknowledged command survives, disk or memory; default: disk.")
    private Durability durability;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Modes embedded and cluster: rows per second; default: as fast as possible.")
    private Long rate;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Mode embedded: folder of the exchange's data, which is kept; default: a temporary one.")
    private Path dir;

    @Option(names = "--cluster", paramLabel = "DIR", description = "Mode cluster: folder of the running cluster.")
    private Path cluster;

    @Option(names = "--shard", paramLabel = "N", description = "Mode cluster: one shard of a folder with shards.")
    private Integer shard;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "Mode cluster: an operator's admin key; default: TALLY_KEY, else the development key.")
    private Path keyFile;

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the figures to this file.")
    private Path json;

    @Override
    public Integer call() throws IOException {
        checkOptions();
        try {
            return runFlow();
        } catch (IOException e) {
            Optional<String> kind = FileCheck.otherKind(flow, null);
            throw kind.isEmpty() ? e : new IOException(kind.get(), e);
        }
    }

    private int runFlow() throws IOException {
        FlowRun run = new FlowRun(flow, instruments.of(flow), out, depth, options.protection(), rules.stated());
        Instruments defined = InstrumentsFile.read(run.instruments());
        options.warnOfPriceBands(run.instruments(), defined, this::warn);
        List<String> refusals = new ArrayList<>();
        RunSummary summary;
        List<String> idleAccounts = new ArrayList<>();
        try (Progress progress = progress("starting", "bytes")) {
            summary = run(run, new FlowRun.Listener() {
                @Override
                public void onProgress(String stage, long done, long total) {
                    progress.showFlow(stage, done, total);
                }

                @Override
                public void onWarning(String text) {
                    progress.onNotice(text);
                }

                @Override
                public void onAccountsWithoutOrders(List<String> names) {
                    idleAccounts.addAll(names);
                }

                @Override
                public void onFirstRefusals(List<FlowRun.Refusal> first) {
                    first.stream().limit(ROWS_SHOWN).forEach(refusal -> refusals.add(refusal.text()));
                }
            });
        }
        if (!idleAccounts.isEmpty()) {
            warn(flow + ": accounts that only commands name, perhaps misspelt: " + String.join(", ", idleAccounts));
        }
        if (json != null) {
            JsonFile.write(json, summary);
        }
        report(summary, refusals, defined.hasAssets());
        return ExitCodes.DONE;
    }

    private void checkOptions() {
        check(depth >= 0, "--depth must be 0 or more but was " + depth);
        check(rate == null || rate > 0, "--rate must be 1 or more but was " + rate);
        check(mode != Mode.engine || rate == null, "--rate is for --mode embedded and cluster");
        check(mode == Mode.cluster || keyFile == null, "--key is for --mode cluster");
        check(mode == Mode.cluster || shard == null, "--shard is for --mode cluster");
        String other = " is for --mode embedded: the engine alone keeps nothing, a cluster has its own";
        check(mode == Mode.embedded || durability == null, "--durability" + other);
        check(mode == Mode.embedded || dir == null, "--dir" + other);
        check(
                (mode == Mode.cluster) == (cluster != null),
                "--mode cluster needs --cluster DIR, which is for no other mode");
    }

    private RunSummary run(FlowRun run, FlowRun.Listener listener) throws IOException {
        Supplier<ExchangeAccess> exchange;
        if (mode == Mode.engine) {
            return new EngineRunner(run, listener).run();
        } else if (mode == Mode.cluster) {
            Path folder = shard == null
                    ? cluster
                    : checked(
                            "--shard: ",
                            () -> ShardFile.read(cluster).entry(shard).cluster());
            check(folder != null, "--shard " + shard + ": that is not a cluster on this machine");
            LocalCluster running = LocalCluster.open(folder);
            running.awaitLeader(Duration.ofSeconds(30));
            ClientKey key = ConnectionOptions.keyOf(keyFile);
            RemoteExchange.Builder way = RemoteExchange.at(running);
            exchange = () -> new ClusterAccess(key == null ? way : way.key(key), running.durability());
        } else {
            Durability level = durability == null ? Durability.DISK : durability;
            exchange = () -> new EmbeddedAccess(
                    EmbeddedConfig.defaults().folder(dir).durability(level).threading(Threading.CALLER));
        }
        return new SessionRunner(run, exchange, rate == null ? 0 : rate, listener).run();
    }

    private void report(RunSummary summary, List<String> refusals, boolean hasAssets) {
        say(
                "%,d rows: %,d accepted, %,d rejected; %,d trades; %,d orders rest",
                summary.rows(), summary.accepted(), summary.rejected(), summary.trades(), summary.openOrders());
        if (summary.rejected() > 0) {
            say("rejected: %s", reasons(summary));
            refusals.forEach(line -> say("  %s", line));
        }
        if (summary.bustedTrades() > 0) {
            say("busted: %,d of these trades", summary.bustedTrades());
        }
        summary.liquidations().forEach(this::report);
        if (summary.log() != null && summary.log().earlier() != null) {
            report(summary.log().earlier());
        }
        if ((mode == Mode.cluster || dir != null) && summary.endNs() < END_OF_1970_NS) {
            say(
                    "the exchange's time is now %s, as the flow has it: time_ns counts from 1970",
                    Instant.ofEpochSecond(0, summary.endNs()));
        }
        say("market hash %s, state hash %s", summary.marketHash(), summary.stateHash());
        say("%s", Figures.time(summary.wallNs(), summary.rows(), "commands"));
        if (summary.log() != null) {
            report(summary.log());
        }
        say(
                "%s: trades.csv, book.csv, %s%s%s%ssummary.json",
                out,
                depth > 0 ? "depth.csv, " : "",
                summary.bustedTrades() > 0 ? "busts.csv, " : "",
                hasAssets ? "balances.csv, positions.csv, " : "",
                hasAssets || summary.rejected() > 0 ? "refusals.csv, " : "");
        Path triggers = out.resolve("mmp.csv");
        if (Files.exists(triggers)) {
            say("market maker protection was triggered: %s", triggers);
        }
        Path page = out.resolve(ClearingReport.FILE);
        if (Files.exists(page)) {
            say("marks, liquidations, insurance funds and who paid: %s", page);
        }
    }

    private void report(String symbol, Liquidations sums) {
        say(
                "%s: %s lots liquidated, %s traded by the liquidation account, %s deleveraged; haircuts"
                        + " %s %s, budget spent %s %s",
                symbol,
                sums.liquidatedLots(),
                sums.tradedLots(),
                sums.deleveragedLots(),
                sums.haircuts(),
                sums.asset(),
                sums.budgetSpent(),
                sums.asset());
        say(
                "  deleveraged: %s; margin that liquidated traders kept: %s; result of the insurance funds: %s %s",
                percent(sums.deleveragedPercent()), percent(sums.marginKeptPercent()), sums.fundResult(), sums.asset());
    }

    private static String percent(String figure) {
        return figure == null ? "none" : figure + "%";
    }

    private void report(RunSummary.Earlier found) {
        long days = Duration.ofNanos(found.timeShiftNs()).toDays();
        say(
                "orders from earlier flows: %,d; this one is participant %s%s",
                found.openOrders(),
                found.participant(),
                days == 0 ? "" : ", times moved by " + days + (days == 1 ? " day" : " days"));
    }

    /** The most frequent reasons. */
    private static String reasons(RunSummary summary) {
        String most = summary.rejectedByReason().entrySet().stream()
                .sorted(Comparator.comparingLong(each -> -each.getValue()))
                .limit(REASONS_SHOWN)
                .map(each -> String.format(Locale.ROOT, "%,d %s", each.getValue(), each.getKey()))
                .collect(Collectors.joining(", "));
        int others = summary.rejectedByReason().size() - REASONS_SHOWN;
        return others > 0 ? most + " and " + others + " reasons more" : most;
    }

    private void report(RunSummary.Log log) {
        String percentiles = Figures.percentiles(log.roundTripsNs(), 50, 99, 99.9);
        if (!percentiles.isEmpty()) {
            String pace = log.ratePerSecond() == 0
                    ? "at full speed, including queueing"
                    : String.format(Locale.ROOT, "at %,d rows a second", log.ratePerSecond());
            say("round trips %s, durability %s: %s", pace, log.durability(), percentiles);
        }
    }
}
