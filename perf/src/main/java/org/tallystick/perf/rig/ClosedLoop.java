package org.tallystick.perf.rig;

import java.util.concurrent.locks.LockSupport;
import org.agrona.BitUtil;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.Sleeper;

/** Keeps a window of messages under way and sends the next when one is answered: the highest rate of a peer. */
public final class ClosedLoop {
    /** Far more messages than any window holds. */
    private static final long REMEMBERED = 1 << 24;

    /** A client that only yields while its window is full takes its share of a core from the nodes. */
    private static final long NAP_NS = 200_000;

    private static final int ROUNDS_BEFORE_A_NAP = 4;

    private final Sleeper sleeper = Sleeper.current();
    private final Peer peer;
    private final IdleStrategy idle;
    private final int window;
    private final long[] sentNs;
    private final RoundRecorder recorder;
    private long number;
    private int roundsWithoutWork;

    private ClosedLoop(Peer peer, IdleStrategy idle, Round round, int window, long steadyNs, long endNs) {
        this.peer = peer;
        this.idle = idle;
        this.window = window;
        sentNs = new long[BitUtil.findNextPositivePowerOfTwo(Math.max(window, round.lanes()))];

        recorder = new RoundRecorder(sent -> sentNs[slot(sent)], round, steadyNs, endNs, REMEMBERED);
    }

    /** Runs a round of rate 0 on the calling thread; a message is due when it is first sent. */
    public static RoundResult run(Peer peer, IdleStrategy idle, Round round, int window) {
        if (round.ratePerSecond() != 0) {
            throw new IllegalArgumentException("a closed loop has no rate");
        }
        long steadyNs = System.nanoTime() + round.warmUp().toNanos();
        long endNs = steadyNs + round.steady().toNanos();
        ClosedLoop loop = new ClosedLoop(peer, idle, round, window, steadyNs, endNs);
        try {
            peer.begin(loop.recorder, 0);
            loop.send(steadyNs);
            peer.onSteadyBegin();
            loop.recorder.beginSteady();
            loop.send(endNs);
            loop.recorder.endSteady();
            peer.onSteadyEnd();
            OpenLoop.awaitAnswers(peer, idle, loop.recorder, round);
        } catch (PeerLostException e) {
            loop.recorder.onLoss(e.getMessage());
        }
        return loop.recorder.result();
    }

    private int slot(long sent) {
        return (int) sent & sentNs.length - 1;
    }

    private void send(long untilNs) {
        long nowNs = System.nanoTime();
        while (nowNs - untilNs < 0) {
            long first = number;
            while (recorder.underWay() < window && number - first < OpenLoop.BURST) {
                sentNs[slot(number)] = nowNs;
                if (!peer.send(number, nowNs)) {
                    break;
                }
                recorder.onSent(nowNs);
                number++;
            }
            int work = (int) (number - first) + peer.poll();
            long sleeps = sleeper.sleeps();
            idle.idle(work);
            roundsWithoutWork = work > 0 || sleeper.sleeps() != sleeps ? 0 : roundsWithoutWork + 1;
            if (roundsWithoutWork >= ROUNDS_BEFORE_A_NAP) {
                roundsWithoutWork = 0;
                LockSupport.parkNanos(NAP_NS);
            }
            nowNs = System.nanoTime();
        }
    }
}
