package org.tallystick.flow.paper;

import java.util.concurrent.TimeUnit;

/** Tells when the rows of a flow are due at a speed. It cuts long pauses short, and does not make up for a long delay. */
final class FlowPace {
    static final long LONGEST_WAIT_NS = TimeUnit.SECONDS.toNanos(5);

    private double speed;
    private boolean isRunning;
    private long rowNs;
    private long dueNs;

    void speed(double factor) {
        if (!(factor >= 0)) {
            throw new IllegalArgumentException("speed " + factor + ": expected 0 for a pause, or more");
        }
        speed = factor;
        restart();
    }

    double speed() {
        return speed;
    }

    /** Makes the next row due at once. */
    void restart() {
        isRunning = false;
    }

    boolean isDue(long nextRowNs, long nowNs) {
        if (speed == 0) {
            return false;
        }
        if (!isRunning || nowNs - dueNs > 2 * LONGEST_WAIT_NS) {
            isRunning = true;
            dueNs = nowNs;
        } else if (nextRowNs > rowNs) {
            dueNs += Math.min(LONGEST_WAIT_NS, Math.round((nextRowNs - rowNs) / speed));
        }
        rowNs = nextRowNs;
        return nowNs - dueNs >= 0;
    }
}
