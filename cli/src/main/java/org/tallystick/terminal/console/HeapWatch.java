package org.tallystick.terminal.console;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.tallystick.base.Daemons;
import org.tallystick.node.memory.CollectorWatch;

/**
 * Ends a long-running reader whose heap is too small, and says so. Java throws no error while each collection frees a
 * little, and an error on another thread would end only that thread.
 */
public final class HeapWatch {
    /** The gateway's is the code with which Java itself ends when the launcher asks it to. */
    private static final Map<String, Integer> EXIT_CODES = Map.of(
            "tally gateway",
            3,
            "tally feed",
            3,
            "tally fix",
            3,
            "tally binary",
            3,
            "tally book",
            ExitCodes.FAILED,
            "tally watch",
            ExitCodes.FAILED,
            "tally log export",
            ExitCodes.FAILED,
            "tally log tail",
            ExitCodes.FAILED);

    private static final Duration WINDOW = Duration.ofSeconds(3);
    private static final CollectorWatch.Rule RULE = new CollectorWatch.Rule(WINDOW, 50, 0, 3);
    /** Share of the old generation that the last collection must have left in use. */
    private static final double FULL = 0.85;

    private static final int RESERVE_BYTES = 1 << 20;

    private HeapWatch() {}

    /** Watches this process from now on, if the command is one that keeps what it reads. */
    public static void startFor(String command) {
        if (!EXIT_CODES.containsKey(command)) {
            return;
        }
        Exit exit = new Exit(EXIT_CODES.get(command));
        Thread.setDefaultUncaughtExceptionHandler(exit);
        Daemons.named("tally-heap").newThread(() -> watch(exit)).start();
    }

    private static void watch(Exit exit) {
        // Short commands are over before they pay for the management classes.
        sleep(Duration.ofSeconds(1));
        // Of the heap's pools, only those that keep old objects have a threshold.
        List<MemoryPoolMXBean> pools = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
                .toList();
        CollectorWatch watch = CollectorWatch.ofThisProcess(RULE, () -> fullness(pools) >= FULL, System.nanoTime());
        do {
            sleep(WINDOW);
        } while (!watch.isThrashing(System.nanoTime()));
        exit.run();
    }

    private static double fullness(List<MemoryPoolMXBean> pools) {
        double most = 0;
        for (MemoryPoolMXBean pool : pools) {
            MemoryUsage left = pool.getCollectionUsage();
            most = left == null || left.getMax() <= 0 ? most : Math.max(most, (double) left.getUsed() / left.getMax());
        }
        return most;
    }

    private static void sleep(Duration time) {
        for (long untilNs = System.nanoTime() + time.toNanos(); untilNs - System.nanoTime() > 0; ) {
            LockSupport.parkNanos(untilNs - System.nanoTime());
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
                sleep(WINDOW);
            } catch (IOException e) {
                // Nobody reads the message. The exit code tells it.
            } finally {
                Runtime.getRuntime().halt(code);
            }
        }
    }
}
