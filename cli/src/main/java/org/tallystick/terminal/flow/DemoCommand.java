package org.tallystick.terminal.flow;

import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.tallystick.flow.JsonFile;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.flow.run.EngineRunner;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.flow.run.RunSummary;
import org.tallystick.node.Durability;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Figures;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.terminal.web.WebDemo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally demo}: a whole trading day through the Raft log, and the proof that the engine alone says the same. */
@Command(
        name = "demo",
        description = {
            "Runs a generated trading day and shows the market.",
            "The day has an opening auction, continuous trading, a halt and a closing auction. It goes through an",
            "exchange in this process, with client session, Raft log, engine and recorded event stream, and then",
            "through the engine alone: both must give the same market and the same trades.",
            "It first warms up the JVM for ten seconds, or less with a smaller --count."
        },
        exitCodeList = {"0:done, and both agree", "1:the demo failed or the two differ"})
public final class DemoCommand extends TallyCommand {
    @Option(names = "--count", paramLabel = "N", description = "Commands of the day; default: ${DEFAULT-VALUE}.")
    private long count = DemoRuns.DEFAULT_COUNT;

    @Option(names = "--seed", paramLabel = "N", description = "Any 64-bit number; default: ${DEFAULT-VALUE}.")
    private long seed = 1;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Commands per second while round trips are measured; default: ${DEFAULT-VALUE}.")
    private long rate = 5000;

