package org.tallystick.terminal.console;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Ends a long-running reader whose heap is too small, and says so. Java throws no error while each collection frees a
 * little, and an error on another thread would end only that thread.
 */
public final class HeapWatch {
    /** The gateway's is the code with which Java itself ends when the launcher asks it to. */
    private static final Map<String, Integer> EXIT_CODES = Map.of(
            "tally gateway", 3,
            "tally book", ExitCodes.FAILED,
            "tally watch", ExitCodes.FAILED,
            "tally log export", ExitCodes.FAILED,
            "tally log tail", ExitCodes.FAILED);

    private static final long WINDOW_MS = 3_000;
    private static final int WINDOWS = 3;
    private static final double FULL = 0.85;
    private static final double BUSY = 0.5;
    private static final int RESERVE_BYTES = 1 << 20;

    private long lastMs;
    private long lastCollectingMs;
    private int strainedWindows;

    HeapWatch(long nowMs, long collectingMs) {
        lastMs = nowMs;
        lastCollectingMs = collectingMs;
    }

    /**
     * Whether collections have taken most of the time and left the heap full, in several windows in a row. A pause of the
     * process, however long, is one window.
     *
     * @param fullness share of the old generation that the last collection left in use
     */
    boolean isExhausted(long nowMs, long collectingMs, double fullness) {
        boolean isStrained = fullness >= FULL && collectingMs - lastCollectingMs >= BUSY * (nowMs - lastMs);
        strainedWindows = isStrained ? strainedWindows + 1 : 0;
        lastMs = nowMs;
        lastCollectingMs = collectingMs;
        return strainedWindows >= WINDOWS;
    }

    /** Watches this process from now on, if the command is one that keeps what it reads. */
    public static void startFor(String command) {
        if (!EXIT_CODES.containsKey(command)) {
            return;
        }
        Exit exit = new Exit(EXIT_CODES.get(command));
        Thread.setDefaultUncaughtExceptionHandler(exit);
        Thread watching = new Thread(() -> watch(exit), "tally-heap");
        watching.setDaemon(true);
        watching.start();
    }

    private static void watch(Exit exit) {
        // Short commands are over before they pay for the management classes.
        sleep(WINDOW_MS / 3);
        List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
        // Of the heap's pools, only those that keep old objects have a threshold.
        List<MemoryPoolMXBean> pools = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
                .toList();
        HeapWatch watch = new HeapWatch(nowMs(), collectingMs(collectors));
        do {
            sleep(WINDOW_MS);
        } while (!watch.isExhausted(nowMs(), collectingMs(collectors), fullness(pools)));
        exit.run();
    }

    private static long collectingMs(List<GarbageCollectorMXBean> collectors) {
        long sum = 0;
        for (GarbageCollectorMXBean collector : collectors) {
            sum += Math.max(0, collector.getCollectionTime());
        }
        return sum;
    }

    private static double fullness(List<MemoryPoolMXBean> pools) {
        double most = 0;
        for (MemoryPoolMXBean pool : pools) {
            MemoryUsage left = pool.getCollectionUsage();
            most = left == null || left.getMax() <= 0 ? most : Math.max(most, (double) left.getUsed() / left.getMax());
        }
        return most;
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private static void sleep(long ms) {
        for (long untilMs = nowMs() + ms; nowMs() < untilMs; ) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(untilMs - nowMs()));
        }
    }

    /** Has all that it needs from the start, since there is no memory when it runs. */
    private static final class Exit implements Thread.UncaughtExceptionHandler {
        private final int code;
        private final byte[] message;
        private final FileOutputStream err = new FileOutputStream(FileDescriptor.err);
        private final Thread hooks;
        private byte[] reserve = new byte[RESERVE_BYTES];

        Exit(int code) {
            this.code = code;
            long heapMb = Runtime.getRuntime().maxMemory() >> 20;
            message = ("tally: out of memory with a heap of " + heapMb + " MB. Give it more, such as -J-Xmx"
                            + Long.highestOneBit(4 * heapMb) + "m" + System.lineSeparator())
                    .getBytes(StandardCharsets.US_ASCII);
            hooks = new Thread(() -> System.exit(code), "tally-exit");
        }

        @Override
        public void uncaughtException(Thread thread, Throwable failure) {
            if (failure instanceof OutOfMemoryError || failure.getCause() instanceof OutOfMemoryError) {
                run();
            }
            System.err.print("Exception in thread \"" + thread.getName() + "\" ");
            failure.printStackTrace();
        }

        /** Gives the shutdown hooks a moment, which restore the terminal and remove shared memory. Does not return. */
        synchronized void run() {
            try {
                reserve = null;
                err.write(message);
                hooks.start();
                sleep(WINDOW_MS);
            } catch (IOException e) {
                // Nobody reads the message. The exit code tells it.
            } finally {
                Runtime.getRuntime().halt(code);
            }
        }
    }
}
