package org.tallystick.node.memory;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/** Notices a JVM that does little but collect garbage. With a heap that is nearly full, it may never give up by itself. */
public final class CollectorWatch {
    /**
     * When a JVM counts as thrashing: its heap is tight and its collector busy, in several windows of time in a row.
     *
     * @param window the shortest time that is judged; a pause of the process, however long, is one window
     * @param busyPercent the share of a window that collections must exceed
     * @param leastCollections a busy window goes on until it has so many collections
     * @param windows how many in a row
     */
    public record Rule(Duration window, int busyPercent, int leastCollections, int windows) {}

    private final Rule rule;
    private final LongSupplier collections;
    private final LongSupplier pausesMs;
    private final BooleanSupplier isHeapTight;
    private long beganNs;
    private long collectionsBefore;
    private long pausesBeforeMs;
    private int strainedWindows;

    CollectorWatch(
            Rule rule, LongSupplier collections, LongSupplier pausesMs, BooleanSupplier isHeapTight, long nowNs) {
        this.rule = rule;
        this.collections = collections;
        this.pausesMs = pausesMs;
        this.isHeapTight = isHeapTight;
        begin(nowNs);
    }

    /** Watches the collectors of this JVM. The first window begins now. */
    public static CollectorWatch ofThisProcess(Rule rule, BooleanSupplier isHeapTight, long nowNs) {
        // Collectors that work beside the program count their cycles apart from their pauses.
        GarbageCollectorMXBean[] pausing = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> !collector.getName().endsWith("Cycles"))
                .toArray(GarbageCollectorMXBean[]::new);
        return new CollectorWatch(
                rule,
                () -> sum(pausing, GarbageCollectorMXBean::getCollectionCount),
                () -> sum(pausing, GarbageCollectorMXBean::getCollectionTime),
                isHeapTight,
                nowNs);
    }

    private static long sum(GarbageCollectorMXBean[] collectors, ToLongFunction<GarbageCollectorMXBean> value) {
        long sum = 0;
        for (GarbageCollectorMXBean collector : collectors) {
            sum += value.applyAsLong(collector);
        }
        return sum;
    }

    /** Whether a window has just ended with which the rule is met. */
    public boolean isThrashing(long nowNs) {
        long passedNs = nowNs - beganNs;
        if (passedNs < rule.window().toNanos()) {
            return false;
        }
        long pausedNs = TimeUnit.MILLISECONDS.toNanos(pausesMs.getAsLong() - pausesBeforeMs);
        boolean isBusy = pausedNs > passedNs / 100 * rule.busyPercent();
        if (isBusy && collections.getAsLong() - collectionsBefore < rule.leastCollections()) {
            // Collections of a large heap take seconds each: the window goes on until there are enough to judge.
            return false;
        }
        begin(nowNs);
        strainedWindows = isBusy && isHeapTight.getAsBoolean() ? strainedWindows + 1 : 0;
        return strainedWindows >= rule.windows();
    }

    private void begin(long nowNs) {
        beganNs = nowNs;
        collectionsBefore = collections.getAsLong();
        pausesBeforeMs = pausesMs.getAsLong();
    }
}
