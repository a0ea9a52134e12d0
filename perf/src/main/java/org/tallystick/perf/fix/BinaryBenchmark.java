package org.tallystick.perf.fix;

import static org.tallystick.perf.fix.GatewayContest.BY_FIX;
import static org.tallystick.perf.fix.GatewayContest.BY_TLS;
import static org.tallystick.perf.fix.GatewayContest.DIRECT;
import static org.tallystick.perf.fix.GatewayContest.WINDOW;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.perf.cluster.LoadTerms;
import org.tallystick.perf.cluster.Testbed;
import org.tallystick.perf.fix.GatewayContest.Participant;
import org.tallystick.perf.mix.Mix;
import org.tallystick.perf.mix.RestingOrders;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.web.GatewayProcess;

/**
 * The same orders through the binary gateway, directly and by FIX, in turns with an echo and a {@link BareRelay} in front of it.
 * The four servers listen from {@code port} on; 0 takes any free ports.
 */
public record BinaryBenchmark(LoadTerms terms, int port) implements Benchmark {

    private static final String ECHO = "TCP echo";
    private static final String RELAY = "TLS relay to the echo";

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        Mix mix = new RestingOrders();
        try (Testbed bed = new Testbed(terms.cluster(), folder, mix, GatewayContest.USUAL_SESSIONS, notes)) {
            describe(mix, notes);
            String token = bed.token("trade");
            GatewayContest contest = new GatewayContest(terms, bed, notes, listener);
            String bare = BareRelay.class.getName();
            GatewayProcess echo = contest.server("echo", bare, Integer.toString(port(2)));
            GatewayProcess relay = contest.server(
                    "relay",
                    bare,
                    Integer.toString(port(3)),
                    Integer.toString(echo.address().getPort()),
                    bed.data.toString());
            GatewayProcess binary = contest.gateway("binary", port(0));
            GatewayProcess fix = contest.gateway("fix", port(1));
            Peer toEcho = bed.own(new BareClient(echo.address(), null));
            Peer toRelay =
                    bed.own(new BareClient(relay.address(), bed.data.resolve(ServerCertificate.DEVELOPMENT_PEM)));
            Peer toFix = bed.own(new FixLoadClient(fix.address(), List.of(MarketClient.PARTICIPANT), token, false));
            compare(
                    List.of(
                            contest.ofExchange(BY_FIX, toFix, 1, fix),
                            contest.ofExchange(DIRECT, bed.direct, 1),
                            contest.byTls(binary)),
                    List.of(
                            new Participant(RELAY, toRelay, 1, List.of(echo.pid(), relay.pid())),
                            new Participant(ECHO, toEcho, 1, List.of(echo.pid()))),
                    contest,
                    notes);
        }
    }

    private int port(int offset) {
        return port == 0 ? 0 : port + offset;
    }

    private static void describe(Mix mix, BenchNotes notes) {
        notes.remark("one session: %s; each message has one report", mix.describe());
        notes.remark(
                "%s and %s: the Java client with its defaults, so in bundles, and the second with a media driver's thread",
                BY_TLS, DIRECT);
        notes.remark(
                "%s: one Netty thread that passes on %d bytes, with the gateway's TLS",
                RELAY, BareClient.MESSAGE_LENGTH);
        notes.remark("gateways, relay and echo are processes with %s", String.join(" ", GatewayProcess.FIX_FLAGS));
        notes.remark(
                "rounds without a rate keep %,d messages in flight; at the rate, each client polls without sleeping",
                WINDOW);
    }

    private void compare(
            List<Participant> exchanges, List<Participant> echoes, GatewayContest contest, BenchNotes notes)
            throws IOException {
        for (Participant each : exchanges) {
            // The direct client needs less, and fills the disk fastest.
            contest.warm(each, terms.warmUp().dividedBy(DIRECT.equals(each.name()) ? 4 : 1), WINDOW);
        }
        contest.atFullLoad(exchanges);
        notes.throughputRatio(BY_TLS, DIRECT);
        notes.throughputRatio(BY_TLS, BY_FIX);
        notes.processorRatio(BY_TLS, DIRECT);

        List<Participant> all =
                Stream.concat(exchanges.stream(), echoes.stream()).toList();
        for (Participant each : all) {
            // Single messages take other paths, which the compilers have not seen yet.
            contest.warm(each, terms.warmUp().dividedBy(2), 1);
        }
        contest.stopNapping();
        contest.atRate(all);
        for (int i = 1; i <= terms.cluster().rounds(); i++) {
            double gatewayNs = medianNs(notes, BY_TLS, i) - medianNs(notes, DIRECT, i);
            double relayNs = medianNs(notes, RELAY, i) - medianNs(notes, ECHO, i);
            notes.figure("p50 that the gateway adds", "ns").add(gatewayNs);
            notes.figure("p50 that the bare relay adds", "ns").add(relayNs);
            notes.cost("added p50 of the gateway to the bare relay", "ratio")
                    .add(relayNs > 0 ? gatewayNs / relayNs : Double.NaN);
        }
        for (String other : List.of(DIRECT, BY_FIX)) {
            notes.percentileRatio(BY_TLS, other, "50", "99");
        }
    }

    /** NaN for a failed round, which then does not count. */
    private static double medianNs(BenchNotes notes, String name, int round) {
        return notes.goodRounds(name).stream()
                .filter(each -> each.round() == round && each.ratePerSecond() > 0)
                .mapToDouble(each -> each.percentilesNs().get("50"))
                .findFirst()
                .orElse(Double.NaN);
    }
}
