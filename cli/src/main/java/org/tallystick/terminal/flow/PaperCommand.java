package org.tallystick.terminal.flow;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.tallystick.archive.replay.live.Speed;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.flow.paper.FlowPlayer;
import org.tallystick.flow.paper.PaperFlow;
import org.tallystick.flow.paper.QueueModel;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.terminal.console.EngineTimeConverter;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally paper}: plays a flow into a cluster of one node, which the other commands and the page can reach. */
@Command(
        name = "paper",
        description = {
            "Plays a flow as a market to trade against on paper.",
            "Starts an exchange with paper accounts. Trade there from another terminal or on the page. Each fill is",
            "shown with position and profit. The exchange stays open after the last row, until Ctrl-C.",
            "'tally flow import' makes a flow from recorded market data."
        },
        exitCodeList = {"0:done", "1:the flow cannot be read, or the exchange failed"},
        footer = {
            "  tally paper day.csv --speed 10x --web",
            "  tally paper day.csv --cash 10000 --taker-fee-ppm 500 --initial-ppm 100000",
            "  tally paper day.csv --step --dir target/paper --account ANN --account BEN"
        })
public final class PaperCommand extends TallyCommand {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String QUIT = "quit";
    private static final String UNTIL = "until ";

    @Parameters(paramLabel = "FLOW", description = "The flow file.")
    private Path file;

    @Mixin
    private FlowInstruments instruments;

    @Mixin
    private FlowRulesOption rules;

    @Mixin
    private FlowProtectionOptions options;

    @Mixin
    private PaperMoneyOptions money;

    @Option(
            names = "--account",
            paramLabel = "NAME",
            defaultValue = "PAPER",
            description = "A paper account; may be repeated; default: PAPER.")
    private List<String> accounts;

    @Option(
            names = "--speed",
            paramLabel = "SPEED",
            description = "Like 0.5x or 10x, or max; no pause lasts over 5 s; default: 1x.")
    private Speed speed;

