package org.tallystick.node.driver;

import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.IpcPublication;
import io.aeron.driver.PublicationImage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.agrona.concurrent.Agent;
import org.tallystick.base.Doorbell;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.node.internal.DriverStreams;

/**
 * Decides when an archive that has its own thread runs, and on which thread. The archive runs when a stream that it
 * reads has grown. {@link #run} records {@linkplain ArchiveLoan on the node's thread} while the disk is fast.
 * {@link #wake} and control requests wake the archive's thread. Only for the thread that owns the node.
 */
public final class ArchiveTurns {
    /** Without a live replay, events are recorded along with the log, or else once for every 256 KiB. */
    private static final int UNREAD_EVENTS_SHIFT = 18;

    /** Next to a longer sync, two context switches cost little, and blocking the node costs more. */
    private static final long SLOW_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final int SLOW_IN_A_ROW = 8;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int LOG = ConsensusModule.Configuration.logStreamId();
    private static final int INGRESS = AeronCluster.Configuration.ingressStreamId();
    private static final int CONSENSUS = ConsensusModule.Configuration.consensusStreamId();

    public final ArchiveLoan loan;

    private final DriverPump pump;
    private final DriverStreams streams;
    private final Doorbell bell;
    private Agent conductor;
    private IntSupplier dataRound;
    private Archive.Context context;
    private BooleanSupplier hasLiveReplays = () -> false;
    private long lastData;
    private long lastOther;
    private boolean needsConductor;
    private boolean isDue;
    private long lastTurnNs;
    private int slowTurns;
    private long retryNs = System.nanoTime();

    /** {@code bell} wakes the archive's thread, which runs {@code nodeRound} while standing in. */
    public ArchiveTurns(DriverPump pump, Doorbell bell, Runnable nodeRound) {
        this.pump = pump;
        this.streams = pump.streams;
        this.bell = bell;
        loan = new ArchiveLoan(this::runArchive, nodeRound, bell);
    }

    /**
     * Call before the archive's thread starts. {@code moveData} runs the recordings and replays once. {@code isReplaying}
     * tells whether a replay may be waiting for each batch's events.
     */
    public void onLaunch(Agent archive, IntSupplier moveData, Archive.Context itsContext, BooleanSupplier isReplaying) {
        hasLiveReplays = isReplaying;
        conductor = archive;
        dataRound = moveData;
        context = itsContext;
    }

    /**
     * Runs the archive within a stand-in's duty cycle once the stalled sync has returned, and otherwise does nothing.
     * That duty cycle may be waiting for the archive, which no other thread would run.
     */
    public int serveStandIn() {
        try {
            return loan.ownsBoth() ? conductor.doWork() : 0;
        } catch (Exception e) {
            context.countedErrorHandler().onError(e);
            return 0;
        }
    }

    private int runArchive() {
        return dataRound.getAsInt();
    }

    /** Detects new work by comparing sums of stream positions: one for data to record, one for the conductor. */
    @SuppressWarnings("PMD.ForLoopCanBeForeach") // An iterator would allocate.
    private void findWork(long logEnd) {
        long data = logEnd;
        long other = pump.changes();
        for (int i = 0; i < streams.images.size(); i++) {
            PublicationImage image = streams.images.get(i);
            if (image.streamId() == LOG) {
                data += DriverStreams.received(image);
            } else if (image.streamId() != INGRESS && image.streamId() != CONSENSUS) {
                other += DriverStreams.received(image);
            }
        }
        for (int i = 0; i < streams.localPublications.size(); i++) {
            IpcPublication stream = streams.localPublications.get(i);
            if (stream.streamId() == EventStreamFormat.STREAM_ID) {
                data += DriverStreams.written(stream) >> (hasLiveReplays.getAsBoolean() ? 0 : UNREAD_EVENTS_SHIFT);
            } else {
                other += DriverStreams.written(stream);
            }
        }
        isDue |= data != lastData;
        needsConductor |= other != lastOther;
        lastData = data;
        lastOther = other;
    }

    /** Marks the archive as due if a replay is active, which may have been waiting for flow control. */
    public void onWindowsMoved() {
        isDue |= context != null && context.replaySessionCounter().get() > 0;
    }

    /** Wakes the archive's thread if there is new work. {@code logEnd} is how far a leader has released the log. */
    public void wake(long logEnd) {
        findWork(logEnd);
        if (isDue || needsConductor) {
            ring();
        }
    }

    /**
     * Records and replays new data on the calling thread if possible, and wakes the archive's thread for the rest. Call
     * between two duty cycles of the node. May block in a sync. Returns the work count.
     */
    public int run(long logEnd) {
        findWork(logEnd);
        int work = 0;
        if (isDue) {
            long beganNs = System.nanoTime();
            work = beganNs - retryNs < 0 ? ArchiveLoan.BUSY : loan.borrow();
            lastTurnNs = System.nanoTime() - beganNs;
            isDue = work > 0;
        }
        if (work == ArchiveLoan.BUSY || needsConductor) {
            ring();
        }
        return Math.max(0, work);
    }

    private void ring() {
        isDue = false;
        needsConductor = false;
        bell.ring();
    }

    /** Notes that the last {@link #run} synced the log. Several slow syncs in a row suspend borrowing. */
    public void onSynced() {
        slowTurns = lastTurnNs > SLOW_NS ? slowTurns + 1 : 0;
        if (slowTurns >= SLOW_IN_A_ROW) {
            retryNs = System.nanoTime() + RETRY_NS;
        }
    }
}
