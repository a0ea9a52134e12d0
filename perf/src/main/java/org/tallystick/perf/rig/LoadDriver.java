package org.tallystick.perf.rig;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.agrona.BitUtil;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.Sleeper;

/**
 * Drives a {@link Peer} through one round on the calling thread: a warm-up, the measured part, and the wait for the last
 * answers. Each round trip counts from when its message was due.
 */
public final class LoadDriver {
    /** Most messages sent between two polls. A poll ends a bundle, so these fill several. */
    private static final int BURST = 256;

    /** Time until the first message is due, in which the memory for a long round is allocated. */
    private static final long LEAD_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Far more messages than any window holds. */
    private static final long REMEMBERED = 1 << 24;

    /** A client that only yields while its window is full takes its share of a core from the nodes. */
    private static final long NAP_NS = 200_000;

    private static final int POLLS_BEFORE_A_NAP = 4;

    private final Peer peer;
    private final IdleStrategy idle;
    private final RoundRecorder recorder;
    private long number;
    private int pollsWithoutWork;

    private LoadDriver(Peer peer, IdleStrategy idle, RoundRecorder recorder) {
        this.peer = peer;
        this.idle = idle;
        this.recorder = recorder;
    }

    /** Sends every message when it is due, or as soon after that as the peer takes it, without waiting for answers. */
    public static RoundResult atRate(Peer peer, IdleStrategy idle, Round round) {
        long count = round.count();
        long warmUpCount = round.warmUpCount();
        Schedule schedule = new Schedule(System.nanoTime() + LEAD_NS, round.ratePerSecond());
        long endNs = schedule.dueNs(count);
        long giveUpNs = endNs + round.grace().toNanos();
        LoadDriver driver = new LoadDriver(
                peer, idle, new RoundRecorder(schedule::dueNs, round, schedule.dueNs(warmUpCount), endNs, count));
        try (Metronome metronome = new Metronome(schedule, idle)) {
            return driver.run(
                    round, count, warmUpCount, count, to -> driver.sendWhenDue(metronome, schedule, to, giveUpNs));
        }
    }

    /** Keeps a window of messages in flight, in a round of rate 0. A message is due when it is first sent. */
    public static RoundResult atFullLoad(Peer peer, IdleStrategy idle, Round round, int window) {
        if (round.ratePerSecond() != 0) {
            throw new IllegalArgumentException("a round at full load has no rate");
        }
        long steadyNs = System.nanoTime() + round.warmUp().toNanos();
        long endNs = steadyNs + round.steady().toNanos();
        long[] sentNs = new long[BitUtil.findNextPositivePowerOfTwo(Math.max(window, round.lanes()))];
        LoadDriver driver = new LoadDriver(
                peer, idle, new RoundRecorder(sent -> sentNs[slot(sent, sentNs)], round, steadyNs, endNs, REMEMBERED));
        return driver.run(round, 0, steadyNs, endNs, untilNs -> driver.fillWindow(window, untilNs, sentNs));
    }

    /** The two ends are in the unit that {@code sendUntil} takes. */
    private RoundResult run(Round round, long count, long warmUpEnd, long end, LongConsumer sendUntil) {
        try {
            peer.begin(recorder, count);
            sendUntil.accept(warmUpEnd);
            peer.onSteadyBegin();
            recorder.beginSteady();
            sendUntil.accept(end);
            recorder.endSteady();
            peer.onSteadyEnd();
            long untilNs = System.nanoTime() + round.grace().toNanos();
            while (recorder.underWay() > 0 && System.nanoTime() - untilNs < 0) {
                idle.idle(peer.poll());
            }
        } catch (PeerLostException e) {
            recorder.onLoss(e.getMessage());
        }
        return recorder.result();
    }

    /** The round has failed if this method gives up. */
    private void sendWhenDue(Metronome metronome, Schedule schedule, long to, long giveUpNs) {
        while (number < to) {
            long nowNs = System.nanoTime();
            if (nowNs - giveUpNs >= 0) {
                return;
            }
            long first = number;
            while (number < to && number - first < BURST) {
                long dueNs = schedule.dueNs(number);
                if (dueNs - nowNs > 0 || !peer.send(number, dueNs)) {
                    break;
                }
                recorder.onSent(dueNs);
                number++;
            }
            metronome.idle((int) (number - first) + peer.poll(), schedule.dueNs(number), recorder.underWay() > 0);
        }
    }

    private void fillWindow(int window, long untilNs, long... sentNs) {
        Sleeper sleeper = Sleeper.current();
        for (long nowNs = System.nanoTime(); nowNs - untilNs < 0; nowNs = System.nanoTime()) {
            long first = number;
            while (recorder.underWay() < window && number - first < BURST) {
                sentNs[slot(number, sentNs)] = nowNs;
                if (!peer.send(number, nowNs)) {
                    break;
                }
                recorder.onSent(nowNs);
                number++;
            }
            int work = (int) (number - first) + peer.poll();
            long sleeps = sleeper.sleeps();
            idle.idle(work);
            pollsWithoutWork = work > 0 || sleeper.sleeps() != sleeps ? 0 : pollsWithoutWork + 1;
            if (pollsWithoutWork >= POLLS_BEFORE_A_NAP) {
                pollsWithoutWork = 0;
                LockSupport.parkNanos(NAP_NS);
            }
        }
    }

    private static int slot(long sent, long... ring) {
        return (int) sent & ring.length - 1;
    }
}
