package org.tallystick.perf.fix;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.perf.cluster.ClusterTerms;
import org.tallystick.perf.cluster.ExchangeClient;
import org.tallystick.perf.fix.Turns.Participant;
import org.tallystick.perf.mix.Mix;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.Round;
import org.tallystick.perf.web.GatewayProcess;

/**
 * The same orders through the FIX gateway, to a {@link BareAcceptor} and by the binary client, in turns. Then many sessions
 * trade through the gateway at once. The gateway listens on {@code port} and the acceptor on the next; 0 takes any free ones.
 */
public record FixBenchmark(
        ClusterTerms terms, int sessions, Duration warmUp, Duration steady, int port, String mainClass)
        implements Benchmark {
    /** One participant may have half of a gateway's sessions. */
    public static final int MOST_SESSIONS = 1_000;

    private static final String GATEWAY = BenchRun.EXCHANGE + " by FIX";
    private static final String ACCEPTOR = "QuickFIX/J";
    private static final String BINARY = BenchRun.EXCHANGE + " by the binary client";

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        Path data = folder.resolve("gateway");
        String token = new TokenStore(data).create(MarketClient.PARTICIPANT, List.of("trade"), "benchmark");
        // Nodes and clients sleep when idle: threads that spin would take the cores from the acceptors.
        try (LocalCluster cluster = LocalCluster.start(
                        terms.config(folder.resolve("cluster")).build());
                Mix mix = MixChoice.of("orders").create();
                ExchangeClient binary = ExchangeClient.open(
                        ClusterAccess.quiet(cluster), mix, Math.max(Turns.USUAL_SESSIONS, sessions))) {
            terms.describe(notes, cluster);
            describe(mix, notes);
            binary.begin(null, 0);
            listener.onProgress("starting the gateway", "", 0, 0);
            List<Long> nodes =
                    cluster.glance().nodes().stream().map(NodeStatus::pid).toList();
            Turns turns = new Turns(List.of(binary), notes, listener);
            List<String> one = List.of(MarketClient.PARTICIPANT);
            try (GatewayProcess gateway = GatewayProcess.ofFix(
                            mainClass,
                            List.of("fix", "--cluster=" + cluster.folder(), "--data=" + data, "--port=" + port),
                            folder.resolve("fix.log"));
                    GatewayProcess acceptor = GatewayProcess.ofFix(
                            BareAcceptor.class.getName(),
                            List.of(MarketClient.PARTICIPANT, Integer.toString(port == 0 ? 0 : port + 1)),
                            folder.resolve("acceptor.log"));
                    FixLoadClient ours = new FixLoadClient(gateway.address(), one, token, false);
                    FixLoadClient theirs = new FixLoadClient(acceptor.address(), one, token, false)) {
                List<Long> all =
                        Stream.concat(nodes.stream(), Stream.of(gateway.pid())).toList();
                compare(
                        List.of(
                                new Participant(GATEWAY, ours, 1, all),
                                new Participant(ACCEPTOR, theirs, 1, List.of(acceptor.pid())),
                                new Participant(BINARY, binary, 1, nodes)),
                        turns);
                tradeWithMany(gateway, token, all, turns);
            }
        }
    }

    private void describe(Mix mix, BenchNotes notes) {
        notes.remark("one session: %s; each message has one report", mix.describe());
        notes.remark("%,d sessions: new orders only, which all trade; each has two reports", sessions);
        notes.remark("%s: tally fix with its defaults, so with validation, resends and a message log", GATEWAY);
        notes.remark("%s: %s", ACCEPTOR, BareAcceptor.DESCRIPTION);
        notes.remark(
                "both are processes with %s, and have the same client", String.join(" ", GatewayProcess.FIX_FLAGS));
        notes.remark(
                "rounds without a rate keep %,d messages in flight; CPU time is that of the client and"
                        + " all that answer it",
                Turns.WINDOW);
    }

    private void compare(List<Participant> participants, Turns turns) throws IOException {
        BenchNotes notes = turns.notes;
        for (Participant each : participants) {
            // The binary client needs less, and fills the disk fastest.
            turns.warm(
                    each,
                    round(0).lasting(Duration.ZERO, warmUp.dividedBy(BINARY.equals(each.name()) ? 4 : 1)),
                    Turns.WINDOW);
        }
        for (int i = 1; i <= terms.rounds(); i++) {
            turns.take("at full load", participants, i, round(0), terms.rounds());
        }
        for (String other : List.of(ACCEPTOR, BINARY)) {
            notes.throughputRatio(GATEWAY, other);
            notes.processorRatio(GATEWAY, other);
        }
        for (int i = 1; i <= terms.rounds(); i++) {
            turns.take("at the rate", participants, i, round(terms.ratePerSecond()), terms.rounds());
        }
        for (String other : List.of(ACCEPTOR, BINARY)) {
            List.of("50", "99").forEach(percentile -> notes.percentileRatio(GATEWAY, other, percentile));
        }
    }

    private void tradeWithMany(GatewayProcess gateway, String token, List<Long> processes, Turns turns)
            throws IOException {
        BenchNotes notes = turns.notes;
        turns.listener.onProgress("logging on", "", 0, 0);
        List<String> compIds = IntStream.rangeClosed(1, sessions)
                .mapToObj(i -> MarketClient.PARTICIPANT + "." + i)
                .toList();
        long beganNs = System.nanoTime();
        try (FixLoadClient client = new FixLoadClient(gateway.address(), compIds, token, true)) {
            notes.figure("logon of all sessions", "ns").add(System.nanoTime() - beganNs);
            String name = GATEWAY + ", " + sessions + (sessions == 1 ? " session" : " sessions");
            List<Participant> many = List.of(new Participant(name, client, sessions, processes));
            turns.warm(many.get(0), round(0).lasting(Duration.ZERO, warmUp.dividedBy(2)), Turns.WINDOW);
            for (int i = 1; i <= terms.rounds(); i++) {
                turns.take("with many sessions", many, i, round(0), terms.rounds());
                notes.gain("sessions with fills in a round", "sessions").add(client.sessionsWithFills());
                turns.take("with many sessions", many, i, round(terms.ratePerSecond()), terms.rounds());
            }
            notes.figure("gateway: own memory in the end", "MiB").add(gateway.ownBytes() >> 20);
        }
    }

    private Round round(long ratePerSecond) {
        return Turns.round(ratePerSecond, steady);
    }
}
