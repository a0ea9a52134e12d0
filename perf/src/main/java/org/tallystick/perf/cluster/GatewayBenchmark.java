package org.tallystick.perf.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.perf.mix.ExpiringOrders;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.LoadDriver;
import org.tallystick.perf.rig.Round;
import org.tallystick.perf.rig.RoundResult;
import org.tallystick.perf.web.Audience;
import org.tallystick.perf.web.GatewayProcess;
import org.tallystick.perf.web.OrderPoster;

/** The same orders by POST and by the binary client, in turns, while a gateway serves many readers and one stuck one. */
public record GatewayBenchmark(ClusterTerms terms, int readers, Duration warmUp, Duration steady, String mainClass)
        implements Benchmark {
    private static final String POST = BenchRun.EXCHANGE + " by POST";
    private static final String BINARY = BenchRun.EXCHANGE + " by the binary client";
    private static final Duration GRACE = Duration.ofSeconds(30);

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        Path data = folder.resolve("gateway");
        String token = new TokenStore(data).create(MarketClient.PARTICIPANT, List.of("view", "trade"), "benchmark");
        // Nodes and clients sleep when idle: threads that spin would take the cores from the gateway.
        try (LocalCluster cluster = LocalCluster.start(
                        terms.config(folder.resolve("cluster")).build());
                ExpiringOrders mix = new ExpiringOrders();
                ExchangeClient binary = ExchangeClient.open(ClusterAccess.quiet(cluster), mix)) {
            terms.describe(notes, cluster);
            notes.remark(mix.describe());
            notes.remark(
                    "%,d readers of book and trades check every sequence, 1 in %d also checksums and trade ids; one more is stuck",
                    readers, Audience.CHECKS_ONE_IN);
            notes.remark(
                    "POST with a token and a client id on %d connections; one gateway with %s",
                    OrderPoster.CONNECTIONS, String.join(" ", GatewayProcess.FLAGS));
            binary.begin(null, 0);
            listener.onProgress("starting the gateway", "", 0, 0);
            try (GatewayProcess gateway = new GatewayProcess(mainClass, cluster.folder(), data)) {
                InetSocketAddress address = new InetSocketAddress(
                        gateway.address().getHost(), gateway.address().getPort());
                try (Audience audience = new Audience(address, token, readers);
                        OrderPoster poster = new OrderPoster(address, token)) {
                    measure(new Turns(binary, poster), gateway, audience, notes, listener);
                    note(audience.finish(gateway.seq()), notes);
                    if (poster.refusal() != null) {
                        notes.remark("the first POST that was rejected: %s", poster.refusal());
                    }
                }
            }
        }
    }

    private void measure(Turns turns, GatewayProcess gateway, Audience audience, BenchNotes notes, Listener listener)
            throws IOException {
        listener.onProgress("warming up", "", 0, 0);
        Round round = new Round(terms.ratePerSecond(), steady.dividedBy(10), steady, GRACE, 1);
        turns.post(round.lasting(Duration.ZERO, warmUp));
        turns.send(round.lasting(Duration.ZERO, warmUp.dividedBy(4)));
        for (int i = 1; i <= terms.rounds(); i++) {
            listener.onProgress("trading", "rounds", i - 1L, terms.rounds());
            audience.takeTradeAges();
            notes.round(BINARY, i, turns.send(round));
            long beginNs = System.nanoTime();
            long processorNs = gateway.processorNs();
            notes.round(POST, i, turns.post(round));
            notes.figure("gateway: cores used during POSTs", "share")
                    .add((gateway.processorNs() - processorNs) / (double) (System.nanoTime() - beginNs));
            notes.figure("gateway: own memory after a round", "MiB").add(gateway.ownBytes() >> 20);
            notes.details().withArrayProperty("gateway_bytes").add(gateway.ownBytes());
            Histogram ages = audience.takeTradeAges();
            notes.figure("from a trade to a reader, p50", "ms").add(ages.getValueAtPercentile(50) / 1e6);
            notes.figure("from a trade to a reader, p99", "ms").add(ages.getValueAtPercentile(99) / 1e6);
            notes.sample();
        }
        List.of("50", "99").forEach(percentile -> notes.percentileRatio(POST, BINARY, percentile));
    }

    private static void note(Audience.Outcome outcome, BenchNotes notes) {
        notes.figure("readers that got everything in sequence", "readers").add(outcome.unharmed());
        notes.figure("sent to the readers", "MiB").add(outcome.bytes() >> 20);
        notes.remark(
                switch (outcome.stuckCloseCode()) {
                    case 0 -> "the stuck reader woke in time, and got all trades and the right book";
                    case 1006 -> "the stuck reader did not read its close frame in time, and was cut off";
                    default -> "the stuck reader was closed with code " + outcome.stuckCloseCode();
                });
        notes.details()
                .put("readers_unharmed", outcome.unharmed())
                .put("messages", outcome.messages())
                .put("stuck_close_code", outcome.stuckCloseCode());
        notes.doubt(outcome.doubts());
    }

    /** While it posts, the binary client is kept alive, and reads of the expiry of its orders. */
    private record Turns(ExchangeClient binary, OrderPoster poster) implements IdleStrategy {
        RoundResult send(Round round) {
            return LoadDriver.atRate(binary, binary.idle, round);
        }

        RoundResult post(Round round) {
            return LoadDriver.atRate(poster, this, round.lanes(OrderPoster.CONNECTIONS));
        }

        @Override
        public void idle(int work) {
            binary.idle.idle(work + binary.poll());
        }

        @Override
        public void idle() {
            idle(0);
        }

        @Override
        public void reset() {
            binary.idle.reset();
        }
    }
}
