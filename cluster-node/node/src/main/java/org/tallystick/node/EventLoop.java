package org.tallystick.node;

import io.aeron.archive.Archive;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.Doorbell;
import org.tallystick.base.Sleeper;
import org.tallystick.node.access.PacedReplays;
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
 * Moves the datagrams of a node with threading {@code auto} or {@code quiet}, and sleeps between duty cycles. A duty
 * cycle is {@link #receive}, {@link #runConsensus}, the service, {@link #flush} and {@link #finishRound}. Only the
 * node's owner calls these: the node's thread, or the archive's thread while that stands in ({@code ArchiveLoan}).
 */
final class EventLoop implements AutoCloseable {
    /** Sleeps are short because some events wake nobody, such as the end of a rate limit's pause. */
    private static final long SHORTEST_SLEEP_MS = 1;

    private static final long LONGEST_SLEEP_MS = 4;

    /** Below this work count, which is mostly bytes, no agent has reached its limit for one duty cycle. */
    private static final int SMALL_ROUND = 640;

    /** In bytes. A larger batch has so many orders that waking the leader for each would not pay. */
    private static final int SMALL_BATCH = 1024;

    /** On a saturated machine, a follower that wakes for each datagram takes the core from the leader. */
    private static final long FOLLOWER_NAP_NS = 500_000;

    private final ExchangeNode node;
    private final boolean isCrowded;
    private final DriverPump pump;
    private final BatchInterval interval;
    private final BatchPacer pacer;
    private final QuietRest rest;
    private final HeavyLoad load;

    /** Null if the archive runs in the node's duty cycle. Then the log is not paced. */
    private final ArchiveTurns archive;

    /** Whether a replay may be waiting for each batch's events. */
    private BooleanSupplier hasLiveReplays;

    private ReplicationInternals log;

    // The node's state as of the last duty cycle.
    private long recorded;
    private long committed;
    private boolean isReady;
    private boolean isLeader;
    private boolean isHeavy;
    private boolean isSpinning;

    /** Whether this duty cycle is the first after a sleep, and has left no work for the next. */
    private boolean isSelfContained;

    private long sleepMs = SHORTEST_SLEEP_MS;

    /** {@code archiveThread} wakes the archive's thread, and is null if the archive has no thread. */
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

    /** Installs the loan and the recording limit. Call before launching the archive from this context. */
    void prepare(Archive.Context context, PacedReplays ofReaders) {
        hasLiveReplays = () -> context.replaySessionCounter().get() > ofReaders.count();
        if (archive != null) {
            IdleStrategy lending = archive.loan.betweenRounds(context.idleStrategy());
            context.idleStrategySupplier(() -> lending)
                    .threadFactory(AgentThreads.beforeStart(context.threadFactory(), conductor -> {
                        PacedRecording paced = PacedRecording.install(
                                conductor, () -> pacer.recordingLimit(System.nanoTime()), context.fileIoMaxLength());
                        archive.onLaunch(
                                conductor,
                                () -> paced.moveData(context.countedErrorHandler()),
                                context,
                                hasLiveReplays);
                    }));
        }
    }

    void onLaunched(Agent consensusModule) {
        log = new ReplicationInternals(consensusModule);
    }

    /** Reads the ready sockets, and returns the byte count. A follower that may not sync wakes the archive. */
    int receive() {
        int bytes = pump.receive();
        if (bytes > 0 && !isLeader) {
            wakeArchive();
        }
        return bytes;
    }

    /** Runs the consensus module after each read of the sockets, so that orders enter the log in arrival order. */
    int runConsensus(IntSupplier module) {
        long recordedBefore = recorded;
        recorded = log.recorded();
        int work = module.getAsInt();
        // Aeron's leader counts its own recorded position towards the quorum only one cycle after reading it.
        if (isLeader && recorded != recordedBefore) {
            work += module.getAsInt();
        }
        for (int bytes = pump.receiveNext(); bytes > 0; bytes = pump.receiveNext()) {
            work += bytes + module.getAsInt();
        }
        return work;
    }

    /** Sends what this duty cycle has written, and runs the media driver's maintenance if due. */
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

    /**
     * Whether the node's thread may sync the log itself. A leader whose last synced batch is not yet committed must not
     * block in the next sync, because that would delay the reports of the earlier batch.
     */
    private boolean mayBlock() {
        return isReady
                && !isHeavy
                && (!isLeader || node.commitPosition() >= recorded || pacer.releasedEnd() <= recorded);
    }

    /**
     * Ends a duty cycle, and may block in a sync. Call outside {@link DutyCycle#run}, as the last step: meanwhile the
     * archive's thread may run whole duty cycles, this method included.
     */
    int finishRound(long nowNs) {
        long commitPosition = node.commitPosition();
        isReady = node.isReady();
        isLeader = node.isLeader();
        isHeavy = load.isPresent(nowNs, node.commands());
        // A commit needs another duty cycle, because the throttle only learns of the commit then.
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

    /** Sleeps, spins or returns at once, given the last duty cycle's work count. Only for the node's thread. */
    void idle(int work, long nowNs) {
        isSpinning = node.config().threading() == Threading.AUTO
                && rest.isTrading()
                && node.times().cores().hasOwnCore();
        node.times().spinning(isSpinning);
        node.times().batchIntervalNs(isLeader ? interval.nanos() : 0);
        // One duty cycle usually finishes the work that woke the thread. Running another to make sure would delay the
        // next process on this core.
        boolean isFinished = isSelfContained
                && isReady
                && rest.isTrading()
                && work < SMALL_ROUND
                && log.recorded() == recorded
                && !hasLiveReplays.getAsBoolean();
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

    /** Sleeps in the way that suits the node's role and load. Returns false on timeout. */
    private boolean sleep(long timeoutMs) {
        isSelfContained = true;
        if (isCrowded && !isLeader && load.isSaturating()) {
            return pump.beforeSleep() > 0 || Sleeper.current().sleep(FOLLOWER_NAP_NS);
        }
        long remainingNs = pacer.remainingNs(System.nanoTime());
        if (remainingNs > 0 && committed >= pacer.releasedEnd() && pacer.lastLength() > SMALL_BATCH) {
            // Until the next batch is due, orders can wait in the socket, which keeps their arrival order.
            return Sleeper.current().sleep(remainingNs);
        }
        // Wake for each datagram: a small batch that is due then leaves with the next order, which waits for nothing.
        return pump.await(pump.isHolding() ? SHORTEST_SLEEP_MS : timeoutMs);
    }

    /** Moves the flow-control windows, or else sleeps briefly. For the node's owner, when no agent has work. */
    void awaitOthers() {
        if (pump.moveWindows() == 0) {
            pump.await(SHORTEST_SLEEP_MS);
        }
    }

    int serveStandIn() {
        return archive.serveStandIn();
    }

    /**
     * Returns the idle strategy with which the archive waits for the media driver. While the archive's thread runs the
     * node, no other thread runs the media driver, so the wait then uses {@code driving}.
     */
    IdleStrategy archiveWaits(IdleStrategy usual, IdleStrategy driving) {
        return archive.loan.withinRound(usual, driving);
    }

    /** Runs one duty cycle on the archive's thread, while the node's thread is blocked in a sync. */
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
