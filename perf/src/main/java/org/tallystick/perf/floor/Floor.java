package org.tallystick.perf.floor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;
import org.tallystick.base.Sleeper;
import org.tallystick.perf.rig.Compilers;
import org.tallystick.perf.rig.LoadDriver;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.rig.Round;
import org.tallystick.perf.rig.RoundResult;

/** The floor's processes with their client. They block between rounds, so they need not be suspended. */
public final class Floor implements AutoCloseable {
    private static final long WARM_UP_RATE = 20_000;
    private static final int MAX_WARM_UP_TRIALS = 5;

    private final List<FloorProcess> nodes = new ArrayList<>();
    private final BatchIntervals intervals = new BatchIntervals();
    private final FloorLink link;
    private final FloorClient client;

    /** Starts the processes, which write to unnamed files on the folder's disk. */
    public Floor(Path folder, int nodeCount, boolean isSynced) throws IOException {
        Files.createDirectories(folder);
        link = new FloorLink();
        try {
            for (int id = 0; id < nodeCount; id++) {
                nodes.add(new FloorProcess(folder.resolve("floor-" + id), isSynced, id == 0 ? nodeCount - 1 : 0));
            }
            connect();
        } catch (IOException e) {
            close();
            throw e;
        }
        client = new FloorClient(link);
        startThread(client::collect);
    }

    private void connect() throws IOException {
        FloorProcess leader = nodes.get(0);
        for (FloorProcess follower : nodes.subList(1, nodes.size())) {
            int followerPort = follower.nextPort();
            follower.connect(leader.nextPort());
            leader.connect(followerPort);
            follower.awaitReady();
        }
        link.connect(leader.nextPort());
        leader.connect(link.port());
        leader.awaitReady();
    }

    private static void startThread(Runnable work) {
        Thread thread = new Thread(work, "floor-client");
        thread.setDaemon(true);
        thread.start();
    }

    /** The process ids, the leader's first. */
    public List<Long> processes() {
        return nodes.stream().map(FloorProcess::pid).toList();
    }

    public Peer client() {
        return client;
    }

    /** Warms up, and tries batch intervals in rounds like this one. Returns the p99 of each, as text in microseconds. */
    public String tune(Round trial) {
        Round fast = trial.rate(Math.max(WARM_UP_RATE, trial.ratePerSecond()));
        Duration limit = trial.steady().multipliedBy(MAX_WARM_UP_TRIALS);
        Compilers.of(processes()).warmUp(() -> run(client, fast, 0), limit);
        intervals.search(intervalNs -> p99Ns(run(client, trial, intervalNs)));
        return intervals.describe();
    }

    /** The batch interval of the next round. */
    public long batchIntervalNs() {
        return intervals.bestNs();
    }

    /**
     * Runs a round after {@link #tune}. It counts as a further trial, so an interval that is only good briefly is replaced.
     *
     * @param peer the {@link #client}, or a wrapper of it
     */
    public RoundResult measure(Peer peer, Round round) {
        long intervalNs = batchIntervalNs();
        RoundResult result = run(peer, round, intervalNs);
        intervals.add(intervalNs, p99Ns(result));
        return result;
    }

    /** Runs a round after {@link #tune} that counts for nothing. */
    public void warmUp(Round round) {
        run(client, round, batchIntervalNs());
    }

    /** On a thread of its own, because the clients of other systems would inherit the caller's precise timers. */
    RoundResult run(Peer peer, Round round, long intervalNs) {
        client.pace(round.ratePerSecond(), intervalNs);
        return CompletableFuture.supplyAsync(
                        () -> {
                            Sleeper.sharpenTimers();
                            return LoadDriver.atRate(peer, client, round);
                        },
                        Floor::startThread)
                .join();
    }

    private static long p99Ns(RoundResult result) {
        return result.isGood() ? result.times().getValueAtPercentile(99) : BatchIntervals.FAILED;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(link);
        CloseHelper.closeAll(nodes);
    }
}
