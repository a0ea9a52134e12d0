package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.HdrHistogram.Histogram;
import org.tallystick.perf.mix.ExpiringOrders;
import org.tallystick.perf.mix.Mix;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.LoadDriver;
import org.tallystick.perf.rig.Pause;
import org.tallystick.perf.rig.Round;
import org.tallystick.perf.web.Audience;
import org.tallystick.perf.web.GatewayProcess;
import org.tallystick.perf.web.OrderPoster;

/** The same orders by POST and by the binary client, in turns, while a gateway serves many readers and one stuck one. */
public record GatewayBenchmark(LoadTerms terms, int readers) implements Benchmark {
    private static final String POST = BenchRun.EXCHANGE + " by POST";
    private static final String BINARY = BenchRun.EXCHANGE + " by the binary client";

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        Mix mix = new ExpiringOrders();
        try (Testbed bed = new Testbed(terms.cluster(), folder, mix, 1, notes)) {
            notes.remark(mix.describe());
            notes.remark(
                    "%,d readers of book and trades check every sequence, 1 in %d also checksums and trade ids; one more is stuck",
                    readers, Audience.CHECKS_ONE_IN);
            notes.remark(
                    "POST with a token and a client id on %d connections; one gateway with %s",
                    OrderPoster.CONNECTIONS, String.join(" ", GatewayProcess.FLAGS));
            listener.onProgress("starting the gateway", "", 0, 0);
            String token = bed.token("view", "trade");
            GatewayProcess gateway = bed.own(new GatewayProcess(terms.mainClass(), bed.cluster.folder(), bed.data));
            Audience audience = bed.own(new Audience(gateway.socketAddress(), token, readers));
            OrderPoster poster = bed.own(new OrderPoster(gateway.socketAddress(), token));
            measure(bed.direct, poster, gateway, audience, notes, listener);
            note(audience.finish(gateway.seq()), notes);
            if (poster.refusal() != null) {
                notes.remark("the first POST that was rejected: %s", poster.refusal());
            }
        }
    }

    private void measure(
            ExchangeClient binary,
            OrderPoster poster,
            GatewayProcess gateway,
            Audience audience,
            BenchNotes notes,
            Listener listener)
            throws IOException {
        listener.onProgress("warming up", "", 0, 0);
        // While orders are posted, the binary client is kept alive, and reads of the expiry of its orders.
        Pause posting = work -> binary.idle.idle(work + binary.poll());
        Round round = terms.round();
        Round posts = round.lanes(OrderPoster.CONNECTIONS);
        LoadDriver.atRate(poster, posting, posts.lasting(Duration.ZERO, terms.warmUp()));
        LoadDriver.atRate(
                binary, binary.idle, round.lasting(Duration.ZERO, terms.warmUp().dividedBy(4)));
        for (int i = 1; i <= terms.cluster().rounds(); i++) {
            listener.onProgress("trading", "rounds", i - 1L, terms.cluster().rounds());
            audience.takeTradeAges();
            notes.round(BINARY, i, LoadDriver.atRate(binary, binary.idle, round));
            long beginNs = System.nanoTime();
            long processorNs = gateway.processorNs();
            notes.round(POST, i, LoadDriver.atRate(poster, posting, posts));
            notes.figure("gateway: cores used during POSTs", "share")
                    .add((gateway.processorNs() - processorNs) / (double) (System.nanoTime() - beginNs));
            notes.figure("gateway: own memory after a round", "MiB").add(gateway.ownBytes() >> 20);
            notes.details().withArrayProperty("gateway_bytes").add(gateway.ownBytes());
            Histogram ages = audience.takeTradeAges();
            notes.figure("from a trade to a reader, p50", "ms").add(ages.getValueAtPercentile(50) / 1e6);
            notes.figure("from a trade to a reader, p99", "ms").add(ages.getValueAtPercentile(99) / 1e6);
            notes.sample();
        }
        notes.percentileRatio(POST, BINARY, "50", "99");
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
}
