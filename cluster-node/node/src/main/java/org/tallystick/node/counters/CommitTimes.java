package org.tallystick.node.counters;

import org.agrona.concurrent.NanoClock;

/**
 * Times the leader's messages from append to commit, on the consensus module's thread. The messages of one round form a
 * batch, which shares two readings of the clock. When {@value #MAX_BATCHES} batches are in flight, later messages join the
 * newest, so a long stall is overstated rather than missed.
 */
public final class CommitTimes extends TimeHistogram {
    static final int MAX_BATCHES = 1024;

    private final NanoClock clock;
    private final long[] appendedNs = new long[MAX_BATCHES];
    private final long[] endPositions = new long[MAX_BATCHES];
    private final long[] messages = new long[MAX_BATCHES];
    private int oldest;
    private int newest;
    private int batches;
    private boolean isBatchOpen;

    CommitTimes(NanoClock clock) {
        super(TimeMetric.COMMIT);
        this.clock = clock;
    }

    /** Notes a message that ends at this position of the log. */
    public void onAppend(long position) {
        if (!isBatchOpen && batches < MAX_BATCHES) {
            isBatchOpen = true;
            newest = (oldest + batches++) % MAX_BATCHES;
            appendedNs[newest] = clock.nanoTime();
            messages[newest] = 0;
        }
        endPositions[newest] = position;
        messages[newest]++;
    }

    /** Ends the round's batch, and counts all batches that are committed. */
    public void afterRound(long commitPosition) {
        isBatchOpen = false;
        while (batches > 0 && endPositions[oldest] <= commitPosition) {
            record(clock.nanoTime() - appendedNs[oldest], messages[oldest]);
            oldest = (oldest + 1) % MAX_BATCHES;
            batches--;
        }
    }

    /** Forgets what is in flight: another leader may commit other messages at those positions. */
    public void onNewTerm() {
        isBatchOpen = false;
        batches = 0;
    }
}
