package org.tallystick.node;

import io.aeron.archive.Archive;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import java.util.function.IntSupplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.AtomicCounter;
import org.tallystick.codecs.internal.Doorbell;
import org.tallystick.codecs.internal.Sleeper;
import org.tallystick.node.driver.ArchiveTurns;
import org.tallystick.node.driver.BatchInterval;
import org.tallystick.node.driver.BatchPacer;
import org.tallystick.node.driver.DriverPump;
import org.tallystick.node.driver.HeavyLoad;
import org.tallystick.node.driver.QuietRest;
import org.tallystick.node.internal.AgentThreads;
import org.tallystick.node.internal.DriverStreams;
import org.tallystick.node.internal.ReplicationInternals;
import org.tallystick.node.storage.PacedRecording;

/**
 * How a node with threading {@code auto} or {@code quiet} moves its datagrams, and waits between its rounds. A round is
 * {@link #receive}, {@link #runConsensus}, the service, {@link #flush} and {@link #finishRound}.
 */
final class EventLoop implements AutoCloseable {
    /** Some things cause no wake-up, such as the end of a rate limit's pause. */
    private static final long SHORTEST_SLEEP_MS = 1;

    private static final long LONGEST_SLEEP_MS = 4;

    /** A work count, mostly bytes, below which no part has reached its limit for one round. */
    private static final int SMALL_ROUND = 640;

    /** A batch of more bytes has too many orders to wake for each. */
    private static final int SMALL_BATCH = 1024;

    /** On a saturated machine, a follower that wakes for each datagram takes the core from the leader that sends it. */
    private static final long FOLLOWER_NAP_NS = 500_000;

    private final ExchangeNode node;
    private final boolean isCrowded;
    private final DriverPump pump;
    private final BatchInterval interval;
    private final BatchPacer pacer;
    private final QuietRest rest;
    private final HeavyLoad load;

    /** Null if the archive has no thread of its own. Then nothing is paced. */
    private final ArchiveTurns archive;

    private AtomicCounter replays;
    private ReplicationInternals log;

    // As of the last round.
    private long recorded;
    private long committed;
    private boolean isReady;
    private boolean isLeader;
    private boolean isHeavy;
    private boolean isSpinning;

    /** Whether this round is the first after a sleep, and has left nothing for the next. */
    private boolean isSelfContained;

    private long sleepMs = SHORTEST_SLEEP_MS;

    /** {@code archiveThread} is null if the archive has none. */
    EventLoop(ExchangeNode node, MediaDriver.Context driver, Doorbell archiveThread) {
        long nowNs = System.nanoTime();
        this.node = node;
        isCrowded = node.isHostCrowded();
        pump = new DriverPump(driver, this::maySend);
        interval = new BatchInterval(
                node.maxBatchInterval(), () -> node.times().cores().withheldNs());
        pacer = new BatchPacer(interval, nowNs);
        rest = new QuietRest(this::idleInUse, this::sleep, node.config().heartbeatTimeout(), nowNs);
        load = new HeavyLoad(nowNs, 0);
        archive = archiveThread == null ? null : new ArchiveTurns(pump, archiveThread, this::standIn);
    }

    /** Call it before the archive is launched. */
    void prepare(Archive.Context context) {
        if (archive != null) {
            IdleStrategy lending = archive.loan.betweenRounds(context.idleStrategy());
            context.idleStrategySupplier(() -> lending)
                    .threadFactory(AgentThreads.beforeStart(context.threadFactory(), conductor -> {
                        PacedRecording paced = PacedRecording.install(
                                conductor, () -> pacer.recordingLimit(System.nanoTime()), context.fileIoMaxLength());
                        archive.onLaunch(conductor, () -> paced.moveData(context.countedErrorHandler()), context);
                    }));
        }
    }

    void onLaunched(Agent consensusModule, Archive.Context archiveContext) {
        log = new ReplicationInternals(consensusModule);
        replays = archiveContext.replaySessionCounter();
    }

    int receive() {
        int bytes = pump.receive();
        if (bytes > 0 && !isLeader) {
            wakeArchive();
        }
        return bytes;
    }

    /** Runs the consensus module for everything that has arrived. */
    int runConsensus(IntSupplier module) {
        long recordedBefore = recorded;
        recorded = log.recorded();
        int work = module.getAsInt();
        // Aeron's leader counts its own recording towards the quorum only in the cycle after it has seen it.
        if (isLeader && recorded != recordedBefore) {
            work += module.getAsInt();
        }
        for (int bytes = pump.receiveNext(); bytes > 0; bytes = pump.receiveNext()) {
            work += bytes + module.getAsInt();
        }
        return work;
    }

