package org.tallystick.node.memory;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/** Notices a JVM that does little but collect garbage. With a heap that is nearly full, it may never give up by itself. */
final class CollectorWatch {
    private static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(5);
    /** A heap that grows, or a process that is held up, has a few long collections. */
    private static final long LEAST_COLLECTIONS = 8;

    private static final long MOST_PERCENT = 80;

    private final LongSupplier collections;
    private final LongSupplier pausesMs;
    private final BooleanSupplier isHeapTight;
    private long beganNs;
    private long collectionsBefore;
    private long pausesBeforeMs;

    CollectorWatch(LongSupplier collections, LongSupplier pausesMs, BooleanSupplier isHeapTight, long nowNs) {
        this.collections = collections;
        this.pausesMs = pausesMs;
        this.isHeapTight = isHeapTight;
        begin(nowNs);
    }

    static CollectorWatch ofThisProcess(MemoryLimits limits, long nowNs) {
        // Collectors that work beside the program count their cycles apart from their pauses.
        GarbageCollectorMXBean[] pausing = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> !collector.getName().endsWith("Cycles"))
                .toArray(GarbageCollectorMXBean[]::new);
        return new CollectorWatch(
                () -> sum(pausing, GarbageCollectorMXBean::getCollectionCount),
                () -> sum(pausing, GarbageCollectorMXBean::getCollectionTime),
                () -> MemoryWatch.usedHeap() > limits.oldGeneration() / 10 * 9,
                nowNs);
    }

    private static long sum(GarbageCollectorMXBean[] collectors, ToLongFunction<GarbageCollectorMXBean> value) {
        long sum = 0;
        for (GarbageCollectorMXBean collector : collectors) {
            sum += value.applyAsLong(collector);
        }
        return sum;
    }

    /** Whether a window has just ended in which the collector took nearly all the time. */
    boolean isThrashing(long nowNs) {
        long passedNs = nowNs - beganNs;
        if (passedNs < WINDOW_NS) {
            return false;
        }
        long pausedNs = TimeUnit.MILLISECONDS.toNanos(pausesMs.getAsLong() - pausesBeforeMs);
        boolean isBusy = pausedNs > passedNs / 100 * MOST_PERCENT;
        if (isBusy && collections.getAsLong() - collectionsBefore < LEAST_COLLECTIONS) {
            // Collections of a large heap take seconds each: the window goes on until there are enough to judge.
            return false;
        }
        begin(nowNs);
        return isBusy && isHeapTight.getAsBoolean();
    }

    private void begin(long nowNs) {
        beganNs = nowNs;
        collectionsBefore = collections.getAsLong();
        pausesBeforeMs = pausesMs.getAsLong();
    }
}
