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
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.perf.echo.EchoNode;
import org.tallystick.perf.echo.EchoSizes;
import org.tallystick.perf.floor.Floor;
import org.tallystick.perf.mix.MixSizes;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.Compilers;
import org.tallystick.perf.rig.LoadDriver;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.rig.Round;
import org.tallystick.perf.rig.RoundResult;
import org.tallystick.perf.rig.ThisMachine;
import org.tallystick.perf.rig.Turns;

/** Lets an exchange and echoes take turns, round by round, each alone on the machine in its turn. */
final class Contest implements AutoCloseable {
    /** An exchange that forces everything to the disk, beside one that does not. */
    static final String EXCHANGE_ON_DISK = BenchRun.EXCHANGE + "-disk";

    static final String FLOOR = "floor";
    static final String ECHO = "echo";
    static final String RECORDER = "echo+record";
    static final String BUNDLING_ECHO = "echo+bundles";
    static final String BUNDLING_RECORDER = "echo+bundles+record";

    /** The exchange of another build. */
    static final String BASELINE = "baseline";
    /** Messages under way while code is being compiled: first as many as a great load brings, then few. */
    private static final int[] RUN_IN_WINDOWS = {1024, 8};

    private static final Duration RUN_IN_SLICE = Duration.ofMillis(250);

    /** A short run has a short warm-up: its limit grows by so many seconds with each round. */
    private static final int RUN_IN_SECONDS_A_ROUND = 4;

    private static final int MOST_RUN_IN_SECONDS = 30;