    /** Passes on what the round has written. */
    int flush() {
        int sent = pump.send();
        wakeArchive();
        int maintained = pump.maintain();
        isSelfContained &= maintained == 0;
        if (maintained > 0 && archive != null && pump.isUnderLoad()) {
            archive.onWindowsMoved();
        }
        return sent + maintained;
    }

    private boolean maySend(NetworkPublication stream) {
        return archive == null
                || !DriverStreams.isLog(stream)
                || pacer.release(DriverStreams.written(stream), System.nanoTime());
    }

    private void wakeArchive() {
        if (archive != null && !mayBlock()) {
            archive.wake(pacer.releasedEnd());
        }
    }

    /** A leader that still awaits a commit must not wait for the next sync, because that would hold up the reports. */
    private boolean mayBlock() {
        return isReady
                && !isHeavy
                && (!isLeader || node.commitPosition() >= recorded || pacer.releasedEnd() <= recorded);
    }

    /** The last step of a round, outside all parts. It may wait for the disk. */
    int finishRound(long nowNs) {
        long commitPosition = node.commitPosition();
        isReady = node.isReady();
        isLeader = node.isLeader();
        isHeavy = load.isPresent(nowNs, node.commands());
        // The throttle learns of a commit in the next round.
        isSelfContained &= !isLeader
                || commitPosition == committed && node.gate().throttle().waiting() == 0;
        committed = commitPosition;
        if (archive == null) {
            return 0;
        }
        pacer.onRound(committed, isLeader && !isHeavy, nowNs);
        if (!mayBlock()) {
            wakeArchive();
            return 0;
        }
        int work = archive.run(pacer.releasedEnd());
        if (work > 0 && log.recorded() != recorded) {
            archive.onSynced();
        }
        return work;
    }

    /** After each round. */
    void idle(int work, long nowNs) {
        isSpinning = node.config().threading() == Threading.AUTO
                && rest.isTrading()
                && node.times().cores().hasOwnCore();
        node.times().spinning(isSpinning);
        node.times().batchIntervalNs(isLeader ? interval.nanos() : 0);
        // A round usually finishes what woke it, and another to make sure would delay the next process on this core.
        boolean isFinished = isSelfContained
                && isReady
                && rest.isTrading()
                && work < SMALL_ROUND
                && log.recorded() == recorded
                && replays.get() == 0;
        isSelfContained = false;
        rest.idle(isFinished ? 0 : work, node.commands(), isReady, nowNs);
    }

    private void idleInUse(int work) {
        if (work > 0) {
            sleepMs = SHORTEST_SLEEP_MS;
        } else if (isSpinning) {
            pump.select();
            pump.beforeSleep();
        } else {
            sleepMs = sleep(sleepMs) ? SHORTEST_SLEEP_MS : Math.min(LONGEST_SLEEP_MS, 2 * sleepMs);
        }
    }

    /** Returns false on timeout. */
    private boolean sleep(long timeoutMs) {
        isSelfContained = true;
        if (isCrowded && !isLeader && load.isSaturating()) {
            return pump.beforeSleep() > 0 || Sleeper.current().sleep(FOLLOWER_NAP_NS);
        }
        long remainingNs = pacer.remainingNs(System.nanoTime());
        if (remainingNs > 0 && committed >= pacer.releasedEnd() && pacer.lastLength() > SMALL_BATCH) {
            // Orders keep their sequence in the socket until the next batch.
            return Sleeper.current().sleep(remainingNs);
        }
        // A small batch that is due leaves with the next order, which so does not wait at all.
        return pump.await(pump.isHolding() ? SHORTEST_SLEEP_MS : timeoutMs);
    }

    /** For a part that waits within a round, when no other part has work. */
    void awaitOthers() {
        if (pump.moveWindows() == 0) {
            pump.await(SHORTEST_SLEEP_MS);
        }
    }

    int serveStandIn() {
        return archive.serveStandIn();
    }

    /** How the archive waits for the media driver. While its thread stands in, nobody else runs that. */
    IdleStrategy archiveWaits(IdleStrategy usual, IdleStrategy driving) {
        return archive.loan.withinRound(usual, driving);
    }

    private void standIn() {
        if (node.doWork() == 0) {
            awaitOthers();
        }
    }

    @Override
    public void close() {
        pump.close();
    }
}
