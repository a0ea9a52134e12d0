package org.tallystick.flow.run;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import org.HdrHistogram.Histogram;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.node.local.Waiting;

/**
 * Times each message of a session from when it was to be sent to its first report, and notes broken promises. Another
 * thread may ask how long answers take, and wait for them.
 */
public class RoundTrips implements SessionListener {
    private static final int CAPACITY = 1 << 20;

    final Histogram histogramNs = new Histogram(3);
    private final long[] intendedNs = new long[CAPACITY];
    private final AtomicLong lastSent = new AtomicLong();
    private final AtomicLong lastAnswered = new AtomicLong();
    private final LongAccumulator longestNs = new LongAccumulator(Math::max, 0);
    private volatile String doubt;
    private long fills;
    long marketHash;
    long stateHash;
    private volatile long lastEventSeq;

    /** Notes when a message was to be sent. */
    public final void sent(long clientSeq, long atNs) {
        intendedNs[(int) clientSeq & CAPACITY - 1] = atNs;
        lastSent.lazySet(clientSeq);
    }

    @Override
    public final void onReport(ReportHeaderDecoder report) {
        long clientSeq = report.clientSeq();
        if (clientSeq > lastAnswered.get()) {
            int slot = (int) clientSeq & CAPACITY - 1;
            long sentNs = intendedNs[slot];
            intendedNs[slot] = 0;
            if (sentNs != 0) {
                long tookNs = Math.max(0, System.nanoTime() - sentNs);
                histogramNs.recordValue(tookNs);
                longestNs.accumulate(tookNs);
                onRoundTrip(sentNs, tookNs);
            }
            lastAnswered.lazySet(clientSeq);
        }
    }

    /** Receives the round trip of each message, and when the message was to be sent. */
    protected void onRoundTrip(long dueNs, long tookNs) {}

    @Override
    public void onExecutionReport(ExecutionReportDecoder report) {
        fills += report.execType() == ExecType.TRADE ? 1 : 0;
    }

    @Override
    public void onHashReport(HashReportDecoder report) {
        marketHash = report.marketHash();
        stateHash = report.stateHash();
        lastEventSeq = report.eventSeq() + 1;
    }

    @Override
    public void onReportsLost(long fromReportSeq, long nextReportSeq) {
        doubt("the client lost the reports " + fromReportSeq + " to " + (nextReportSeq - 1));
    }

    @Override
    public void onOrderGivenUp(long clientSeq, int accountId, long clOrdId) {
        doubt("the client gave up order " + clOrdId);
    }

    @Override
    public void onRefused(RejectReason reason) {
        doubt("the exchange rejected the client's session: " + reason);
    }

    @Override
    public void onTerminated(TerminationReason reason) {
        doubt("the exchange ended the client's session: " + reason);
    }

    /** Notes a broken promise; only the first one is kept. */
    protected final void doubt(String found) {
        if (doubt == null) {
            doubt = found;
        }
    }

    /** The first promise to the client that was broken. */
    public final Optional<String> doubt() {
        return Optional.ofNullable(doubt);
    }

    /** Executions that were reported: two for a trade of which the client has both sides. */
    public final long fills() {
        return fills;
    }

    /** The longest time from when a message was due to its answer, since this was asked last. */
    public final Duration takeLongestWait() {
        return Duration.ofNanos(longestNs.getThenReset());
    }

    /** The longest time from when a message was due to its answer. */
    public final Duration longestWait() {
        return Duration.ofNanos(histogramNs.getMaxValue());
    }

    /** Waits until all that was sent before is answered; false if the time runs out. */
    public final boolean awaitAnswers(Duration timeout) {
        long last = lastSent.get();
        return Waiting.until(timeout, () -> lastAnswered.get() >= last);
    }

    /** Number of the event that states the hashes, 0 before they were asked for. */
    public final long lastEventSeq() {
        return lastEventSeq;
    }
}
