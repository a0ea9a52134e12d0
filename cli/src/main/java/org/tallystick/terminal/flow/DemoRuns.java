package org.tallystick.terminal.flow;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.flow.run.EmbeddedAccess;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.flow.run.RunSummary;
import org.tallystick.flow.run.SessionRunner;
import org.tallystick.node.Durability;
import org.tallystick.terminal.console.Progress;

/** Runs the demo's day on new embedded exchanges: first to warm up the JVM, then to measure. */
final class DemoRuns {
    static final long DEFAULT_COUNT = 40_000;
    static final long FULL_SPEED = 0;

    /** For a day of the default size or larger. A smaller day gets its share. */
    private static final long WARM_UP_NS = TimeUnit.SECONDS.toNanos(10);

    /**
     * Paced runs show the compiler single commands and idle rounds. The slower one lasts over a second, so it also has a
     * keep-alive.
     */
    private static final long[] WARM_UP_RATES = {35_000, FULL_SPEED, 80_000, FULL_SPEED};

    /** The thread that draws the progress also drives the exchange, so each drawing delays a few commands. */
    private static final long DRAW_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final Progress progress;
    private long drawNs;

    DemoRuns(Progress progress) {
        this.progress = progress;
    }

    /**
     * Repeats a day, at full speed and paced in turn, and returns the number of commands sent. Each run starts its own
     * exchange, because the JVM discards compiled code that has never seen a start.
     *
     * @param strongest the strongest durability that will be measured
     */
    long warmUp(Path out, long count, long seed, Durability strongest) throws IOException {
        long commands = Math.min(count, DEFAULT_COUNT);
        long durationNs = WARM_UP_NS * commands / DEFAULT_COUNT;
        long beganNs = System.nanoTime();
        FlowRun.Listener display = (stage, done, total) -> {
            long leftNs = Math.max(0, beganNs + durationNs - System.nanoTime());
            progress.onProgress("warming up, " + (TimeUnit.NANOSECONDS.toSeconds(leftNs) + 1) + " s left", "", 0, 0);
        };
        Path folder = Files.createTempDirectory(out, "warm-up-");
        try {
            Path flow = folder.resolve("day.csv.gz");
            Path instruments = new FlowGenerator(FlowProfile.AUCTION_DAY, commands, seed).write(flow);
            FlowRun day = new FlowRun(flow, instruments, folder, 0);
            long sent = run(day, strongest, FULL_SPEED, display).rows();
            for (int round = 0; System.nanoTime() - beganNs < durationNs; round++) {
                long rate = WARM_UP_RATES[round % WARM_UP_RATES.length];
                sent += run(day, Durability.MEMORY, rate, display).rows();
            }
            return sent;
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
    }

    // The garbage of earlier exchanges would otherwise pause this one.
    @SuppressWarnings("PMD.DoNotCallGarbageCollectionExplicitly")
    RunSummary measure(FlowRun day, Durability level, long rate, String job) throws IOException {
        System.gc();
        return run(day, level, rate, (stage, done, total) -> progress.showFlow(job + ", " + stage, done, total));
    }

    private RunSummary run(FlowRun day, Durability level, long rate, FlowRun.Listener display) throws IOException {
        EmbeddedConfig config = EmbeddedConfig.defaults().durability(level).threading(EmbeddedConfig.Threading.CALLER);
        display.onProgress(SessionRunner.SENDING, 0, 0);
        drawNs = System.nanoTime() + DRAW_INTERVAL_NS;
        FlowRun.Listener throttled = (stage, done, total) -> {
            long nowNs = System.nanoTime();
            if (nowNs - drawNs >= 0) {
                drawNs = nowNs + DRAW_INTERVAL_NS;
                display.onProgress(stage, done, total);
            }
        };
        return new SessionRunner(day, () -> new EmbeddedAccess(config), rate, throttled).run();
    }
}
