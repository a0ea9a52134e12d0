package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.tallystick.archive.replay.ReplayPlan;
import org.tallystick.archive.replay.ReplayResult;
import org.tallystick.archive.replay.ReplayRun;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.node.Durability;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.perf.mix.MixSizes;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.Benchmark;
import org.tallystick.perf.rig.SteadyLoad;

/** Speed of offline replays of a stopped node's log, which must all end with the same state; the first does not count. */
public record ReplayBenchmark(MixChoice mix, long commands, int rounds) implements Benchmark {
    /** From the beginning, without a look at the recorded events, and without files. */
    private static final ReplayPlan PLAN = new ReplayPlan(
            ReplayPlan.Start.OLDEST, 0, ReplayPlan.TO_THE_END, ReplayPlan.TO_THE_END, false, false, null, false);

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        notes.messageBytes(MixSizes.of(mix).messageBytes())
                .remark("a log of %,d commands of the mix '%s', written by a node in the same process", commands, mix);
        Path node = folder.resolve("node");
        write(node, listener);
        ReplayResult.Hashes hashes = null;
        for (int round = 0; round <= rounds; round++) {
            listener.onProgress("replaying", "rounds", round, rounds + 1L);
            ReplayResult result = replay(node, PLAN);
            List<String> doubts = doubts(result, hashes);
            if (!doubts.isEmpty()) {
                notes.doubt(doubts);
                return;
            }
            hashes = result.hashes();
            notes.sample();
            if (round > 0) {
                double seconds = result.work().wallNs() / 1e9;
                notes.figure("commands replayed a second", "1/s")
                        .add(result.work().commands() / seconds);
                notes.figure(String.format(Locale.ROOT, "replay of %,d commands", commands), "s")
                        .add(seconds);
            }
        }
    }

    void write(Path node, Listener listener) throws IOException {
        EmbeddedDeployment deployment = new EmbeddedDeployment(node, Durability.MEMORY, null, true);
        try (Entrant entrant = Entrant.exchange(BenchRun.EXCHANGE, deployment, mix, 1, true)) {
            SteadyLoad.send(entrant.enter(1), entrant.idle(), commands, listener);
            entrant.leave();
        }
    }

    static ReplayResult replay(Path node, ReplayPlan plan) throws IOException {
        try (NodeFolder files = NodeFolder.open(node)) {
            return new ReplayRun(files, plan, JobProgress.NONE).run();
        }
    }

    private List<String> doubts(ReplayResult result, ReplayResult.Hashes before) {
        if (!result.isGood()) {
            return result.doubts();
        } else if (result.work().commands() < commands) {
            return List.of(String.format(
                    Locale.ROOT,
                    "the log gave %,d of %,d commands",
                    result.work().commands(),
                    commands));
        }
        return before == null || before.equals(result.hashes())
                ? List.of()
                : List.of("two replays ended with different states");
    }
}
