package org.tallystick.perf.fix;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.tallystick.client.access.ClientKey;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.perf.cluster.LoadTerms;
import org.tallystick.perf.cluster.MeteredPeer;
import org.tallystick.perf.cluster.Testbed;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.LoadDriver;
import org.tallystick.perf.rig.Pause;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.rig.Round;
import org.tallystick.perf.rig.RoundResult;
import org.tallystick.perf.rig.Turns;
import org.tallystick.perf.web.GatewayProcess;

/**
 * Starts gateways and their rivals beside a {@link Testbed}, and runs the rounds of their clients. All clients wait in the
 * same way, and those with sessions are kept alive in the turns of the others.
 */
final class GatewayContest implements Pause {
    static final String BY_FIX = BenchRun.EXCHANGE + " by FIX";
    static final String BY_TLS = BenchRun.EXCHANGE + " by TLS";
    static final String DIRECT = BenchRun.EXCHANGE + " directly";
    static final int WINDOW = 1_024;

    /** With so many sessions in mind, each gets the ring of a default genesis. */
    static final int USUAL_SESSIONS = 512;

    private static final long NAP_NS = TimeUnit.MICROSECONDS.toNanos(20);
    private static final long KEEP_ALIVE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final LoadTerms terms;
    private final Testbed bed;
    private final BenchNotes notes;
    private final Benchmark.Listener listener;
    private final List<Peer> keptAlive = new ArrayList<>();
    private long polledNs = System.nanoTime();
    private boolean naps = true;

    /** A client and the processes that answer it. */
    record Participant(String name, Peer client, int lanes, List<Long> processes) {}

    GatewayContest(LoadTerms terms, Testbed bed, BenchNotes notes, Benchmark.Listener listener) {
        this.terms = terms;
        this.bed = bed;
        this.notes = notes;
        this.listener = listener;
        keptAlive.add(bed.direct);
        listener.onProgress("starting the gateways", "", 0, 0);
    }

    /** Starts {@code tally fix} or {@code tally binary}. */
    GatewayProcess gateway(String command, int port) throws IOException {
        return server(
                command,
                terms.mainClass(),
                command,
                "--cluster=" + bed.cluster.folder(),
                "--data=" + bed.data,
                "--port=" + port);
    }

    GatewayProcess server(String logName, String mainClass, String... arguments) throws IOException {
        return bed.own(GatewayProcess.ofFix(mainClass, List.of(arguments), bed.data.resolveSibling(logName + ".log")));
    }

    /** A client that the nodes answer through these gateways. */
    Participant ofExchange(String name, Peer client, int lanes, GatewayProcess... gateways) {
        Stream<Long> nodes = bed.cluster.glance().nodes().stream().map(NodeStatus::pid);
        return new Participant(
                name,
                client,
                lanes,
                Stream.concat(nodes, Stream.of(gateways).map(GatewayProcess::pid))
                        .toList());
    }

    /** Connects a client to the binary gateway, which continues the direct client's mix. */
    Participant byTls(GatewayProcess gateway) throws IOException {
        RemoteExchange remote =
                bed.own(RemoteExchange.at("tls://" + gateway.address().getAuthority())
                        .trust(bed.data.resolve(ServerCertificate.DEVELOPMENT_PEM))
                        .key(ClientKey.read(bed.cluster.folder().resolve(LocalCluster.DEVELOPMENT_KEY)))
                        .open());
        Peer client = bed.own(bed.direct.beside(remote.connectionConfig(MarketClient.PARTICIPANT)));
        keptAlive.add(client);
        return ofExchange(BY_TLS, client, 1, gateway);
    }

    /** The kernel stretches a nap to about 80 µs, which would hide any round trip that is shorter. */
    void stopNapping() {
        naps = false;
    }

    void warm(Participant participant, Duration leadIn, Duration length, int window) throws IOException {
        listener.onProgress("warming up " + participant.name, "", 0, 0);
        Round round = terms.round().rate(0).lasting(leadIn, length).lanes(participant.lanes);
        RoundResult result = LoadDriver.atFullLoad(participant.client, this, round, window);
        if (!result.isGood()) {
            throw new IOException("the warm-up of " + participant.name + " ended with " + result.verdict());
        }
    }

    /** The same with the lead-in of every round. */
    void warm(Participant participant, Duration length, int window) throws IOException {
        warm(participant, length.dividedBy(10), length, window);
    }

    void atFullLoad(List<Participant> participants) throws IOException {
        Turns.take(
                "at full load",
                participants,
                terms.cluster().rounds(),
                listener,
                (each, number) -> measure(each, number, terms.round().rate(0)));
    }

    void atRate(List<Participant> participants) throws IOException {
        Turns.take(
                "at the rate",
                participants,
                terms.cluster().rounds(),
                listener,
                (each, number) -> measure(each, number, terms.round()));
    }

    void measure(Participant participant, int number, Round round) throws IOException {
        MeteredPeer client = new MeteredPeer(participant.client, participant.processes);
        Round fitted = round.lanes(participant.lanes);
        RoundResult result = round.ratePerSecond() == 0
                ? LoadDriver.atFullLoad(client, this, fitted, WINDOW)
                : LoadDriver.atRate(client, this, fitted);
        notes.round(participant.name, number, result, client.processorNsEach(result.answered()));
        notes.sample();
    }

    @Override
    public void idle(int work) {
        long nowNs = System.nanoTime();
        if (nowNs - polledNs >= KEEP_ALIVE_NS) {
            polledNs = nowNs;
            keptAlive.forEach(Peer::poll);
        } else if (work == 0 && naps) {
            LockSupport.parkNanos(NAP_NS);
        } else if (work == 0) {
            Thread.yield();
        }
    }
}