    /** A trial of a batch interval lasts this part of all rounds, and a second at most. */
    private static final int FLOOR_TRIALS_A_RUN = 12;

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
    private boolean hasSnapshots;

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
        notes.remark(terms.describeRounds());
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
                "%s: up to %d messages in one of %d bytes, answered in one of %d; %s also records %d bytes for it",
                BUNDLING_ECHO,
                sizes.bundleCount(),
                sizes.bundleBytes(),
                sizes.bundleReportBytes(),
                BUNDLING_RECORDER,
                sizes.bundleEventBytes());
        addEcho(
                BUNDLING_ECHO,
                true,
                new EchoSizes.Bundles(
                        sizes.bundleCount(), sizes.bundleBytes(), sizes.bundleReportBytes(), sizes.bundleEventBytes()));
    }

    /** Adds the floor, and finds its batch interval while the others rest. */
    Floor addFloor() throws IOException {
        listener.onProgress("trying the floor's batch intervals", "turns", 0, 0);
        Floor floor = new Floor(folder, terms.topology().nodes(), terms.durability() == Durability.DISK);
        add(Entrant.of(FLOOR, new FloorDeployment(floor), access -> floor.client()));
        Duration length = Collections.min(List.of(
                Duration.ofSeconds(1),
                terms.steady().multipliedBy(terms.rounds()).dividedBy(FLOOR_TRIALS_A_RUN)));
        notes.remark(
                "%s: bare processes without Aeron; p99 by batch interval in its trials, in microseconds: %s",
                FLOOR, floor.tune(terms.round().lasting(length.dividedBy(4), length)));
        return floor;
    }

    /** Clusters that are added from now on take snapshots as nodes do by default. */
    void keepSnapshots() {
        hasSnapshots = true;
    }

    private void addBaseline(Baseline baseline) {
        notes.remark(
                "%s: the nodes of %s, commit %s, profile %s",
                BASELINE,
                baseline.jar(),
                ThisMachine.commitOf(baseline.jar()),
                terms.threading().name().toLowerCase(Locale.ROOT));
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

    void addEcho(String name, boolean isRecording, EchoSizes.Bundles bundles) {
        addEcho(name, terms.threading(), isRecording, bundles);
    }

    Entrant addEcho(String name, Threading threading, boolean isRecording, EchoSizes.Bundles bundles) {
        Deployment deployment;
        if (terms.topology().isProcesses()) {
            LocalClusterConfig config = cluster(name, terms.durability())
                    .threading(threading)
                    .program(EchoNode.class.getName())
                    .jvmFlag(EchoNode.jvmFlag(isRecording))
                    .build();
            deployment = new ClusterDeployment(config, threading);
        } else {
            deployment = new EmbeddedDeployment(
                    folder.resolve(name), terms.durability(), EchoNode.service(isRecording), false);
        }
        EchoSizes lengths = new EchoSizes(sizes.messageBytes(), sizes.reportBytes(), sizes.eventBytes(), bundles);
        return add(Entrant.echo(name, deployment, lengths));
    }

    LocalClusterConfig.Builder cluster(String name, Durability durability) {
        listener.onProgress("starting " + name, "turns", 0, 0);
        return LocalClusterConfig.builder(folder.resolve(name.replaceAll("[^a-z0-9]", "-")))
                .nodes(terms.topology().nodes())
                .durability(durability)
                .threading(terms.threading())
                .setting("heartbeatTimeout", terms.heartbeatTimeout())
                .setting("snapshotLogLength", hasSnapshots ? "" : "0")
                .setting("stallTimeout", ClusterDeployment.STALL_TIMEOUT);
    }

    Entrant add(Entrant entrant) {
        entrants.add(entrant);
        List<Long> processes = entrant.deployment.processes();
        if (entrants.size() == 1 && !processes.isEmpty()) {
            notes.flags(ThisMachine.flagsOf(processes.get(0)));
        }
        return entrant;
    }

    /** Stops a participant before the rounds. */
    void remove(Entrant entrant) {
        entrants.remove(entrant);
        entrant.close();
    }

    /** Gives a participant a turn before the rounds, as round 0. */
    void tryOut(Entrant entrant, Turns.Turn<Entrant> turn) throws IOException {
        take(entrant, 0, turn, false);
    }

    /** The rounds will take all of the cores, so every turn warms up under such a load. */
    void expectGreatLoad() {
        isLoadGreat = true;
    }

    List<Entrant> entrants() {
        return List.copyOf(entrants);
    }

    /** Lets all take turns, in rounds from 1 on; who begins changes from round to round. */
    void turns(Turns.Turn<Entrant> turn) throws IOException {
        Turns.take(
                "taking turns",
                entrants(),
                terms.rounds(),
                listener,
                (entrant, round) -> take(
                        entrant,
                        round,
                        turn,
                        round < terms.rounds()
                                && Turns.order(entrants, round + 1).get(0) == entrant));
    }

    private void take(Entrant entrant, int round, Turns.Turn<Entrant> turn, boolean hasNextTurn) throws IOException {
        entrant.enter(terms.sessions());
        try {
            Set<Integer> leaders = hasLed.computeIfAbsent(entrant.name, name -> new HashSet<>());
            if (!terms.warmUp().isZero()) {
                runIn(entrant, round, leaders.add(entrant.deployment.leader()) || entrant.deployment.isNew());
            }
            turn.take(entrant, round);
            notes.sample();
            if (hasNextTurn) {
                entrant.deployment.stayAwake();
            }
        } finally {
            entrant.leave();
        }
    }

    /**
     * Runs a load until the compilers rest. A turn begins with an election, for which the JVM discards compiled code. A new
     * leader gets a great load first, since only a leader reads what clients send; that also grows its ring of reports.
     */
    private void runIn(Entrant entrant, int round, boolean isNewLeader) {
        Compilers compilers = Compilers.of(entrant.deployment.processes());
        Duration limit =
                Duration.ofSeconds(Math.min(MOST_RUN_IN_SECONDS, (long) RUN_IN_SECONDS_A_ROUND * terms.rounds()));
        Round slice = entrant.fit(terms.round()).lasting(Duration.ZERO, RUN_IN_SLICE);
        long beganNs = System.nanoTime();
        boolean areResting = false;
        Floor floor = entrant.deployment instanceof FloorDeployment bare ? bare.floor() : null;
        if (floor != null) {
            areResting = compilers.warmUp(() -> floor.warmUp(slice), limit);
        } else if (isLoadGreat || isNewLeader) {
            areResting = compilers.warmUp(
                    () -> IntStream.of(RUN_IN_WINDOWS)
                            .forEach(window ->
                                    LoadDriver.atFullLoad(entrant.peer(), entrant.idle(), slice.rate(0), window)),
                    limit);
        }
        if (floor == null && !isLoadGreat) {
            areResting = compilers.warmUpFully(
                    () -> LoadDriver.atRate(entrant.peer(), entrant.idle(), slice.lasting(RUN_IN_SLICE, RUN_IN_SLICE)),
                    limit.minusNanos(System.nanoTime() - beganNs));
        }
        if (round > 0) {
            notes.details()
                    .withObject("/warm_up_ms")
                    .withArrayProperty(entrant.name)
                    .add((System.nanoTime() - beganNs) / 1_000_000);
        }
        if (!areResting) {
            notes.remark(
                    "%s, round %d: the compilers were not seen to rest in %d s",
                    entrant.name, round, limit.toSeconds());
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
        measureLegs(entrant, entrant.name, round, measurement);
    }

    /** The same under another name. */
    void measureLegs(Entrant entrant, String name, int round, Function<Peer, RoundResult> measurement)
            throws IOException {
        double calmBytes = allocatedASecond.computeIfAbsent(entrant.name, any -> allocatedASecond(entrant));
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
        notes.times(name + ": client to the leader's log", result.toLog());
        notes.times(name + ": leader's log to client, commit included", result.fromLog());
        notes.figure(name + ": apply in the leader's engine, mean of one message in eight", "ns")
                .add(NodeReadings.applied(entrant.deployment).meanSince(before));
        double withTime = calmBytes * terms.steady().toNanos() / 1e9;
        notes.figure(
                        name + ": allocated by the client" + (terms.topology().isProcesses() ? "" : " and node")
                                + ", a message, above what comes with time",
                        "bytes")
                .add(bytesAMessage(result.allocatedBytes() - withTime, result.answered()));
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
