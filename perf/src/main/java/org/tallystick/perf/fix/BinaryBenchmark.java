package org.tallystick.perf.fix;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.client.access.ClientKey;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.gateway.common.ServerCertificate;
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
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.web.GatewayProcess;

/**
 * The same orders through the binary gateway, directly and by FIX, in turns with an echo and a {@link BareRelay} in front of it.
 * The four servers listen from {@code port} on; 0 takes any free ports.
 */
public record BinaryBenchmark(ClusterTerms terms, Duration warmUp, Duration steady, int port, String mainClass)
        implements Benchmark {
    static final String GATEWAY = BenchRun.EXCHANGE + " by TLS";
    static final String DIRECT = BenchRun.EXCHANGE + " directly";
    private static final String FIX = BenchRun.EXCHANGE + " by FIX";
    private static final String ECHO = "TCP echo";
    private static final String RELAY = "TLS relay to the echo";

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        Path data = folder.resolve("gateway");
        String token = new TokenStore(data).create(MarketClient.PARTICIPANT, List.of("trade"), "benchmark");
        Path trusted = data.resolve(ServerCertificate.DEVELOPMENT_PEM);
        try (LocalCluster cluster = LocalCluster.start(
                        terms.config(folder.resolve("cluster")).build());
                Mix mix = MixChoice.of("orders").create();
                ExchangeClient direct = ExchangeClient.open(ClusterAccess.quiet(cluster), mix, Turns.USUAL_SESSIONS)) {
            terms.describe(notes, cluster);
            describe(mix, notes);
            direct.begin(null, 0);
            listener.onProgress("starting the gateways", "", 0, 0);
            List<Long> nodes =
                    cluster.glance().nodes().stream().map(NodeStatus::pid).toList();
            String at = "--cluster=" + cluster.folder();
            String bare = BareRelay.class.getName();
            try (GatewayProcess echo = GatewayProcess.ofFix(bare, List.of(port(2)), folder.resolve("echo.log"));
                    GatewayProcess relay = GatewayProcess.ofFix(
                            bare,
                            List.of(port(3), Integer.toString(echo.address().getPort()), data.toString()),
                            folder.resolve("relay.log"));
                    GatewayProcess gateway = GatewayProcess.ofFix(
                            mainClass,
                            List.of("binary", at, "--data=" + data, "--port=" + port(0)),
                            folder.resolve("binary.log"));
                    GatewayProcess fix = GatewayProcess.ofFix(
                            mainClass,
                            List.of("fix", at, "--data=" + data, "--port=" + port(1)),
                            folder.resolve("fix.log"));
                    BareClient toEcho = new BareClient(echo.address(), null);
                    BareClient toRelay = new BareClient(relay.address(), trusted);
                    FixLoadClient toFix =
                            new FixLoadClient(fix.address(), List.of(MarketClient.PARTICIPANT), token, false);
                    RemoteExchange remote = connect(gateway, trusted, cluster);
                    ExchangeClient toGateway = direct.beside(remote.connectionConfig(MarketClient.PARTICIPANT))) {
                compare(
                        List.of(
                                behind(FIX, toFix, fix, nodes),
                                new Participant(DIRECT, direct, 1, nodes),
                                behind(GATEWAY, toGateway, gateway, nodes)),
                        List.of(
                                behind(RELAY, toRelay, relay, List.of(echo.pid())),
                                behind(ECHO, toEcho, echo, List.of())),
                        new Turns(List.of(direct, toGateway), notes, listener));
            }
        }
    }

    private String port(int offset) {
        return Integer.toString(port == 0 ? 0 : port + offset);
    }

    static RemoteExchange connect(GatewayProcess gateway, Path trusted, LocalCluster cluster) throws IOException {
        return RemoteExchange.at("tls://" + gateway.address().getAuthority())
                .trust(trusted)
                .key(ClientKey.read(cluster.folder().resolve(LocalCluster.DEVELOPMENT_KEY)))
                .open();
    }

    static Participant behind(String name, Peer client, GatewayProcess front, List<Long> others) {
        return new Participant(
                name,
                client,
                1,
                Stream.concat(others.stream(), Stream.of(front.pid())).toList());
    }

    private static void describe(Mix mix, BenchNotes notes) {
        notes.remark("one session: %s; each message has one report", mix.describe());
        notes.remark(
                "%s and %s: the Java client with its defaults, so in bundles, and the second with a media driver's thread",
                GATEWAY, DIRECT);
        notes.remark(
                "%s: one Netty thread that passes on %d bytes, with the gateway's TLS",
                RELAY, BareClient.MESSAGE_LENGTH);
        notes.remark("gateways, relay and echo are processes with %s", String.join(" ", GatewayProcess.FIX_FLAGS));
        notes.remark(
                "rounds without a rate keep %,d messages in flight; at the rate, each client polls without sleeping",
                Turns.WINDOW);
    }

    private void compare(List<Participant> exchanges, List<Participant> echoes, Turns turns) throws IOException {
        BenchNotes notes = turns.notes;
        for (Participant each : exchanges) {
            // The direct client needs less, and fills the disk fastest.
            turns.warm(each, Turns.round(0, warmUp.dividedBy(DIRECT.equals(each.name()) ? 4 : 1)), Turns.WINDOW);
        }
        for (int i = 1; i <= terms.rounds(); i++) {
            turns.take("at full load", exchanges, i, Turns.round(0, steady), terms.rounds());
        }
        notes.throughputRatio(GATEWAY, DIRECT);
        notes.throughputRatio(GATEWAY, FIX);
        notes.processorRatio(GATEWAY, DIRECT);

        List<Participant> all =
                Stream.concat(exchanges.stream(), echoes.stream()).toList();
        for (Participant each : all) {
            // Single messages take other paths, which the compilers have not seen yet.
            turns.warm(each, Turns.round(0, warmUp.dividedBy(2)), 1);
        }
        turns.stopNapping();
        for (int i = 1; i <= terms.rounds(); i++) {
            turns.take("at the rate", all, i, Turns.round(terms.ratePerSecond(), steady), terms.rounds());
            double gatewayNs = medianNs(notes, GATEWAY, i) - medianNs(notes, DIRECT, i);
            double relayNs = medianNs(notes, RELAY, i) - medianNs(notes, ECHO, i);
            notes.figure("p50 that the gateway adds", "ns").add(gatewayNs);
            notes.figure("p50 that the bare relay adds", "ns").add(relayNs);
            notes.cost("added p50 of the gateway to the bare relay", "ratio")
                    .add(relayNs > 0 ? gatewayNs / relayNs : Double.NaN);
        }
        for (String other : List.of(DIRECT, FIX)) {
            List.of("50", "99").forEach(percentile -> notes.percentileRatio(GATEWAY, other, percentile));
        }
    }

    /** NaN for a failed round, which then does not count. */
    private static double medianNs(BenchNotes notes, String name, int round) {
        return notes.series().stream()
                .filter(each ->
                        each.name().equals(name) && each.round() == round && each.ratePerSecond() > 0 && each.isGood())
                .mapToDouble(each -> each.percentilesNs().get("50"))
                .findFirst()
                .orElse(Double.NaN);
    }
}
