package org.tallystick.perf.rig;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;

/** Sends every message when it is due, or as soon after that as the peer takes it, without waiting for answers. */
public final class OpenLoop {
    /** Most messages sent between two looks at what has come. A look ends a bundle, so these fill several. */
    static final int BURST = 256;

    /** Time until the first message is due: room for a long round is found meanwhile. */
    private static final long LEAD_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private OpenLoop() {}

    /** Runs a round on the calling thread; {@code idle} is called between two looks at the peer. */
    public static RoundResult run(Peer peer, IdleStrategy idle, Round round) {
        long count = round.count();
        long warmUpCount = round.warmUpCount();
        Schedule schedule = new Schedule(System.nanoTime() + LEAD_NS, round.ratePerSecond());
        long endNs = schedule.dueNs(count);
        RoundRecorder recorder = new RoundRecorder(schedule::dueNs, round, schedule.dueNs(warmUpCount), endNs, count);
        try (Metronome metronome = new Metronome(schedule, idle)) {
            peer.begin(recorder, count);
            long giveUpNs = endNs + round.grace().toNanos();
            send(peer, metronome, schedule, recorder, 0, warmUpCount, giveUpNs);
            peer.onSteadyBegin();
            recorder.beginSteady();
            send(peer, metronome, schedule, recorder, warmUpCount, count, giveUpNs);
            recorder.endSteady();
            peer.onSteadyEnd();
            awaitAnswers(peer, idle, recorder, round);
        } catch (PeerLostException e) {
            recorder.onLoss(e.getMessage());
        }
        return recorder.result();
    }

    /** Gives up after {@code giveUpNs}: the round has failed. */
    private static void send(
            Peer peer,
            Metronome metronome,
            Schedule schedule,
            RoundRecorder recorder,
            long from,
            long to,
            long giveUpNs) {
        long number = from;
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

    /** Reads until every answer has come, or the time for that is over. */
    static void awaitAnswers(Peer peer, IdleStrategy idle, RoundRecorder recorder, Round round) {
        long untilNs = System.nanoTime() + round.grace().toNanos();
        while (recorder.underWay() > 0 && System.nanoTime() - untilNs < 0) {
            idle.idle(peer.poll());
        }
    }
}
