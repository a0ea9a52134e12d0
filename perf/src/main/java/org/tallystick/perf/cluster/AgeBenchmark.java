package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.client.market.ReaderState;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.gateway.feed.FeedConfig;
import org.tallystick.gateway.feed.FeedServer;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.perf.mix.Mix;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.ChildProcess;
import org.tallystick.perf.rig.SteadyLoad;
import org.tallystick.perf.rig.Turns;
import org.tallystick.perf.web.GatewayProcess;

/** What readers cost at two ages of one exchange, whose live book has the same size at both. */
public record AgeBenchmark(ClusterTerms terms, long young, long old, String mainClass) implements Benchmark {
    private static final MixChoice MIX = MixChoice.of("equity");
    private static final List<String> TERMINAL_FLAGS = List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
    private static final List<String> LOG_FLAGS = List.of("-XX:+UseParallelGC", "-XX:FreqInlineSize=80");
    private static final int STATEMENT_ROWS = 5;
    private static final Duration PATIENCE = Duration.ofMinutes(30);
    private static final long CALM_NS = TimeUnit.SECONDS.toNanos(2);

    /** Linux counts the time of children in these. */
    private static final long TICK_MS = 10;

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        try (LocalCluster cluster = LocalCluster.start(
                        terms.config(folder.resolve("cluster")).build());
                RemoteExchange exchange = RemoteExchange.at(cluster).open();
                FeedServer feed = FeedServer.launch(FeedConfig.of(
                                exchange,
                                folder.resolve("feed"),
                                cluster.members().get(0).feed())
                        .log(line -> {})
                        .build());
                Mix mix = MIX.create();
                ExchangeClient client = ExchangeClient.open(ClusterAccess.quiet(cluster), mix, 1)) {
            terms.describe(notes, cluster);
            notes.remark(MIX.describe());
            notes.remark("CPU time of the reader's own process; the terminal has the development key, and a"
                    + " feed process runs");
            List<Map<String, BenchNotes.Readings>> ages = new ArrayList<>();
            long sent = 0;
            for (long commands : List.of(young, old)) {
                SteadyLoad.send(client, client.idle, commands - sent, listener);
                sent = commands;
                Age age = new Age(
                        cluster,
                        client,
                        folder.resolve("at-" + commands),
                        notes,
                        String.format(Locale.ROOT, ", %,d commands", commands));
                age.deposit(ages.isEmpty());
                age.measure(age.symbol(exchange, feed), listener);
                ages.add(age.figures);
            }
            ages.get(1)
                    .forEach((name, ofOld) -> Turns.ratios(
                                    ofOld.readings(), ages.get(0).get(name).readings())
                            .forEach(notes.cost("old to young: " + name, "ratio")::add));
        }
    }

    /** The CPU time of all children of this process that have ended. */
    private static long childrenMs() throws IOException {
        String stat = Files.readString(Path.of("/proc/self/stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return TICK_MS * (Long.parseLong(fields[13]) + Long.parseLong(fields[14]));
    }

    /** The measurements at one age. The client that has sent the load stays connected meanwhile. */
    private final class Age {
        private final LocalCluster cluster;
        private final ExchangeClient client;
        private final Path folder;
        private final BenchNotes notes;
        private final String label;
        private final Map<String, BenchNotes.Readings> figures = new LinkedHashMap<>();

        Age(LocalCluster cluster, ExchangeClient client, Path folder, BenchNotes notes, String label)
                throws IOException {
            this.cluster = cluster;
            this.client = client;
            this.folder = Files.createDirectories(folder);
            this.notes = notes;
            this.label = label;
        }

        /** Waits until the feed process has all events. */
        String symbol(RemoteExchange exchange, FeedServer server) throws IOException {
            long newest = newestSeq(exchange);
            AtomicReference<ReaderState> state = new AtomicReference<>();
            await("the feed process has all events", () -> {
                // This throws what has ended the feed process, if anything has.
                server.ended().getNow(null);
                byte[] saved = ReaderState.fetch(exchange.eventStreamConfig(), why -> {});
                state.set(saved == null ? new ReaderState() : ReaderState.restore(saved));
                return state.get().feed().seq() >= newest;
            });
            MarketReplica market = state.get().feed().market();
            notes.remark("live orders%s: %,d", label, market.openOrders());
            return market.books().get(0).symbol();
        }

        private long newestSeq(RemoteExchange exchange) throws IOException {
            try (MarketFeed reader = new MarketFeed().connect(exchange.eventStreamConfig())) {
                await("a reader has all events", () -> reader.awaitCaughtUp(Duration.ofSeconds(1)));
                return reader.seq();
            }
        }

        void measure(String symbol, Listener listener) throws IOException {
            for (int round = 0; round < terms.rounds(); round++) {
                listener.onProgress("measuring" + label, "rounds", round, terms.rounds());
                terminal("book --once", "book", symbol, "--once");
                terminal("account positions", "account", "positions");
                terminal("order status", "order", "status", "1000");
                terminal("account statement --last 5", "account", "statement", "--last=" + STATEMENT_ROWS);
                String node = "--dir=" + cluster.nodes().get(0).folder();
                note("log order", "ms", run("log order", LOG_FLAGS, List.of("log", "order", "1000", node)));
                gateway("a gateway's first start", folder.resolve("new-" + round), round == 0);
                gateway("a gateway's restart", folder.resolve("new-0"), false);
            }
        }

        private void note(String name, String unit, double reading) {
            figures.computeIfAbsent(name, key -> notes.figure(name + label, unit))
                    .add(reading);
        }

        /** The mix moves no money, and the statement needs more rows than it shows. */
        void deposit(boolean isFirst) throws IOException {
            if (isFirst) {
                run("money asset", TERMINAL_FLAGS, atCluster("money", "asset", "USD", "2"));
            }
            for (int i = 0; i <= STATEMENT_ROWS; i++) {
                run(
                        "money deposit",
                        TERMINAL_FLAGS,
                        atCluster("money", "deposit", "USD", MarketClient.PARTICIPANT, "1"));
            }
        }

        private List<String> atCluster(String... words) {
            List<String> arguments = new ArrayList<>(List.of(words));
            arguments.addAll(List.of("--cluster=" + cluster.folder(), "--as=" + MarketClient.PARTICIPANT));
            return arguments;
        }

        private void terminal(String name, String... words) throws IOException {
            note(name, "ms", run(name, TERMINAL_FLAGS, atCluster(words)));
        }

        /** Returns its CPU time in ms. */
        private long run(String name, List<String> flags, List<String> arguments) throws IOException {
            long beforeMs = childrenMs();
            try (ChildProcess child = ChildProcess.start(mainClass, flags, arguments, folder.resolve("terminal.log"))) {
                await(name + " has ended", () -> !child.process().isAlive());
                child.finish(name, Duration.ZERO);
            }
            return childrenMs() - beforeMs;
        }

        /** A gateway that is to be restarted first fills its history, and rests when it has. */
        private void gateway(String name, Path data, boolean fills) throws IOException {
            try (GatewayProcess gateway =
                    new GatewayProcess(mainClass, cluster.folder(), Files.createDirectories(data))) {
                await(name + " serves", gateway::isServing);
                note(name, "ms", gateway.processorNs() / 1e6);
                note(name + ", memory", "MiB", gateway.ownBytes() >> 20);
                for (long beforeNs = 0; fills && gateway.processorNs() - beforeNs > CALM_NS / 5; ) {
                    beforeNs = gateway.processorNs();
                    long untilNs = System.nanoTime() + CALM_NS;
                    await("a moment has passed", () -> System.nanoTime() - untilNs >= 0);
                }
                if (fills) {
                    note("a gateway with all its history, memory", "MiB", gateway.ownBytes() >> 20);
                }
            }
        }

        private void await(String what, Condition condition) throws IOException {
            long deadlineNs = System.nanoTime() + PATIENCE.toNanos();
            while (!condition.holds()) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new IOException("waited " + PATIENCE.toMinutes() + " minutes, and timed out before " + what);
                }
                client.poll();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
        }
    }

    @FunctionalInterface
    private interface Condition {
        boolean holds() throws IOException;
    }
}
