package org.tallystick.archive.replay.live;

import org.agrona.concurrent.NanoClock;
import org.tallystick.codecs.internal.ClockResetRules;

/** Times at which commands are due: those of the original, scaled, from the first command on. */
final class PlayClock {
    long greatestDelayNs;
    private final Speed speed;
    private final NanoClock clock;
    private boolean hasBegun;
    private long beginNs;
    private long firstNs;
    private long lastNs;
    private long entryNs;

    PlayClock(Speed speed, NanoClock clock) {
        this.speed = speed;
        this.clock = clock;
    }

    /** The clock's time for a command of an original time; the first command is due now. */
    long dueNs(long originalNs) {
        if (!hasBegun) {
            hasBegun = true;
            beginNs = clock.nanoTime();
            firstNs = originalNs;
        }
        lastNs = Math.max(lastNs, originalNs);
        return speed.isMax() ? beginNs : beginNs + (long) ((originalNs - firstNs) / speed.factor());
    }

    /** Takes the time of each entry of the log. A jump between two leaders' clocks is not played. */
    void onEntry(long timeNs, boolean isNewTerm) {
        long jumpNs = timeNs - entryNs;
        if (hasBegun && isNewTerm && Math.abs(jumpNs) > ClockResetRules.MAX_DISAGREEMENT_NS) {
            firstNs += jumpNs;
            lastNs += jumpNs;
        }
        entryNs = timeNs;
    }

    boolean isDue(long dueNs) {
        return clock.nanoTime() - dueNs >= 0;
    }

    void sent(long dueNs) {
        if (!speed.isMax()) {
            greatestDelayNs = Math.max(greatestDelayNs, clock.nanoTime() - dueNs);
        }
    }

    /** From the first to the last command of the original. */
    long originalNs() {
        return hasBegun ? lastNs - firstNs : 0;
    }

    /** Since the first command was due. */
    long playedNs() {
        return hasBegun ? clock.nanoTime() - beginNs : 0;
    }
}
