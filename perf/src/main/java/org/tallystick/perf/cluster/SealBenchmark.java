package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.tallystick.archive.replay.ReplayPlan;
import org.tallystick.archive.replay.ReplayResult;
import org.tallystick.archive.seal.SealSource;
import org.tallystick.archive.seal.SealTerms;
import org.tallystick.archive.seal.SealWriter;
import org.tallystick.archive.seal.Sealer;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.perf.mix.MixSizes;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;

/** Speed of sealing a stopped node's record, beside that of replaying it. Each round does both; the first does not count. */
public record SealBenchmark(MixChoice mix, long commands, int rounds) implements Benchmark {
    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        notes.messageBytes(MixSizes.of(mix).messageBytes())
                .remark(
                        "a record of %,d commands of the mix '%s', written by a node in the same process",
                        commands, mix)
                .remark("one thread seals, with its signatures and forced writes; the replay compares the events");
        Path node = folder.resolve("node");
        new ReplayBenchmark(mix, commands, rounds).write(node, listener);
        for (int round = 0; round <= rounds; round++) {
            listener.onProgress("replaying and sealing", "rounds", round, rounds + 1L);
            long beganNs = System.nanoTime();
            ReplayResult replay = ReplayBenchmark.replay(node, ReplayPlan.all());
            long replayedNs = System.nanoTime();
            long events = seal(node, folder.resolve("seal-" + round));
            long sealedNs = System.nanoTime();
            if (!replay.isGood() || events != lastSeq(node)) {
                notes.doubt(replay.isGood() ? List.of("not all events were sealed") : replay.doubts());
                return;
            }
            notes.sample();
            if (round > 0) {
                double replaySeconds = (replayedNs - beganNs) / 1e9;
                double sealSeconds = (sealedNs - replayedNs) / 1e9;
                notes.figure("events replayed a second", "1/s").add(events / replaySeconds);
                notes.figure("events sealed a second", "1/s").add(events / sealSeconds);
                notes.gain("sealing to replay", "ratio").add(replaySeconds / sealSeconds);
            }
        }
    }

    private static long seal(Path node, Path seal) throws IOException {
        try (SealWriter writer = SealWriter.open(SealTerms.in(seal))) {
            new Sealer(writer, Duration.ofSeconds(10), JobProgress.NONE)
                    .run(List.of(SealSource.of(node.toString(), () -> NodeFolder.open(node))), List.of(), false);
            return writer.state().size();
        }
    }

    private static long lastSeq(Path node) {
        try (EventReader reader = new EventReader(NodeFolder.open(node))) {
            reader.seekEnd();
            return reader.nextSeq() - 1;
        }
    }
}
