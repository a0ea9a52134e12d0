package org.tallystick.perf.rig;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.WakingIdle;

/**
 * Sends messages at a steady rate while something happens to the nodes, and checks that each is answered once, in order.
 * Unlike a round of the {@link LoadDriver}, the load has no end that is known in advance, and its caller drives each step.
 */
public final class SteadyLoad implements Peer.Answers {
    private static final int DIGITS = 3;
    /** Messages sent between two looks at the answers. */
    private static final int BURST = 32;

    private static final long GREATEST_RATE = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(4);
    private static final int CHUNK = 100_000;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private final Peer peer;
    private final IdleStrategy idle;
    private final Schedule schedule;
    private final LongArrayList answersNs = new LongArrayList();
    private Histogram times = new Histogram(DIGITS);
    private long end = Long.MAX_VALUE;
    private long sent;
    private long answered;
    private long disordered;
    private long refused;
    private long markNs;
    private long afterMarkNs;
    private long lastAnswerNs;
    private long longestGapNs;

    /** Begins: the first message is due now. */
    public SteadyLoad(Peer peer, IdleStrategy idle, long ratePerSecond) {
        this.peer = peer;
        this.idle = idle;
        peer.begin(this, 0);
        lastAnswerNs = System.nanoTime();
        schedule = new Schedule(lastAnswerNs, ratePerSecond);
    }

    public void run(long durationNs) {
        long untilNs = System.nanoTime() + durationNs;
        while (System.nanoTime() - untilNs < 0) {
            step();
        }
    }

    /**
     * Sends every message that is due within this time, and returns the round trips once all are answered. A pause near the
     * end thus shows in the times, instead of leaving messages unsent.
     */
    public Histogram round(long durationNs) {
        long untilNs = System.nanoTime() + durationNs + TIMEOUT_NS;
        end = 0;
        while (schedule.dueNs(end) - schedule.dueNs(0) < durationNs) {
            end++;
        }
        while (answered < end && System.nanoTime() - untilNs < 0) {
            step();
        }
        return takeTimes();
    }

    /** A {@link #round} of a new load, which adds to the doubts. A delay stays in its round. */
    public static Histogram round(
            Peer peer, IdleStrategy idle, long ratePerSecond, long durationNs, List<String> doubts) {
        SteadyLoad load = new SteadyLoad(peer, idle, ratePerSecond);
        Histogram times = load.round(durationNs);
        doubts.addAll(load.doubts());
        return times;
    }

    /** Sends so many messages as fast as they are answered. */
    public static void send(Peer peer, IdleStrategy idle, long count, Benchmark.Listener listener) throws IOException {
        SteadyLoad load = new SteadyLoad(peer, idle, GREATEST_RATE);
        load.end = count;
        while (load.answered < count) {
            load.step();
            if (load.answersNs.size() >= CHUNK) {
                listener.onProgress("sending", "messages", load.answered, count);
                load.takeTimes();
            } else if (System.nanoTime() - load.lastAnswerNs > TIMEOUT_NS) {
                throw new IOException("only " + load.answered + " of " + count + " messages were answered");
            }
        }
    }

    /** Sends what is due, as far as it is taken, and reads answers. */
    public void step() {
        boolean isBackPressured = false;
        for (int i = 0; i < BURST && sent < end; i++) {
            long dueNs = schedule.dueNs(sent);
            boolean isDue = System.nanoTime() - dueNs >= 0;
            if (!isDue || !peer.send(sent, dueNs)) {
                isBackPressured = isDue;
                break;
            }
            sent++;
        }
        int work = peer.poll();
        if (work == 0 && !isBackPressured && sent < end && idle instanceof WakingIdle) {
            // Its own sleep would last past the next message's time, which counts as latency.
            long sleepNs = Math.min(LONGEST_SLEEP_NS, schedule.dueNs(sent) - System.nanoTime());
            if (sleepNs > 0) {
                WakingIdle.awaitDriver(idle, sleepNs, sleepNs);
            }
        } else {
            idle.idle(work);
        }
    }

    /** Reads until everything is answered, or for so long. */
    public void awaitAnswers(long timeoutNs) {
        long untilNs = System.nanoTime() + timeoutNs;
        while (answered < sent && System.nanoTime() - untilNs < 0) {
            idle.idle(peer.poll());
        }
    }

    /** From now on the first answer to a message that is due at {@code atNs} or later is looked for. */
    public void mark(long atNs) {
        markNs = atNs;
        afterMarkNs = 0;
    }

    /** Time of that answer, 0 before. */
    public long afterMarkNs() {
        return afterMarkNs;
    }

    public void forgetGap() {
        longestGapNs = 0;
    }

    /** Longest time without an answer since it was forgotten; the present one counts. */
    public long longestGapNs() {
        return Math.max(longestGapNs, System.nanoTime() - lastAnswerNs);
    }

    /** Times of the answers since the histogram was last taken. */
    public LongArrayList answersNs() {
        return answersNs;
    }

    /** The round trips so far; they begin anew. */
    public Histogram takeTimes() {
        Histogram taken = times;
        times = new Histogram(DIGITS);
        answersNs.clear();
        return taken;
    }

    public long answered() {
        return answered;
    }

    /** What was not as promised; to be asked when everything is answered. */
    public List<String> doubts() {
        List<String> doubts = new ArrayList<>();
        if (answered != sent) {
            doubts.add(sent + " messages were sent, " + answered + " answered");
        }
        if (disordered > 0) {
            doubts.add(disordered + " answers were repeated or out of order");
        }
        if (refused > 0) {
            doubts.add(refused + " messages were rejected");
        }
        return doubts;
    }

    @Override
    public void onAnswer(long number, long loggedNs) {
        long nowNs = System.nanoTime();
        disordered += number == answered ? 0 : 1;
        answered = number + 1;
        answersNs.addLong(nowNs);
        long dueNs = schedule.dueNs(number);
        times.recordValue(Math.max(0, nowNs - dueNs));
        longestGapNs = Math.max(longestGapNs, nowNs - lastAnswerNs);
        lastAnswerNs = nowNs;
        if (markNs != 0 && afterMarkNs == 0 && dueNs - markNs >= 0) {
            afterMarkNs = nowNs;
        }
    }

    @Override
    public void onRefused(long number) {
        refused++;
    }
}
