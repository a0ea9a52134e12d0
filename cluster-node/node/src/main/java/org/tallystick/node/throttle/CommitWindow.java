package org.tallystick.node.throttle;

import java.util.concurrent.TimeUnit;

/**
 * Limits the cost that is in the log but not yet applied, because every new message waits behind it.
 *
 * <p>No fixed limit suits both memory and a slow disk or network. So it times one <em>trip</em> after another, from an
 * append until the service has applied it, and compares them with the <em>base</em>: a trip through a nearly empty log. The
 * limit grows while trips are short enough, and shrinks otherwise, as in delay-based congestion control.
 */
final class CommitWindow {
    static final int LEAST = 32;
    static final int FIRST_WIDE = 2_048;
    static final int MOST = 65_536;

    private static final int LEAST_WIDE = 256;
    private static final long LEAST_NARROW_DELAY_NS = TimeUnit.MICROSECONDS.toNanos(250);
    private static final long LEAST_WIDE_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int WIDE_DELAY_IN_BASES = 8;

    /** However erratic trips are, the narrow limit admits a cost of 1 for each such time in the base: 50,000 a second. */
    private static final long LEAST_PACE_NS = TimeUnit.MICROSECONDS.toNanos(20);

    /**
     * After this many loaded trips, the limit drops to its minimum for two: one drains the log, and the next measures
     * the base.
     */
    private static final int TRIPS_BETWEEN_BASES = 64;

    private static final int ENTRIES = 1_024;

    // For each entry in flight: its end in the log, and the total cost up to it.
    private final long[] positions = new long[ENTRIES];
    private final long[] totals = new long[ENTRIES];
    private int head;
    private int tail;

    // Total costs since the start. What is admitted may still wait in a bundle.
    private long admitted;
    private long appended;
    private long applied;

    /** The limit beside a light trader. */
    private int narrow = 2 * LEAST;

    private int leastNarrow = LEAST;
    private int wide = FIRST_WIDE;
    private boolean isNarrow;
    private long baseNs;

    /** The mean deviation of unloaded trips from the base. A delay of that size is not the load's doing. */
    private long jitterNs;

    private int loadedTrips;

    private long roundNs;
    private long appendedBeforeRound;
    private boolean isTiming;
    private boolean isLifted;
    private long tripStartNs;
    private long tripEnd;
    private long tripPeak;

    int limit() {
        return isNarrow ? Math.max(narrow, leastNarrow) : wide;
    }

    void narrow(boolean hasLightTrader) {
        isNarrow = hasLightTrader;
    }

    boolean isOpen() {
        return admitted - applied < (loadedTrips >= TRIPS_BETWEEN_BASES ? LEAST : limit());
    }

    /** A participant that is alone exceeds the limit, so this trip says nothing about it. */
    void lift() {
        isLifted = true;
    }

    long admitted() {
        return admitted;
    }

    long applied() {
        return applied;
    }

    /** The end of the newest entry. */
    long position() {
        return positions[tail - 1 & ENTRIES - 1];
    }

    void admit(int cost) {
        admitted += cost;
    }

    /** All that was admitted is in the log, up to this position. With too many entries, the newest count as one. */
    void onAppended(long position) {
        if (tail - head < ENTRIES) {
            tail++;
        }
        appended = admitted;
        positions[tail - 1 & ENTRIES - 1] = position;
        totals[tail - 1 & ENTRIES - 1] = appended;
    }

    void onRound(long appliedPosition, long nowNs) {
        if (!isTiming && appended > appendedBeforeRound) {
            isTiming = true;
            tripStartNs = roundNs;
            tripEnd = appended;
            tripPeak = 0;
        }
        tripPeak = Math.max(tripPeak, admitted - applied);
        while (head != tail && positions[head & ENTRIES - 1] <= appliedPosition) {
            applied = totals[head++ & ENTRIES - 1];
        }
        if (isTiming && applied >= tripEnd) {
            if (!isLifted) {
                onTrip(nowNs - tripStartNs);
            }
            isTiming = false;
            isLifted = false;
        }
        roundNs = nowNs;
        appendedBeforeRound = appended;
    }

    private void onTrip(long tripNs) {
        if (tripPeak <= LEAST || loadedTrips > TRIPS_BETWEEN_BASES) {
            // A pause of the node must hardly raise it, and one quick trip shows that a slow spell is over.
            long errorNs = Math.min(tripNs - baseNs, baseNs);
            jitterNs += (Math.abs(errorNs) - jitterNs) / 4;
            baseNs = baseNs == 0 ? tripNs : Math.min(baseNs + errorNs / 4, 2 * tripNs);
            jitterNs = Math.min(jitterNs, baseNs / 2);
            loadedTrips = 0;
            leastNarrow = (int) Math.max(LEAST, Math.min(FIRST_WIDE, baseNs / LEAST_PACE_NS));
        } else {
            loadedTrips = baseNs == 0 && loadedTrips == 0 ? TRIPS_BETWEEN_BASES : loadedTrips + 1;
        }
        if (baseNs == 0 || tripPeak < LEAST) {
            return;
        }
        long delayNs = tripNs - baseNs;
        if (isNarrow) {
            long allowedNs = Math.max(LEAST_NARROW_DELAY_NS, baseNs / 2 + jitterNs);
            narrow = adapt(limit(), leastNarrow, delayNs > allowedNs);
        } else {
            wide = adapt(wide, LEAST_WIDE, delayNs > Math.max(LEAST_WIDE_DELAY_NS, WIDE_DELAY_IN_BASES * baseNs));
        }
    }

    private int adapt(int limit, int least, boolean isTooSlow) {
        if (isTooSlow) {
            if (limit == least && loadedTrips > 0) {
                // The load may not be the cause, so the base is measured soon.
                loadedTrips = Math.max(loadedTrips, TRIPS_BETWEEN_BASES - TRIPS_BETWEEN_BASES / 8);
            }
            return tripPeak > least ? Math.max(least, limit - limit / 4) : limit;
        }
        return tripPeak >= limit ? Math.min(MOST, limit + limit / 8) : limit;
    }

    /** The log may have been cut below the positions that were noted. */
    void clear() {
        head = tail;
        appended = admitted;
        applied = admitted;
        appendedBeforeRound = admitted;
        isTiming = false;
    }
}
