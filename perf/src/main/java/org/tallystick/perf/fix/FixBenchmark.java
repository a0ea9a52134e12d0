package org.tallystick.perf.fix;

import static org.tallystick.perf.fix.GatewayContest.BY_FIX;
import static org.tallystick.perf.fix.GatewayContest.WINDOW;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.perf.cluster.LoadTerms;
import org.tallystick.perf.cluster.Testbed;
import org.tallystick.perf.fix.GatewayContest.Participant;
import org.tallystick.perf.mix.Mix;
import org.tallystick.perf.mix.RestingOrders;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.web.GatewayProcess;

/**
 * The same orders through the FIX gateway, to a {@link BareAcceptor} and by the binary client, in turns. Then many sessions
 * trade through the gateway at once. The gateway listens on {@code port} and the acceptor on the next; 0 takes any free ones.
 */
public record FixBenchmark(LoadTerms terms, int sessions, int port) implements Benchmark {
    /** One participant may have half of a gateway's sessions. */
    public static final int MOST_SESSIONS = 1_000;

    private static final String ACCEPTOR = "QuickFIX/J";
    private static final String BINARY = BenchRun.EXCHANGE + " by the binary client";

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        Mix mix = new RestingOrders();
        try (Testbed bed =
                new Testbed(terms.cluster(), folder, mix, Math.max(GatewayContest.USUAL_SESSIONS, sessions), notes)) {
            describe(mix, notes);
            String token = bed.token("trade");
            GatewayContest contest = new GatewayContest(terms, bed, notes, listener);
            GatewayProcess gateway = contest.gateway("fix", port);
            GatewayProcess acceptor = contest.server(
                    "acceptor",
                    BareAcceptor.class.getName(),
                    MarketClient.PARTICIPANT,
                    Integer.toString(port == 0 ? 0 : port + 1));
            List<String> one = List.of(MarketClient.PARTICIPANT);
            Peer ours = bed.own(new FixLoadClient(gateway.address(), one, token, false));
            Peer theirs = bed.own(new FixLoadClient(acceptor.address(), one, token, false));
            compare(
                    List.of(
                            contest.ofExchange(BY_FIX, ours, 1, gateway),
                            new Participant(ACCEPTOR, theirs, 1, List.of(acceptor.pid())),
                            contest.ofExchange(BINARY, bed.direct, 1)),
                    contest,
                    notes);
            tradeWithMany(gateway, token, contest, notes, listener);
        }
    }

    private void describe(Mix mix, BenchNotes notes) {
        notes.remark("one session: %s; each message has one report", mix.describe());
        notes.remark("%,d sessions: new orders only, which all trade; each has two reports", sessions);
        notes.remark("%s: tally fix with its defaults, so with validation, resends and a message log", BY_FIX);
        notes.remark("%s: %s", ACCEPTOR, BareAcceptor.DESCRIPTION);
        notes.remark(
                "both are processes with %s, and have the same client", String.join(" ", GatewayProcess.FIX_FLAGS));
        notes.remark(
                "rounds without a rate keep %,d messages in flight; CPU time is that of the client and"
                        + " all that answer it",
                WINDOW);
    }

    private void compare(List<Participant> participants, GatewayContest contest, BenchNotes notes) throws IOException {
        for (Participant each : participants) {
            // The binary client needs less, and fills the disk fastest.
            contest.warm(each, Duration.ZERO, terms.warmUp().dividedBy(BINARY.equals(each.name()) ? 4 : 1), WINDOW);
        }
        contest.atFullLoad(participants);
        for (String other : List.of(ACCEPTOR, BINARY)) {
            notes.throughputRatio(BY_FIX, other);
            notes.processorRatio(BY_FIX, other);
        }
        contest.atRate(participants);
        for (String other : List.of(ACCEPTOR, BINARY)) {
            notes.percentileRatio(BY_FIX, other, "50", "99");
        }
    }

    private void tradeWithMany(
            GatewayProcess gateway, String token, GatewayContest contest, BenchNotes notes, Listener listener)
            throws IOException {
        listener.onProgress("logging on", "", 0, 0);
        List<String> compIds = IntStream.rangeClosed(1, sessions)
                .mapToObj(i -> MarketClient.PARTICIPANT + "." + i)
                .toList();
        long beganNs = System.nanoTime();
        try (FixLoadClient client = new FixLoadClient(gateway.address(), compIds, token, true)) {
            notes.figure("logon of all sessions", "ns").add(System.nanoTime() - beganNs);
            String name = BY_FIX + ", " + sessions + (sessions == 1 ? " session" : " sessions");
            Participant many = contest.ofExchange(name, client, sessions, gateway);
            contest.warm(many, Duration.ZERO, terms.warmUp().dividedBy(2), WINDOW);
            for (int i = 1; i <= terms.cluster().rounds(); i++) {
                listener.onProgress(
                        "with many sessions", "rounds", i - 1L, terms.cluster().rounds());
                contest.measure(many, i, terms.round().rate(0));
                notes.gain("sessions with fills in a round", "sessions").add(client.sessionsWithFills());
                contest.measure(many, i, terms.round());
            }
            notes.figure("gateway: own memory in the end", "MiB").add(gateway.ownBytes() >> 20);
        }
    }
}
