package org.tallystick.perf.fix;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.perf.cluster.MeteredPeer;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.LoadDriver;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.rig.Round;
import org.tallystick.perf.rig.RoundResult;

/** Runs the rounds. All clients wait in the same way, and the binary ones are kept alive in the turns of the others. */
final class Turns implements IdleStrategy {
    static final int WINDOW = 1_024;

    /** With so many sessions in mind, each gets the ring of a default genesis. */
    static final int USUAL_SESSIONS = 512;

    private static final Duration GRACE = Duration.ofSeconds(30);
    private static final long NAP_NS = TimeUnit.MICROSECONDS.toNanos(20);
    private static final long KEEP_ALIVE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** A client and the processes that answer it. */
    record Participant(String name, Peer client, int lanes, List<Long> processes) {}

    private final List<Peer> binary;
    final BenchNotes notes;
    final Benchmark.Listener listener;
    private long polledNs = System.nanoTime();
    private boolean naps = true;

    Turns(List<Peer> binary, BenchNotes notes, Benchmark.Listener listener) {
        this.binary = binary;
        this.notes = notes;
        this.listener = listener;
    }

    static Round round(long ratePerSecond, Duration steady) {
        return new Round(ratePerSecond, steady.dividedBy(10), steady, GRACE, 1);
    }

    /** The kernel stretches a nap to about 80 µs, which would hide any round trip that is shorter. */
    void stopNapping() {
        naps = false;
    }

    void warm(Participant participant, Round round, int window) throws IOException {
        listener.onProgress("warming up " + participant.name, "", 0, 0);
        RoundResult result = LoadDriver.atFullLoad(participant.client, this, round.lanes(participant.lanes), window);
        if (!result.isGood()) {
            throw new IOException("the warm-up of " + participant.name + " ended with " + result.verdict());
        }
    }

    /** Who begins changes from round to round. */
    void take(String stage, List<Participant> participants, int number, Round round, int rounds) throws IOException {
        listener.onProgress(stage, "rounds", number - 1L, rounds);
        for (int i = 0; i < participants.size(); i++) {
            Participant each = participants.get(number % 2 == 1 ? i : participants.size() - 1 - i);
            @SuppressWarnings("PMD.CloseResource") // The client outlives the round.
            MeteredPeer client = new MeteredPeer(each.client, each.processes);
            RoundResult result = run(client, round.lanes(each.lanes));
            notes.round(each.name, number, result, client.processorNsEach(result.answered()));
            notes.sample();
        }
    }

    private RoundResult run(Peer client, Round round) {
        return round.ratePerSecond() == 0
                ? LoadDriver.atFullLoad(client, this, round, WINDOW)
                : LoadDriver.atRate(client, this, round);
    }

    @Override
    public void idle(int work) {
        long nowNs = System.nanoTime();
        if (nowNs - polledNs >= KEEP_ALIVE_NS) {
            polledNs = nowNs;
            binary.forEach(Peer::poll);
        } else if (work == 0 && naps) {
            LockSupport.parkNanos(NAP_NS);
        } else if (work == 0) {
            Thread.yield();
        }
    }

    @Override
    public void idle() {
        idle(0);
    }

    @Override
    public void reset() {
        // Every pause has the same length.
    }
}
