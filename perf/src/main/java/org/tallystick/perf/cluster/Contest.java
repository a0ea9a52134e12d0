package org.tallystick.perf.cluster;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.perf.echo.EchoNode;
import org.tallystick.perf.echo.EchoSizes;
import org.tallystick.perf.mix.MixSizes;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.ClosedLoop;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.rig.RoundResult;
import org.tallystick.perf.rig.ThisMachine;

/** Lets an exchange and echoes take turns, round by round, each alone on the machine in its turn. */
final class Contest implements AutoCloseable {
    /** An exchange that forces everything to the disk, beside one that does not. */
    static final String EXCHANGE_ON_DISK = BenchRun.EXCHANGE + "-disk";

    static final String ECHO = "echo";
    static final String RECORDER = "echo+record";
    static final String BUNDLING_ECHO = "echo+bundles";

    /** The exchange of another build. */
    static final String BASELINE = "baseline";
    /** Messages under way while code is being compiled: first as many as a great load brings, then few. */
    private static final int[] RUN_IN_WINDOWS = {1024, 8};

    private static final long CALM_NS = TimeUnit.SECONDS.toNanos(1);

    /** Time in which an archive writes what was published before. */
    private static final long RECORDING_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final RigTerms terms;
    private final Path folder;
    private final BenchNotes notes;
    private final Benchmark.Listener listener;
    private final MixSizes sizes;
    private final List<Entrant> entrants = new ArrayList<>();
    private final Map<String, Set<Integer>> hasLed = new HashMap<>();
    private final Map<String, Double> allocatedASecond = new HashMap<>();
    private boolean isLoadGreat;

    /** What is done in a turn. */
    @FunctionalInterface
    interface Turn {
        void take(Entrant entrant, int round) throws IOException;
    }

    Contest(RigTerms terms, Path folder, BenchNotes notes, Benchmark.Listener listener) throws IOException {
        this.terms = terms;
        this.folder = folder;
        this.notes = notes;
        this.listener = listener;
        sizes = MixSizes.of(terms.mix());
        notes.nodes(terms.topology().toString(), terms.durability(), terms.threading())
                .messageBytes(sizes.messageBytes());
        if (!terms.topology().isProcesses()) {
            notes.remark("client and node share one thread; each turn has a new node on an empty folder");
            return;
        }
        notes.remark("nodes and client are processes of one machine, over loopback");
        notes.remark("JVM flags of the client: "
                + String.join(" ", ManagementFactory.getRuntimeMXBean().getInputArguments()));
        if (!terms.heartbeatTimeout().isEmpty()) {
            notes.remark("setting heartbeatTimeout " + terms.heartbeatTimeout());
        }
    }

    /** Notes what is sent. */
    void describeLoad() throws IOException {
        notes.remark(
                "%s; mean length of a message %d bytes, of its reports %d, of its event frame %d",
                terms.mix().describe(), sizes.messageBytes(), sizes.reportBytes(), sizes.eventBytes());
        notes.remark(
                "rounds of %.1f s, each after a warm-up of %.1f s; sessions on the one connection: %,d",
                terms.steady().toMillis() / 1e3, terms.warmUp().toMillis() / 1e3, terms.sessions());
    }

    /** Adds an exchange, and the echoes and the baseline that the terms ask for. */
    void addAll() {
        addExchange(BenchRun.EXCHANGE, terms.durability(), terms.sessions());
        if (terms.hasEcho()) {
            addEcho(ECHO, false, EchoSizes.Bundles.NONE);
        }
        if (terms.hasRecorder()) {
            addEcho(RECORDER, true, EchoSizes.Bundles.NONE);
        }
        if (terms.baseline() != null) {
            addBaseline(terms.baseline());
        }
    }

    /** Adds an echo whose bundles have as many messages and bytes as those of the exchange. */
    void addBundlingEcho() {
        notes.remark(
                "%s: up to %d messages in one, of %d bytes each, and answered in one with %d bytes each",
                BUNDLING_ECHO, sizes.bundleCount(), sizes.packedMessageBytes(), sizes.packedReportBytes());
        addEcho(
                BUNDLING_ECHO,
                false,
                new EchoSizes.Bundles(sizes.bundleCount(), sizes.packedMessageBytes(), sizes.packedReportBytes()));
    }

