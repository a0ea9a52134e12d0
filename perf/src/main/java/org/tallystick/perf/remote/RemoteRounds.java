package org.tallystick.perf.remote;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.tallystick.perf.cluster.KneeBenchmark;
import org.tallystick.perf.cluster.RigTerms;
import org.tallystick.perf.cluster.RttBenchmark;
import org.tallystick.perf.cluster.ThroughputBenchmark;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.LoadDriver;
import org.tallystick.perf.rig.Round;
import org.tallystick.perf.rig.RoundResult;

/** Measures the rounds of one run against a running exchange. */
public record RemoteRounds(
        RemoteConnection connection,
        RemotePeer peer,
        RigTerms terms,
        int maxInFlight,
        BenchNotes notes,
        Benchmark.Listener listener) {

    /** Round trips at a steady rate. */
    public void rtt() throws IOException {
        for (int round = 1; round <= terms.rounds(); round++) {
            RoundResult result = atRate(round, terms.ratePerSecond());
            if (result.isGood()) {
                notes.figure(BenchRun.EXCHANGE + RttBenchmark.ANSWERED, "1/s").add(result.achievedPerSecond());
            }
        }
    }

    /** The most messages per second. */
    public void throughput() throws IOException {
        Round fullLoad = terms.round().rate(0);
        if (!terms.warmUp().isZero()) {
            LoadDriver.atFullLoad(peer, connection.idle, fullLoad.lasting(Duration.ZERO, terms.warmUp()), maxInFlight);
        }
        int window = ThroughputBenchmark.findWindow(peer, connection.idle, fullLoad, maxInFlight);
        notes.remark(
                "%,d messages in flight; %s",
                window, window < maxInFlight ? "more made almost no difference" : "more --sessions may raise the rate");
        for (int round = 1; round <= terms.rounds(); round++) {
            measure(round, () -> LoadDriver.atFullLoad(peer, connection.idle, fullLoad, window));
        }
    }

    /** The highest of these rising rates that the exchange keeps up with. */
    public void knee(List<Long> rates) throws IOException {
        for (int round = 1; round <= terms.rounds(); round++) {
            int number = round;
            KneeBenchmark.climb(BenchRun.EXCHANGE, rates, notes, rate -> atRate(number, rate));
        }
        notes.remark(KneeBenchmark.END_OF_A_CLIMB);
    }

    private RoundResult atRate(int round, long rate) throws IOException {
        return measure(
                round,
                () -> LoadDriver.atRate(peer, connection.idle, terms.round().rate(rate)));
    }

    private RoundResult measure(int round, Supplier<RoundResult> loop) throws IOException {
        listener.onProgress("measuring", "rounds", round - 1L, terms.rounds());
        int failovers = connection.failovers();
        RoundResult result = loop.get();
        notes.round(BenchRun.EXCHANGE, round, result);
        notes.sample();
        peer.drain();
        if (connection.failovers() > failovers) {
            notes.remark("round %d includes a failover", round);
        }
        return result;
    }
}