    @Option(
            names = "--durability",
            paramLabel = "LEVEL",
            description = "What an acknowledged command survives, disk or memory; default: one after the other.")
    private Durability durability;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "target/demo",
            description = "Folder of the files, created if missing; default: ${DEFAULT-VALUE}.")
    private Path out;

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the figures to this file.")
    private Path json;

    @Option(names = "--web", description = "Instead, run a market with the trading page and the HTTP API until Ctrl-C.")
    private boolean web;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description =
                    "HTTP port of --web; FIX and binary then use PORT+11 and PORT+12. Default: 8080, 9878 and 9880, or any if taken.")
    private Integer port;

    /** The day at one durability level: at full speed for the throughput, and paced for the round trips. */
    private record Measured(String level, RunSummary fast, RunSummary paced) {}

    @Override
    public Integer call() throws Exception {
        check(web || port == null, "--port goes with --web");
        if (web) {
            for (String option : List.of("--count", "--rate", "--durability", "--out", "--json")) {
                check(
                        !spec().commandLine().getParseResult().hasMatchedOption(option),
                        option + " cannot be combined with --web");
            }
            check(port == null || port >= 0 && port <= 65_535, "--port " + port + ": expected 0 to 65535");
            WebDemo demo = new WebDemo(port, seed, this::sayAll, this::warn);
            return untilCtrlC(demo::stop, Duration.ofSeconds(20), demo);
        }
        check(rate >= 1, "--rate must be 1 or more but was " + rate);
        FlowGenerator generator = checked("", () -> new FlowGenerator(FlowProfile.AUCTION_DAY, count, seed));
        Files.createDirectories(out);
        Path flow = out.resolve("day.csv.gz");
        FlowRun run = new FlowRun(flow, generator.write(flow), out, 0);
        int instruments = generator.instruments().count();
        say("A day of %,d commands in %d instruments, seed %d: %s", count, instruments, seed, flow);
        List<Measured> measured = new ArrayList<>();
        List<Durability> levels =
                durability == null ? List.of(Durability.MEMORY, Durability.DISK) : List.of(durability);
        long warmUpCommands;
        try (Progress progress = progress("warming up", "")) {
            DemoRuns runs = new DemoRuns(progress);
            warmUpCommands = runs.warmUp(out, count, seed, levels.get(levels.size() - 1));
            progress.clear();
            say(
                    "Warmed up with %,d commands on throwaway exchanges; the figures count every command of the day",
                    warmUpCommands);
            for (Durability level : levels) {
                String name = level.name().toLowerCase(Locale.ROOT);
                RunSummary fast = runs.measure(
                        run.into("fast-" + name), level, DemoRuns.FULL_SPEED, name + ", as fast as possible");
                RunSummary paced = runs.measure(run.into(name), level, rate, name + ", " + rate + " a second");
                measured.add(new Measured(name, fast, paced));
            }
        }
        RunSummary engine = new EngineRunner(run.into("engine"), (stage, done, total) -> {}).run();

        MarketView.print(out(), out.resolve(measured.get(0).level()));
        report(measured, engine);
        boolean agree = agree(measured, engine);
        if (json != null) {
            write(measured, engine, agree, warmUpCommands);
        }
        return agree ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    private void report(List<Measured> measured, RunSummary engine) {
        say(
                "%nCommands    %,d accepted, %,d rejected; %,d trades; %,d orders rest",
                engine.accepted(), engine.rejected(), engine.trades(), engine.openOrders());
        say(
                "%nRound trip  client - Raft log - engine - client, at %,d commands a second, from the intended send time",
                rate);
        for (Measured at : measured) {
            say("  %-8s  %s", at.level(), Figures.percentiles(at.paced().log().roundTripsNs(), 50, 90, 99, 99.9));
        }
        say("%nThroughput  the same day at full speed; the client and one node share a thread, without a network");
        for (Measured at : measured) {
            say("            %,d commands a second with %s", at.fast().commandsPerSecond(), at.level());
        }
        say("%nDurability  memory: a command survives the death of the process; disk: also that of the machine");
        say("Files       %s: trades.csv, book.csv, summary.json of each run", out);
    }

    private boolean agree(List<Measured> measured, RunSummary engine) throws IOException {
        boolean agree = true;
        for (Measured at : measured) {
            agree &= at.fast().marketHash().equals(engine.marketHash());
            agree &= at.paced().marketHash().equals(engine.marketHash());
            for (String folder : List.of(at.level(), "fast-" + at.level())) {
                agree &= isSame(folder, "trades.csv") && isSame(folder, "book.csv");
            }
        }
        if (agree) {
            say(
                    "%nThe exchange and the engine alone agree: market hash %s, the same %,d trades, the same book.",
                    engine.marketHash(), engine.trades());
        } else {
            say("%nTHE EXCHANGE AND THE ENGINE ALONE DIFFER: compare the files.");
        }
        return agree;
    }

    private boolean isSame(String folder, String file) throws IOException {
        return Files.mismatch(
                        out.resolve(folder).resolve(file), out.resolve("engine").resolve(file))
                == -1;
    }

    private void write(List<Measured> measured, RunSummary engine, boolean agree, long warmUpCommands)
            throws IOException {
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("rate_per_second", rate);
        for (Measured at : measured) {
            figures.put(at.level(), at.paced());
            figures.put("fast_" + at.level(), at.fast());
        }
        figures.put("engine", engine);
        figures.put("agree", agree);
        figures.put("warm_up_commands", warmUpCommands);
        JsonFile.write(json, figures);
    }

    /** Shows the end of a run: the best levels of the most traded instrument, and its last trades. */
    static final class MarketView {
        private static final int LEVELS = 5;
        private static final int TRADES = 5;
        private static final int BAR_LENGTH = 20;

        private record Level(String price, BigDecimal quantity, int orders) {
            Level and(Level more) {
                return new Level(price, quantity.add(more.quantity), orders + more.orders);
            }
        }

        private MarketView() {}

        /** Prints what the files of a run say. */
        static void print(PrintWriter out, Path run) throws IOException {
            Map<String, Integer> counts = new LinkedHashMap<>();
            readRows(run.resolve("trades.csv"), trade -> counts.merge(trade[2], 1, Integer::sum));
            String symbol = counts.entrySet().stream()
                    .max(Map.Entry.comparingByValue())
                    .map(Map.Entry::getKey)
                    .orElse("");
            Deque<String[]> trades = new ArrayDeque<>();
            readRows(run.resolve("trades.csv"), trade -> {
                if (trade[2].equals(symbol)) {
                    trades.addLast(trade);
                    if (trades.size() > TRADES) {
                        trades.removeFirst();
                    }
                }
            });
            Map<String, Level> bids = new LinkedHashMap<>();
            Map<String, Level> asks = new LinkedHashMap<>();
            readRows(run.resolve("book.csv"), order -> {
                if (order[0].equals(symbol)) {
                    (order[1].equals("B") ? bids : asks)
                            .merge(order[2], new Level(order[2], new BigDecimal(order[4]), 1), Level::and);
                }
            });
            out.printf("%n%s, book at the end of the day (good-till-cancel orders)%n%n", symbol);
            printLevels(out, bids.values(), asks.values());
            out.printf("%nLast trades%n%n  %14s %14s  %-9s %s%n", "price", "quantity", "aggressor", "buyer x seller");
            for (String[] trade : trades) {
                String aggressor = trade[7].equals("B") ? "buyer" : trade[7].equals("S") ? "seller" : "auction";
                out.printf("  %14s %14s  %-9s %s x %s%n", trade[3], trade[4], aggressor, trade[5], trade[6]);
            }
            out.flush();
        }

        private static void readRows(Path file, Consumer<String[]> action) throws IOException {
            try (Stream<String> lines = Files.lines(file)) {
                lines.skip(1).map(line -> line.split(",")).forEach(action);
            }
        }

        private static void printLevels(PrintWriter out, Collection<Level> bids, Collection<Level> asks) {
            List<Level> bestBids = bids.stream().limit(LEVELS).toList();
            List<Level> bestAsks = new ArrayList<>(asks.stream().limit(LEVELS).toList());
            Collections.reverse(bestAsks);
            BigDecimal greatest = Stream.concat(bestBids.stream(), bestAsks.stream())
                    .map(Level::quantity)
                    .reduce(BigDecimal.ONE, BigDecimal::max);
            out.printf("  %8s %14s %14s%n", "orders", "quantity", "price");
            bestAsks.forEach(level -> print(out, "ask", level, greatest));
            out.printf("  %s%n", "-".repeat(44));
            bestBids.forEach(level -> print(out, "bid", level, greatest));
        }

        private static void print(PrintWriter out, String side, Level level, BigDecimal greatest) {
            int length = level.quantity()
                    .multiply(BigDecimal.valueOf(BAR_LENGTH))
                    .divideToIntegralValue(greatest)
                    .intValue();
            out.printf(
                    Locale.ROOT,
                    "  %8d %14s %14s  %s %s%n",
                    level.orders(),
                    level.quantity().toPlainString(),
                    level.price(),
                    side,
                    "#".repeat(Math.max(1, length)));
        }
    }
}
