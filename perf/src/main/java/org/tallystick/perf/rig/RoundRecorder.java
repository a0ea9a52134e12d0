package org.tallystick.perf.rig;

import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.HdrHistogram.Histogram;
import org.agrona.BitUtil;

/**
 * Counts and times the answers of a round, and finds what is lost, repeated or out of order. All its memory is taken before
 * the round begins, so that nothing of it is collected while the peer is measured.
 */
final class RoundRecorder implements Peer.Answers {
    private static final long GREATEST_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    /** A pause as long as this is in the percentiles; in a round of 8 s it is half a percent of the rate. */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(40);

    /** Intervals whose times are kept; those of longer rounds are longer than a second. */
    private static final int MAX_INTERVALS = 300;

    private final LongUnaryOperator due;
    private final long ratePerSecond;
    private final long steadyBeginNs;
    private final long steadyEndNs;
    private final int lanes;
    private final WallClock clock = WallClock.now();

    /** A bit for each of the latest messages, set once it is answered. Its length is a power of two. */
    private final long[] seen;

    private final long[] expected;
    private final Histogram times = histogram();
    private final Histogram toLog = histogram();
    private final Histogram fromLog = histogram();
    private final long intervalNs;
    private final Histogram[] intervals;
    private final long[] sentInInterval;
    private long sent;
    private long answered;
    private long steadySent;
    private long steadyAnswered;
    private long lastSteadyAnswerNs;
    private long outOfOrder;
    private long repeated;
    private long refused;
    private String loss;
    private long allocatedAtBegin;
    private long allocated;

    // Answers that share their times, and are not in the histograms yet.
    private int batchCount;
    private long batchDueNs;
    private long batchLoggedNs;

    /** Remembers the latest {@code remembered} messages at least; {@code due} tells when each is due, by its number. */
    RoundRecorder(LongUnaryOperator due, Round round, long steadyBeginNs, long steadyEndNs, long remembered) {
        this.due = due;
        this.ratePerSecond = round.ratePerSecond();
        this.steadyBeginNs = steadyBeginNs;
        this.steadyEndNs = steadyEndNs;
        this.lanes = round.lanes();
        seen = new long[BitUtil.findNextPositivePowerOfTwo(Math.toIntExact((remembered - 1) / Long.SIZE + 1))];
        expected = new long[lanes];
        for (int lane = 0; lane < lanes; lane++) {
            expected[lane] = lane;
        }
        long steadyNs = steadyEndNs - steadyBeginNs;
        long seconds = (steadyNs + SECOND_NS - 1) / SECOND_NS;
        intervalNs = (seconds + MAX_INTERVALS - 1) / MAX_INTERVALS * SECOND_NS;
        intervals = new Histogram[(int) ((steadyNs + intervalNs - 1) / intervalNs)];
        for (int i = 0; i < intervals.length; i++) {
            intervals[i] = histogram();
        }
        sentInInterval = new long[intervals.length];
    }

    private static Histogram histogram() {
        return new Histogram(GREATEST_NS, 3);
    }

    void beginSteady() {
        allocatedAtBegin = ThisMachine.allocatedBytes();
    }

    void endSteady() {
        allocated = ThisMachine.allocatedBytes() - allocatedAtBegin;
    }

    void onLoss(String why) {
        loss = why;
    }

    void onSent(long dueNs) {
        seen[word(sent)] &= ~(1L << sent);
        sent++;
        if (isSteady(dueNs)) {
            steadySent++;
            sentInInterval[interval(dueNs)]++;
        }
    }

    /** Messages sent and not answered. */
    long underWay() {
        return sent - answered;
    }

    @Override
    public void onAnswer(long number, long loggedNs) {
        onAnswer(number, loggedNs, NOT_KNOWN);
    }

    @Override
    public void onAnswerAt(long number, long arrivedNs) {
        onAnswer(number, NOT_KNOWN, arrivedNs);
    }

    private void onAnswer(long number, long loggedNs, long arrivedNs) {
        if (number < 0 || number >= sent || sent - number > (long) seen.length * Long.SIZE || isSeen(number)) {
            repeated++;
            return;
        }
        answered++;
        int lane = lanes == 1 ? 0 : (int) (number % lanes);
        if (number != expected[lane]) {
            outOfOrder++;
        }
        expected[lane] = Math.max(expected[lane], number + lanes);
        long dueNs = due.applyAsLong(number);
        if (isSteady(dueNs)) {
            steadyAnswered++;
            // At full load, timing each message of a bundle would cost more than an echo of it.
            if (batchCount == 0 || dueNs != batchDueNs || loggedNs != batchLoggedNs || loggedNs == NOT_KNOWN) {
                long nowNs = arrivedNs == NOT_KNOWN ? System.nanoTime() : arrivedNs;
                recordBatch();
                lastSteadyAnswerNs = nowNs;
                batchDueNs = dueNs;
                batchLoggedNs = loggedNs;
            }
            batchCount++;
        }
    }

    private void recordBatch() {
        if (batchCount > 0) {
            record(times, lastSteadyAnswerNs - batchDueNs);
            record(intervals[interval(batchDueNs)], lastSteadyAnswerNs - batchDueNs);
            if (batchLoggedNs != NOT_KNOWN) {
                record(toLog, batchLoggedNs - clock.epochNs(batchDueNs));
                record(fromLog, clock.epochNs(lastSteadyAnswerNs) - batchLoggedNs);
            }
            batchCount = 0;
        }
    }

    @Override
    public void onRefused(long number) {
        refused++;
    }

    private int word(long number) {
        return (int) (number / Long.SIZE) & seen.length - 1;
    }

    private boolean isSeen(long number) {
        int word = word(number);
        long bit = 1L << number;
        boolean wasSeen = (seen[word] & bit) != 0;
        seen[word] |= bit;
        return wasSeen;
    }

    private boolean isSteady(long dueNs) {
        return dueNs - steadyBeginNs >= 0 && dueNs - steadyEndNs < 0;
    }

    private int interval(long dueNs) {
        return (int) ((dueNs - steadyBeginNs) / intervalNs);
    }

    private void record(Histogram histogram, long timeNs) {
        histogram.recordValueWithCount(Math.max(0, Math.min(GREATEST_NS, timeNs)), batchCount);
    }

    RoundResult result() {
        recordBatch();
        boolean isLogKnown = toLog.getTotalCount() > 0;
        return new RoundResult(
                ratePerSecond,
                achievedPerSecond(),
                TimeUnit.NANOSECONDS.toMillis(clock.epochNs(steadyBeginNs)),
                steadySent,
                steadyAnswered,
                underWay(),
                outOfOrder,
                repeated,
                refused,
                loss,
                times,
                isLogKnown ? toLog : null,
                isLogKnown ? fromLog : null,
                intervals,
                intervalNs,
                sentInInterval,
                allocated);
    }

    /**
     * On a schedule, what is answered late counts for the time until then, less a short pause, which may happen to be at the
     * end; without one, it is what was sent meanwhile.
     */
    private double achievedPerSecond() {
        if (steadyAnswered == 0) {
            return 0;
        }
        long steadyNs = steadyEndNs - steadyBeginNs;
        long tookNs = ratePerSecond == 0 ? steadyNs : Math.max(steadyNs, lastSteadyAnswerNs - steadyBeginNs - PAUSE_NS);
        return steadyAnswered * (double) SECOND_NS / tookNs;
    }
}
