package org.tallystick.terminal.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.perf.cluster.Baseline;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.venue.VenueBenchmark;
import org.tallystick.perf.venue.VenueTerms;
import org.tallystick.terminal.console.Progress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally bench venue}. */
@Command(
        name = "venue",
        description = {
            "Measures a whole venue, beside its nodes and feed processes alone.",
            "It starts the venue with 'tally venue up', and gives it keys, risk limits, price bands and cleared instruments.",
            "Four firms connect to the nodes and trade with each other. Two market makers quote over TLS through the binary",
            "gateway; with nodes and feed processes alone, they connect to the nodes. It reports round trips, the highest",
            "rate at which every part keeps up, a burst, and each part's CPU time, lag and memory. A part that dies or lags",
            "is named, and that round gives no figure."
        },
        footer = {
            "  tally bench venue --out runs/venue",
            "  tally bench venue --against ../release --no-climb --no-burst",
            "  tally bench venue --rates 20000 --rounds 3 --starts 1 --no-climb --no-burst",
            "  tally bench venue --rounds 0 --no-climb --set export=off"
        })
final class VenueBenchCommand extends BenchmarkCommand {
    private static final long MAX_RATE = 1_000_000;
    private static final int MAX_SECONDS = 3_600;

    @Option(names = "--nodes", paramLabel = "N", description = "1, 3 or 5; default: ${DEFAULT-VALUE}.")
    private int nodes = 3;

    @Option(
            names = "--rates",
            paramLabel = "N",
            split = ",",
            defaultValue = "2000,20000",
            description = "Commands a second in the rounds, ascending; default: ${DEFAULT-VALUE}.")
    private List<Long> rates;

    @Option(names = "--rounds", paramLabel = "N", description = "At each rate, 0 for none; default: ${DEFAULT-VALUE}.")
    private int rounds = 6;

    @Option(names = "--seconds", paramLabel = "N", description = "Length of a round; default: ${DEFAULT-VALUE}.")
    private int seconds = 10;

    @Option(
            names = "--starts",
            paramLabel = "N",
            description = "The venues run one at a time. Each is started this often, for its share of the rounds;"
                    + " default: ${DEFAULT-VALUE}.")
    private int starts = 2;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Seconds at the highest of --rates after each start, 0 for none; default: ${DEFAULT-VALUE}.")
    private int warmUp = 30;

    @Option(names = "--no-bare", description = "Leave out the turns of nodes and feed processes alone.")
    private boolean skipsBare;

    @Option(
            names = "--climb",
            paramLabel = "N",
            split = ",",
            defaultValue = "10000,20000,30000,45000,70000,100000,150000",
            description = "Rates to try until a part falls behind; default: ${DEFAULT-VALUE}.")
    private List<Long> climb;

    @Option(names = "--climb-seconds", paramLabel = "N", description = "At each of them; default: ${DEFAULT-VALUE}.")
    private int climbSeconds = 30;

    @Option(names = "--no-climb", description = "Do not look for the highest rate.")
    private boolean skipsClimb;

    @Option(names = "--burst", paramLabel = "N", description = "Commands a second; default: ${DEFAULT-VALUE}.")
    private long burst = 100_000;

    @Option(names = "--burst-seconds", paramLabel = "N", description = "Its length; default: ${DEFAULT-VALUE}.")
    private int burstSeconds = 30;

    @Option(names = "--no-burst", description = "Leave out the burst.")
    private boolean skipsBurst;

    @Option(
            names = "--max-lag",
            paramLabel = "SECONDS",
            description = "A part lags if its backlog keeps growing beyond this; default: ${DEFAULT-VALUE}.")
    private int maxLag = 6;

    @Option(
            names = "--catch-up",
            paramLabel = "SECONDS",
            description = "How long the parts may take to catch up after a load; default: ${DEFAULT-VALUE}.")
    private int catchUp = 600;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A value for the file of every venue, such as export=off; can be repeated.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Mixin
    private RigCommands.AgainstOption against;

    @Mixin
    private StartBenchCommand.LauncherOption launcher;

    @Override
    Benchmark benchmark() {
        check(nodes == 1 || nodes == 3 || nodes == 5, "--nodes must be 1, 3 or 5 but was " + nodes);
        checkNotNegative("--rounds", rounds);
        checkNotNegative("--warm-up", warmUp);
        check(
                rounds > 0 || !skipsClimb || !skipsBurst,
                "--rounds 0, --no-climb and --no-burst leave nothing to measure");
        checkPositive("--starts", starts);
        checkRates("--rates", rates);
        checkRates("--climb", climb);
        checkRates("--burst", List.of(burst));
        settings.forEach(this::checkSetting);
        VenueTerms terms = new VenueTerms(
                nodes,
                settings,
                Math.max(1, Math.min(starts, rounds)),
                rounds,
                !skipsBare && rounds > 0,
                warmUp == 0
                        ? new VenueTerms.Load(List.of(), Duration.ZERO)
                        : new VenueTerms.Load(List.of(rates.get(rates.size() - 1)), length("--warm-up", warmUp)),
                new VenueTerms.Load(rates, length("--seconds", seconds)),
                new VenueTerms.Load(skipsClimb ? List.of() : climb, length("--climb-seconds", climbSeconds)),
                new VenueTerms.Load(skipsBurst ? List.of() : List.of(burst), length("--burst-seconds", burstSeconds)),
                length("--catch-up", catchUp),
                length("--max-lag", maxLag));
        Baseline baseline = against.baseline();
        Path other = baseline == null ? null : checked("--against: ", baseline::launcher);
        return new VenueBenchmark(terms, launcher.script(), other);
    }

    private void checkRates(String option, List<Long> values) {
        checkRising(option, values);
        check(
                !values.isEmpty() && values.get(values.size() - 1) <= MAX_RATE,
                option + " must be 1 to " + MAX_RATE + ", the traders' message rate limit");
    }

    private Duration length(String option, int value) {
        check(value >= 1 && value <= MAX_SECONDS, option + " must be 1 to " + MAX_SECONDS + " but was " + value);
        return Duration.ofSeconds(value);
    }

    /** The benchmark's orders must not reach a directory, a database or an address that outlives the run. */
    private void checkSetting(String key, String value) {
        check(!"nodes".equals(key), "--set nodes: use --nodes");
        check(
                !List.of("shards", "ports", "instruments").contains(key),
                "--set " + key + ": the benchmark sets this key");
        check(
                !VenueBenchmark.OPTIONAL_PARTS.contains(key) || "off".equals(value),
                "--set " + key + ": the benchmark places this part itself, so the only value is off");
    }

    /** A stage takes seconds or minutes, so each gets a line, in a log file too. */
    @Override
    Benchmark.Listener listener(Progress progress) {
        return (stage, unit, done, total) -> progress.onNotice(stage);
    }

    @Override
    boolean isPrinted(String figure) {
        return !VenueBenchmark.isOfPart(figure);
    }
}