    @Option(
            names = "--step",
            description = "Play one row for each Enter, as many as the line gives, or with 'until TIME' those"
                    + " before that time; 'quit' or the end of input ends.")
    private boolean isStepwise;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            converter = EngineTimeConverter.class,
            description = "Play the rows before this time at once, as 2026-01-05T09:30:00Z.")
    private long fromNs = Long.MIN_VALUE;

    @Option(
            names = "--queue-model",
            paramLabel = "MODEL",
            description =
                    "On price levels, where cancels come from: cautious (behind your order), proportional, or optimistic (ahead of it); default: cautious.")
    private QueueModel queueModel;

    @Option(names = "--exit-at-end", description = "End with the flow's last row.")
    private boolean exitsAtEnd;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "A new folder for the exchange, which keeps its record; default: a temporary one.")
    private Path dir;

    @Option(names = "--web", description = "Also serve the trading page and the HTTP API, on loopback.")
    private boolean hasPage;

    @Option(names = "--port", paramLabel = "N", description = "Port of the page; default: any free one.")
    private int port;

    @Option(names = "--json", description = "One JSON object per line.")
    private boolean json;

    @Mixin
    private BacktestOptions backtest;

    private final BlockingQueue<String> input = new ArrayBlockingQueue<>(1);
    private volatile boolean isStopped;

    @Override
    public Integer call() throws Exception {
        check(speed == null || !isStepwise, "--speed and --step: choose one");
        check(
                port == 0 || (hasPage || backtest.isOn()) && port > 0 && port <= 65_535,
                "--port " + port + ": expected 1 to 65535, with --web");
        accounts.forEach(name -> checked("--account ", () -> FlowPlayer.checkName(name)));
        check(
                dir == null || !Files.exists(dir) || Arrays.equals(dir.toFile().list(), new String[0]),
                "--dir " + dir + " is not an empty directory: a paper market starts over, so name a new one");
        if (!Files.exists(file)) {
            throw new NoSuchFileException(file.toString());
        }
        check(
                backtest.isOn() || !backtest.hasTerms(),
                "latency, --fee-per-contract and --end-as-recorded need --backtest");
        if (backtest.isOn()) {
            return serveBacktest();
        }
        try (PaperFlow flow = openFlow(this::warn)) {
            return untilCtrlC(() -> isStopped = true, LocalCluster.TIMEOUT, () -> run(flow));
        }
    }

    private PaperFlow openFlow(Consumer<String> warnings) throws IOException {
        PaperFlow flow = PaperFlow.of(file, instruments.of(file), warnings);
        PaperFlow unfinished = flow;
        try {
            options.warnOfPriceBands(instruments.of(file), flow.instruments(), warnings);
            flow.rules(rules.orNewest()).protect(options.protection());
            if (queueModel != null) {
                flow.queueModel(queueModel);
            }
            checked("", () -> money.fund(flow));
            flow.checkMoney(backtest.isOn());
            if (flow.instruments().hasAssets() && !money.hasCash()) {
                warnings.accept(
                        "the flow has assets, but the paper accounts have no money: give them some with --cash");
            }
            unfinished = null;
            return flow;
        } finally {
            CloseHelper.quietClose(unfinished);
        }
    }

    private int serveBacktest() throws Exception {
        check(speed == null, "--speed and --backtest: choose one");
        BacktestPipe pipe = new BacktestPipe(System.in, new FileOutputStream(FileDescriptor.out));
        BacktestSession.Setup setup = new BacktestSession.Setup(
                () -> openFlow(pipe::warn), backtest.config(pipe::warn), accounts, money.currency(), fromNs);
        BacktestServer server = new BacktestServer(pipe, setup, dir, port, this::warn);
        Runtime.getRuntime().addShutdownHook(new Thread(server::close));
        try (server) {
            server.run(hasPage || dir != null || port != 0);
        }
        return ExitCodes.DONE;
    }

    private int run(PaperFlow flow) throws IOException {
        try (PaperCluster cluster = new PaperCluster(dir)) {
            RemoteExchange exchange = cluster.start();
            try (FlowPlayer player = FlowPlayer.open(exchange, flow, ClockMode.FLOW);
                    MarketFeed feed = new MarketFeed().connect(exchange.eventStreamConfig())) {
                player.modelQueues(feed, () -> catchUp(player, feed));
                for (String name : accounts) {
                    player.account(name);
                    cluster.admit(name);
                }
                PaperScreen screen = new PaperScreen(feed, flow, json, this::sayAll);
                URI page = hasPage ? cluster.serve(port, this::warn) : null;
                advance(player, feed, () -> player.nextTimeNs() < fromNs);
                screen.ready(cluster.folder, cluster.tokens, page, isStepwise);
                try {
                    play(player, feed, screen);
                } finally {
                    screen.positions("summary", player);
                }
            }
        }
        return ExitCodes.DONE;
    }

    private void play(FlowPlayer player, MarketFeed feed, PaperScreen screen) throws IOException {
        if (isStepwise) {
            readInput();
        } else {
            player.speed(speed == null ? 1 : speed.isMax() ? Double.POSITIVE_INFINITY : speed.factor());
        }
        IdleStrategy idle = new SleepingMillisIdleStrategy(1);
        boolean hasEnded = false;
        long heardNs = System.nanoTime();
        while (!isStopped && !out().checkError() && !(exitsAtEnd && player.isEnded())) {
            idle.idle(player.poll() + feed.poll());
            heardNs = feed.isCaughtUp() ? System.nanoTime() : heardNs;
            if (System.nanoTime() - heardNs > PATIENCE.toNanos()) {
                throw new IOException("the paper exchange has not answered for " + PATIENCE.toSeconds() + " s");
            }
            String line = input.poll();
            if (QUIT.equals(line)) {
                break;
            }
            BooleanSupplier step = line == null ? null : step(line, player);
            if (step != null) {
                advance(player, feed, step);
                screen.positions("step", player);
            }
            if (player.isEnded() && !hasEnded && !exitsAtEnd) {
                hasEnded = true;
                screen.flowEnded();
            }
        }
        advance(player, feed, () -> false);
    }

    /** Tells whether the next row belongs to the step that a line asks for. Null, with a warning, if it asks for none. */
    private BooleanSupplier step(String line, FlowPlayer player) {
        if (line.matches("\\d{0,18}")) {
            long last = player.rowsPlayed() + (line.isEmpty() ? 1 : Long.parseLong(line));
            return () -> player.rowsPlayed() < last;
        }
        if (!line.startsWith(UNTIL)) {
            warn("'" + line + "': expected a number of rows, an empty line for one row, until TIME, or " + QUIT);
            return null;
        }
        try {
            long untilNs = EngineTime.parse(line.substring(UNTIL.length()).strip());
            return () -> player.nextTimeNs() < untilNs;
        } catch (IllegalArgumentException e) {
            warn("'" + line + "': expected a time like 2026-01-05T09:30:00Z");
            return null;
        }
    }

    /** Plays rows at once while they are wanted, and reads their events. */
    private void advance(FlowPlayer player, MarketFeed feed, BooleanSupplier isWanted) throws IOException {
        while (!isStopped && isWanted.getAsBoolean() && player.step()) {
            feed.poll();
        }
        catchUp(player, feed);
    }

    private void catchUp(FlowPlayer player, MarketFeed feed) throws IOException {
        if (!isStopped && !feed.pollUntil(player.sync(), PATIENCE)) {
            throw new IOException("the paper exchange has not sent its events within " + PATIENCE.toSeconds() + " s");
        }
    }

    private void readInput() {
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Thread reader = new Thread(
                () -> {
                    try {
                        for (String line = ""; !line.equals(QUIT); input.put(line)) {
                            line = Objects.requireNonNullElse(lines.readLine(), QUIT)
                                    .strip();
                        }
                    } catch (IOException | InterruptedException e) {
                        isStopped = true;
                    }
                },
                "paper-input");
        reader.setDaemon(true);
        reader.start();
    }
}
