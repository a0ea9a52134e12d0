package org.tallystick.node.capacity;

import io.aeron.driver.DutyCycleTracker;
import java.util.concurrent.TimeUnit;
import org.tallystick.node.internal.TrackerSlot;

/** Runs a task between the duty cycles of one of Aeron's agents. A stall of the agent counts as one second. */
public final class EverySecond extends DutyCycleTracker {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final DutyCycleTracker next;
    private final Runnable task;
    private long waitedNs;
    private boolean hasBegun;

    private EverySecond(DutyCycleTracker next, Runnable task) {
        this.next = next;
        this.task = task;
    }

    /** On the agent's thread, or before that starts. */
    public static void install(TrackerSlot tracker, Runnable task) {
        tracker.set(new EverySecond(tracker.get(), task));
    }

    @Override
    public void reportMeasurement(long durationNs) {
        // The first measurement has no beginning.
        long measuredNs = hasBegun ? durationNs : 0;
        hasBegun = true;
        next.reportMeasurement(measuredNs);
        waitedNs += Math.max(0, measuredNs);
        if (waitedNs >= SECOND_NS) {
            waitedNs = 0;
            task.run();
        }
    }
}
