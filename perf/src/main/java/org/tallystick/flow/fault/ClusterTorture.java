package org.tallystick.flow.fault;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.flow.fault.Faults.Fault;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.flow.run.AttachedReader;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.EngineRunner;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.flow.run.RoundTrips;
import org.tallystick.flow.run.RunSummary;
import org.tallystick.flow.run.SessionRunner;
import org.tallystick.node.Durability;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.storage.RecordsComparison;

/**
 * Runs a flow through a cluster of processes while faults are made, and compares the result with that of the engine alone.
 * Where a fault needs it, nodes and client are hosts of a network that is made for them.
 */
public final class ClusterTorture implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** More seconds of rows than any fault takes where all is well. */
    private static final int SECONDS_A_FAULT = 60;

    private final Terms terms;
    private final SiteDrill drill;
    private final OrderTimes client = new OrderTimes();
    private final Path out;
    private final Listener listener;
    private final Thread atExit = new Thread(this::close, "end-faults");
    private final List<Fault> plan = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();
    private Faults faults;
    private ClientDriverProcess driver;
    private LocalCluster cluster;
    private FaultSeries series;
    private boolean isUnused;
    private boolean isClosed;

    /**
     * How it is done. Without kinds of faults, nodes are killed. Without a flow, one is made that is long enough. A
     * rate of 0 is as fast as it goes. The clock {@code LOG} needs a flow whose result does not depend on its times.
     */
    public record Terms(
            Set<FaultKind> kinds,
            int kills,
            boolean areAllKilled,
            int nodes,
            Durability durability,
            long ratePerSecond,
            Path flow,
            Path instruments,
            Map<String, String> settings,
            ClockMode clock) {}

    public interface Listener extends FlowRun.Listener {
        /** A kind of fault cannot be made on this machine. */
        void onSkipped(FaultKind kind, String why);

        /** A fault is over; called on another thread. */
        void onFault(FaultResult result);

        /** A step of a site drill is over; called on another thread. */
        default void onStep(SiteDrill.Step step) {}
    }

    /** What came of the flow in the engine alone and in the cluster; the doubts belong to no single fault. */
    public record Outcome(
            RunSummary engine,
            RunSummary cluster,
            List<FaultResult> faults,
            long replays,
            AttachedReader.Joined joined,
            RecordsComparison.Result nodes,
            List<String> doubts) {}

    /** Plans a run whose folder gets the cluster and the files of both runs, and must hold no cluster yet. */
    public ClusterTorture(Terms terms, Path out, Listener listener) {
        this(terms, null, out, listener);
    }

    /** Plans a site drill. The terms must have its five nodes, and the one kind {@code DELAY}, whose fault it replaces. */
    public ClusterTorture(Terms terms, SiteDrill drill, Path out, Listener listener) {
        this.terms = terms;
        this.drill = drill;
        this.out = out;
        this.listener = listener;
    }

    /** Makes what the cluster runs on; false if none of the kinds of faults can be made on this machine. */
    public synchronized boolean prepare() throws IOException {
        Runtime.getRuntime().addShutdownHook(atExit);
        Path folder = out.resolve("cluster");
        if (Files.exists(folder)) {
            throw new IOException(out + " holds a cluster already: name another folder, or remove it");
        }
        Files.createDirectories(folder);
        isUnused = true;
        LocalClusterConfig.Builder config =
                LocalClusterConfig.builder(folder).nodes(terms.nodes).durability(terms.durability);
        if (!terms.kinds.isEmpty()) {
            faults = new Faults(terms.kinds, terms.nodes, folder);
            (drill == null ? Map.of(NodeSettings.Key.HEARTBEAT_TIMEOUT.text, "1s") : SiteDrill.settings())
                    .forEach(config::setting);
            config.setting(NodeSettings.Key.OPEN_NETWORK.text, Boolean.toString(faults.hasNetwork()))
                    .hosts(IntStream.range(0, terms.nodes)
                            .mapToObj(faults::host)
                            .toList());
        }
        terms.settings.forEach(config::setting);
        cluster = LocalCluster.prepare(config.build());
        for (FaultKind kind : terms.kinds) {
            try {
                plan.addAll(
                        drill == null
                                ? faults.of(kind, cluster)
                                : new SiteOutages(drill, cluster, faults.network(), client, listener::onStep)
                                        .prepare());
            } catch (SystemProgram.RefusedException e) {
                listener.onSkipped(kind, e.getMessage());
            }
        }
        if (terms.kinds.isEmpty()) {
            int killed = terms.areAllKilled ? terms.nodes : 1;
            plan.addAll(Collections.nCopies(terms.kills, Faults.kill(cluster, killed, Duration.ZERO)));
            return true;
        }
        return !plan.isEmpty();
    }

    /** Runs the flow in the engine alone and in the cluster, stops the cluster, and compares. */
    public Outcome run() throws IOException {
        FlowRun flow = terms.flow == null ? makeFlow() : new FlowRun(terms.flow, terms.instruments, out, 0);
        RunSummary engine = new EngineRunner(flow.into("engine"), listener).run();
        start();
        RunSummary summary;
        long replays;
        AttachedReader.Joined joined;
        try {
            cluster.awaitReady(TIMEOUT);
            try (ClusterAccess access = access();
                    AttachedReader reader = new AttachedReader(access::events)) {
                series = new FaultSeries(cluster, client, reader, plan, terms.kinds.isEmpty(), listener::onFault);
                summary = new SessionRunner(
                                flow.into("run"), this::access, terms.ratePerSecond, listener, series, client)
                        .clock(terms.clock)
                        .run();
                series.finish();
                if (series.hasRunOut()) {
                    doubts.add("the flow was over before the faults: name a longer one, or fewer rows a second");
                }
                checkWitnesses(engine, summary, client, reader);
                replays = reader.replays();
                joined = reader.joined();
            }
            cluster.awaitReady(TIMEOUT);
        } finally {
            cluster.close();
        }
        RecordsComparison.Result nodes = RecordsComparison.compare(folders());
        doubts.addAll(nodes.doubts());
        compare(engine, summary, flow);
        for (RecordsComparison.Node node : nodes.nodes()) {
            if (node.events() < summary.lastEventSeq()) {
                doubts.add(node.folder().getFileName() + " recorded " + node.events() + " events, the flow has "
                        + summary.lastEventSeq());
            }
        }
        return new Outcome(engine, summary, series.results(), replays, joined, nodes, doubts);
    }

    private FlowRun makeFlow() throws IOException {
        long seconds = plan.size() * SECONDS_A_FAULT
                + (drill == null ? 0 : drill.plannedWaits(cluster).toSeconds());
        long rows = seconds * terms.ratePerSecond;
        Path flow = out.resolve("flow.csv");
        return new FlowRun(flow, new FlowGenerator(FlowProfile.EQUITY, rows, 1).write(flow), out, 0);
    }

    private synchronized void start() throws IOException {
        if (isClosed) {
            throw new IOException("broken off");
        }
        isUnused = false;
        driver = faults == null ? null : ClientDriverProcess.start(faults.host(terms.nodes), cluster.folder());
        cluster.startMissing();
    }

    private ClusterAccess access() {
        return driver == null
                ? new ClusterAccess(cluster)
                : new ClusterAccess(
                        RemoteExchange.at(cluster).driver(driver.folder(), faults.address(terms.nodes)),
                        terms.durability);
    }

    public List<Path> folders() {
        return cluster.nodes().stream().map(LocalNode::folder).toList();
    }

    /** Compares what the client and the reader saw with the engine alone. */
    private void checkWitnesses(RunSummary engine, RunSummary summary, RoundTrips client, AttachedReader reader) {
        if (!reader.await(summary.lastEventSeq(), TIMEOUT)) {
            doubts.add(
                    "the attached reader saw " + reader.lastSeq() + " events, the flow has " + summary.lastEventSeq());
        }
        reader.doubt().ifPresent(doubts::add);
        client.doubt().ifPresent(doubts::add);
        checkEqual("trades that the attached reader saw", engine.trades(), reader.count(TradeDecoder.TEMPLATE_ID));
        checkEqual("fills of the client, which has both sides", 2 * engine.trades(), client.fills());
    }

    private void compare(RunSummary engine, RunSummary summary, FlowRun flow) throws IOException {
        checkEqual("market hash", engine.marketHash(), summary.marketHash());
        checkEqual("rows", engine.rows(), summary.rows());
        checkEqual("accepted rows", engine.accepted(), summary.accepted());
        for (String name : List.of("trades.csv", "book.csv")) {
            Path alone = flow.into("engine").out().resolve(name);
            boolean skipsTime = terms.clock == ClockMode.LOG && name.equals("trades.csv");
            long line = firstDifference(alone, flow.into("run").out().resolve(name), skipsTime);
            if (line > 0) {
                doubts.add(name + " differs from that of the engine alone, from line " + line);
            }
        }
    }

    /** The number of the first line that differs, or 0. The time is the second column. */
    private static long firstDifference(Path one, Path other, boolean skipsTime) throws IOException {
        UnaryOperator<String> compared = line -> skipsTime ? line.replaceFirst(",[^,]*", "") : line;
        try (Stream<String> ones = Files.lines(one);
                Stream<String> others = Files.lines(other)) {
            Iterator<String> left = ones.map(compared).iterator();
            Iterator<String> right = others.map(compared).iterator();
            for (long line = 1; left.hasNext() || right.hasNext(); line++) {
                if (left.hasNext() != right.hasNext() || !left.next().equals(right.next())) {
                    return line;
                }
            }
            return 0;
        }
    }

    private void checkEqual(String what, Object expected, Object found) {
        if (!expected.equals(found)) {
            doubts.add(what + ": " + found + ", expected " + expected);
        }
    }

    /** Ends what runs, and removes the network and the disk; the folder stays. */
    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            if (series != null) {
                series.stop();
            }
            CloseHelper.closeAll(driver, cluster, faults);
            if (isUnused) {
                // Else the same command would fail again, once its setting is corrected or its program installed.
                IoUtil.delete(out.resolve("cluster").toFile(), true);
            }
        }
    }
}