    private void addBaseline(Baseline baseline) {
        notes.remark("%s: the nodes of %s, commit %s", BASELINE, baseline.jar(), ThisMachine.commitOf(baseline.jar()));
        LocalClusterConfig config = cluster(BASELINE, terms.durability())
                .jvmFlag(baseline.jvmFlag())
                .build();
        add(Entrant.exchange(
                BASELINE,
                new ClusterDeployment(config, terms.threading()),
                terms.mix(),
                terms.sessions(),
                terms.hasBundles()));
    }

    Entrant addExchange(String name, Durability durability, int maxSessions) {
        Deployment deployment = terms.topology().isProcesses()
                ? new ClusterDeployment(cluster(name, durability).build(), terms.threading())
                : new EmbeddedDeployment(folder.resolve(name), durability, null, false);
        return add(Entrant.exchange(name, deployment, terms.mix(), maxSessions, terms.hasBundles()));
    }

    private void addEcho(String name, boolean isRecording, EchoSizes.Bundles bundles) {
        Deployment deployment;
        if (terms.topology().isProcesses()) {
            LocalClusterConfig config = cluster(name, terms.durability())
                    .program(EchoNode.class.getName())
                    .jvmFlag(EchoNode.jvmFlag(isRecording))
                    .build();
            deployment = new ClusterDeployment(config, terms.threading());
        } else {
            deployment = new EmbeddedDeployment(
                    folder.resolve(name), terms.durability(), EchoNode.service(isRecording), false);
        }
        EchoSizes lengths = new EchoSizes(sizes.messageBytes(), sizes.reportBytes(), sizes.eventBytes(), bundles);
        add(Entrant.echo(name, deployment, lengths));
    }

    private LocalClusterConfig.Builder cluster(String name, Durability durability) {
        listener.onProgress("starting " + name, "turns", 0, 0);
        return LocalClusterConfig.builder(folder.resolve(name.replaceAll("[^a-z0-9]", "-")))
                .nodes(terms.topology().nodes())
                .durability(durability)
                .threading(terms.threading())
                .setting("heartbeatTimeout", terms.heartbeatTimeout())
                .setting("snapshotLogLength", "0")
                .setting("stallTimeout", ClusterDeployment.STALL_TIMEOUT);
    }

    private Entrant add(Entrant entrant) {
        entrants.add(entrant);
        List<Long> processes = entrant.deployment.processes();
        if (entrants.size() == 1 && !processes.isEmpty()) {
            notes.flags(ThisMachine.flagsOf(processes.get(0)));
        }
        return entrant;
    }

    /**
     * The rounds will take all of the cores, so the compiler must catch up in every turn. A turn begins with an election, for which
     * the JVM discards compiled code. Compiling that again would take up to a third of the cores during the round.
     */
    void expectGreatLoad() {
        isLoadGreat = true;
    }

    List<Entrant> entrants() {
        return List.copyOf(entrants);
    }

    /** Lets all take turns, in rounds from 1 on; who begins changes from round to round. */
    void turns(Turn turn) throws IOException {
        List<Entrant> order = entrants();
        for (int round = 1; round <= terms.rounds(); round++) {
            for (int i = 0; i < order.size(); i++) {
                listener.onProgress(
                        "taking turns", "turns", (round - 1L) * order.size() + i, (long) terms.rounds() * order.size());
                take(order.get(i), round, turn);
            }
            order = new ArrayList<>(order);
            Collections.reverse(order);
        }
    }

    private void take(Entrant entrant, int round, Turn turn) throws IOException {
        entrant.enter(terms.sessions());
        try {
            Set<Integer> leaders = hasLed.computeIfAbsent(entrant.name, name -> new HashSet<>());
            if (leaders.add(entrant.deployment.leader()) || isLoadGreat || entrant.deployment.isNew()) {
                runIn(entrant);
            }
            turn.take(entrant, round);
            notes.sample();
        } finally {
            entrant.leave();
        }
    }

