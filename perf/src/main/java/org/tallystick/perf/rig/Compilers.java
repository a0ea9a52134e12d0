package org.tallystick.perf.rig;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.agrona.concurrent.NanoClock;

/** Watches the JIT compilers of some JVMs from outside, by the CPU time of their threads in Linux's {@code /proc}. */
public final class Compilers {
    /** All of them together take less than this share of one core when they rest. */
    private static final double RESTING_SHARE = 0.05;

    private static final double STILL_SHARE = 0.01;
    private static final long TICK_NS = 10_000_000;

    /** Among the fields after a thread's name; the system time follows. */
    private static final int USER_TIME_FIELD = 11;

    private final LongSupplier cpuNs;
    private final NanoClock clock;

    /** A CPU time of 0 means that it is not known. */
    Compilers(LongSupplier cpuNs, NanoClock clock) {
        this.cpuNs = cpuNs;
        this.clock = clock;
    }

    /** Those of this process and of the given ones. */
    public static Compilers of(List<Long> others) {
        List<Long> processes = new ArrayList<>(others);
        processes.add(ProcessHandle.current().pid());
        return new Compilers(
                () -> processes.stream().mapToLong(Compilers::cpuNsOf).sum(), System::nanoTime);
    }

    /** Repeats a load until they rest during it, and returns whether they did within the limit. */
    public boolean warmUp(Runnable load, Duration limit) {
        return warmUp(load, limit, RESTING_SHARE);
    }

    /** The same for a measurement of the tail, which a compiler that holds a core for 1 % of the time would decide. */
    public boolean warmUpFully(Runnable load, Duration limit) {
        return warmUp(load, limit, STILL_SHARE);
    }

    private boolean warmUp(Runnable load, Duration limit, double share) {
        long firstNs = clock.nanoTime();
        do {
            long beganNs = clock.nanoTime();
            long beforeNs = cpuNs.getAsLong();
            load.run();
            // The sum falls when a JVM ends one of its compiler threads.
            long usedNs = Math.abs(cpuNs.getAsLong() - beforeNs);
            if (beforeNs > 0 && usedNs < share * (clock.nanoTime() - beganNs)) {
                return true;
            }
        } while (clock.nanoTime() - firstNs < limit.toNanos());
        return false;
    }

    private static long cpuNsOf(long process) {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + process + "/task"))) {
            long sumNs = 0;
            for (Path thread : threads) {
                sumNs += compilerNs(Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1));
            }
            return sumNs;
        } catch (IOException | DirectoryIteratorException e) {
            // Another system, or a thread has just ended. Either way the warm-up continues.
            return 0;
        }
    }

    /** The CPU time in a thread's {@code stat}; 0 unless it is a compiler. Linux cuts names to 15 characters. */
    static long compilerNs(String stat) {
        if (!stat.contains(" CompilerThre)")) {
            return 0;
        }
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return TICK_NS * (Long.parseLong(fields[USER_TIME_FIELD]) + Long.parseLong(fields[USER_TIME_FIELD + 1]));
    }
}
