package org.tallystick.perf.floor;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.tallystick.perf.rig.Pause;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.rig.PeerLostException;

/**
 * The floor's client, and its way to wait. The sender sleeps until the next message is due, while a second thread blocks
 * on the socket and notes when each answer arrives.
 */
final class FloorClient implements Peer, Pause {
    private static final int MAX_IN_FLIGHT = 1 << 18;
    private static final long REPEAT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Before the first message of a round and after the last, when no due time is known. */
    private static final long NAP_NS = TimeUnit.MICROSECONDS.toNanos(200);

    /** Answers are recorded in batches, because the sender would otherwise hold a core just when the nodes need it. */
    private static final int REPORT_BATCH = 256;

    private final FloorLink leader;
    private final long[] arrivedNs = new long[MAX_IN_FLIGHT];
    private volatile long arrived;
    private volatile IOException failure;
    private Answers answers;
    private long gapNs;
    private long batchIntervalNs;
    private long nextDueNs;
    private long flushedNs;

    // Positions count the messages of all rounds.
    private long roundStart;
    private long roundEnd;
    private long taken;
    private long flushed;
    private long reported;

    FloorClient(FloorLink leader) {
        this.leader = leader;
    }

    /** The second thread's work, until the link is closed. */
    void collect() {
        try {
            while (leader.receive()) {
                noteArrival();
            }
        } catch (IOException e) {
            failure = e;
        }
    }

    private void noteArrival() {
        long nowNs = System.nanoTime();
        for (long position = arrived; position < leader.position(); position++) {
            arrivedNs[(int) (position % MAX_IN_FLIGHT)] = nowNs;
        }
        arrived = leader.position();
    }

    /** Sets the rate and the leader's batch interval for the next round. */
    void pace(long ratePerSecond, long intervalNs) {
        gapNs = TimeUnit.SECONDS.toNanos(1) / ratePerSecond;
        batchIntervalNs = intervalNs;
    }

    @Override
    public void begin(Answers listener, long count) {
        answers = listener;
        roundStart = taken;
        roundEnd = taken + count;
        reported = taken;
    }

    @Override
    public boolean send(long number, long dueNs) {
        if (taken - reported == MAX_IN_FLIGHT) {
            return false;
        }
        taken++;
        nextDueNs = dueNs + gapNs;
        return true;
    }

    @Override
    public int poll() {
        long nowNs = System.nanoTime();
        long end = arrived;
        if (taken > flushed || taken > end && nowNs - flushedNs > REPEAT_NS) {
            flushed = taken;
            flushedNs = nowNs;
            try {
                leader.send(taken, batchIntervalNs);
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw new PeerLostException("the floor's leader is unreachable: " + failure);
        }
        return end - reported >= REPORT_BATCH || taken == roundEnd ? report(end) : 0;
    }

    private int report(long end) {
        long first = reported;
        while (reported < end) {
            answers.onAnswerAt(reported - roundStart, arrivedNs[(int) (reported % MAX_IN_FLIGHT)]);
            reported++;
        }
        return (int) (reported - first);
    }

    @Override
    public void idle(int workCount) {
        if (workCount == 0) {
            LockSupport.parkNanos(taken == roundStart || taken == roundEnd ? NAP_NS : nextDueNs - System.nanoTime());
        }
    }

    /** The link belongs to the {@link Floor}, and serves all turns. */
    @Override
    public void close() {}
}