    /**
     * Lets the compiler catch up when a node leads for the first time, since only a leader reads what clients send. After a great
     * load a few messages are always under way, each for as long as a warm-up. That leaves the compiler the processor's time.
     * The load also brings a new node's ring of reports to its size.
     */
    private void runIn(Entrant entrant) {
        if (!terms.warmUp().isZero()) {
            for (int window : RUN_IN_WINDOWS) {
                ClosedLoop.run(
                        entrant.peer(),
                        entrant.idle(),
                        terms.round().rate(0).lasting(Duration.ZERO, terms.warmUp()),
                        window);
            }
        }
    }

    /** Measures the participant whose turn it is, and notes the round under a name. */
    RoundResult measure(Entrant entrant, String name, int round, Function<Peer, RoundResult> measurement)
            throws IOException {
        return measure(
                entrant, name, round, measurement, new MeteredPeer(entrant.peer(), entrant.deployment.processes()));
    }

    private RoundResult measure(
            Entrant entrant, String name, int round, Function<Peer, RoundResult> measurement, MeteredPeer peer)
            throws IOException {
        long term = NodeReadings.term(entrant.deployment.counters());
        RoundResult result = measurement.apply(peer);
        notes.round(name, round, result, peer.processorNsEach(result.answered()));
        long elections = NodeReadings.term(entrant.deployment.counters()) - term;
        if (elections > 0) {
            notes.remark("%s, round %d: %d elections in it", name, round, elections);
        }
        return result;
    }

    /** Measures it and also notes the legs of the way, and what a message costs of processor, disk and heap. */
    void measureLegs(Entrant entrant, int round, Function<Peer, RoundResult> measurement) throws IOException {
        String name = entrant.name;
        if (!allocatedASecond.containsKey(name)) {
            allocatedASecond.put(name, allocatedASecond(entrant));
        }
        NodeReadings.Applied before = NodeReadings.applied(entrant.deployment);
        long recorded = NodeReadings.recordedBytes(entrant.deployment);
        MeteredPeer peer = new MeteredPeer(entrant.peer(), entrant.deployment.processes());
        RoundResult result = measure(entrant, name, round, measurement, peer);
        if (!result.isGood()) {
            return;
        }
        Double processorNs = peer.processorNsEach(result.answered());
        if (processorNs != null) {
            notes.figure(name + ": processor time of all processes, a message", "ns")
                    .add(processorNs);
        }
        // At a set rate, the bytes depend on how many messages happen to be due together.
        if (result.ratePerSecond() == 0) {
            poll(entrant, RECORDING_NS);
            notes.figure(name + ": disk a command, on a node", "bytes")
                    .add(bytesAMessage(NodeReadings.recordedBytes(entrant.deployment) - recorded, peer.sent()));
        }
        noteLeg(name + ": client to the leader's log", result.toLog());
        noteLeg(name + ": leader's log to client, commit included", result.fromLog());
        notes.figure(name + ": apply in the leader's engine, mean of one message in eight", "ns")
                .add(NodeReadings.applied(entrant.deployment).meanSince(before));
        double withTime = allocatedASecond.get(name) * terms.steady().toNanos() / 1e9;
        notes.figure(
                        name + ": allocated by the client" + (terms.topology().isProcesses() ? "" : " and node")
                                + ", a message, above what comes with time",
                        "bytes")
                .add(bytesAMessage(result.allocatedBytes() - withTime, result.answered()));
    }

    private void noteLeg(String name, Histogram times) {
        if (times != null) {
            notes.figure(name + ", p50", "ns").add(times.getValueAtPercentile(50));
            notes.figure(name + ", p99", "ns").add(times.getValueAtPercentile(99));
        }
    }

    /** To a tenth: what comes with time, not with messages, is less. */
    static double bytesAMessage(double bytes, long messages) {
        return Math.round(10 * Math.max(0, bytes) / Math.max(1, messages)) / 10.0;
    }

    /** What the client's thread allocates while nothing is sent. */
    private static double allocatedASecond(Entrant entrant) {
        long before = ThisMachine.allocatedBytes();
        poll(entrant, CALM_NS);
        return (ThisMachine.allocatedBytes() - before) * 1e9 / CALM_NS;
    }

    /** Reads for some time without sending. */
    static void poll(Entrant entrant, long durationNs) {
        long untilNs = System.nanoTime() + durationNs;
        while (System.nanoTime() - untilNs < 0) {
            entrant.idle().idle(entrant.peer().poll());
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(entrants);
    }
}
