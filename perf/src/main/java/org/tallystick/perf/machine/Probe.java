package org.tallystick.perf.machine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.tallystick.base.Sleeper;

/** What one thread does and times during a phase of the {@link MachineBenchmark}. */
@FunctionalInterface
interface Probe {
    /** Records nanoseconds until {@link System#nanoTime} reaches the end, and at least once. */
    void run(long endNs, Histogram times) throws IOException;

    /** How late a sleeping thread meets a deadline every 500 µs. */
    static Probe sleeper() {
        return (endNs, times) -> {
            Sleeper.sharpenTimers();
            recordLateness(false, 500_000, endNs, times);
        };
    }

    /** How late a spinning thread meets a deadline every 10 µs. */
    static Probe spinner() {
        return (endNs, times) -> recordLateness(true, 10_000, endNs, times);
    }

    /** Appends to a sparse file and syncs its data, as an archive does, at most once in an interval. */
    static Probe writer(Path dir, long intervalNs) {
        long segmentLength = 64 << 20;
        return (endNs, times) -> {
            byte[] bytes = new byte[256];
            new SplittableRandom(1).nextBytes(bytes);
            ByteBuffer block = ByteBuffer.allocateDirect(bytes.length).put(bytes);
            Sleeper.sharpenTimers();
            // Unix unlinks such a file as it opens it, so even a killed process leaves nothing.
            try (FileChannel file = FileChannel.open(
                    dir.resolve("tally-bench-" + UUID.randomUUID()),
                    StandardOpenOption.CREATE_NEW,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE)) {
                long position = segmentLength;
                long beganNs;
                do {
                    if (position >= segmentLength) {
                        file.truncate(0).write(block.clear(), segmentLength);
                        file.force(true);
                        position = 0;
                    }
                    beganNs = System.nanoTime();
                    position += file.write(block.clear(), position);
                    file.force(false);
                    times.recordValue(System.nanoTime() - beganNs);
                } while (await(false, beganNs + intervalNs) - endNs < 0);
            }
        };
    }

    /** A pause counts for every deadline in it, as it would for every order. */
    private static void recordLateness(boolean spins, long intervalNs, long endNs, Histogram times) {
        long dueNs = System.nanoTime();
        do {
            dueNs += intervalNs;
            times.recordValue(await(spins, dueNs) - dueNs);
        } while (dueNs - endNs < 0);
    }

    private static long await(boolean spins, long dueNs) {
        long nowNs = System.nanoTime();
        while (nowNs - dueNs < 0) {
            if (spins) {
                Thread.onSpinWait();
            } else {
                LockSupport.parkNanos(dueNs - nowNs);
            }
            nowNs = System.nanoTime();
        }
        return nowNs;
    }
}
