package org.tallystick.node.driver;

import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.IpcPublication;
import io.aeron.driver.PublicationImage;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.agrona.concurrent.Agent;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.internal.Doorbell;
import org.tallystick.node.internal.DriverStreams;

/**
 * Decides when an archive that has its own thread runs, and on which thread. It runs when a stream that it reads has grown. Small
 * batches on a fast disk are {@linkplain ArchiveLoan recorded by the node's thread}; for all else the archive's is woken.
 */
public final class ArchiveTurns {
    /** Events that nobody reads are recorded with the log, or once for every 256 KiB. */
    private static final int UNREAD_EVENTS_SHIFT = 18;

    /** Beside a longer sync, two context switches cost little, and the node has better things to do than wait. */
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
    private long lastData;
    private long lastOther;
    private boolean needsConductor;
    private boolean isDue;
    private long lastTurnNs;
    private int slowTurns;
    private long retryNs = System.nanoTime();

    /** The archive's thread listens to the bell. */
    public ArchiveTurns(DriverPump pump, Doorbell bell, Runnable nodeRound) {
        this.pump = pump;
        this.streams = pump.streams;
        this.bell = bell;
        loan = new ArchiveLoan(this::runArchive, nodeRound, bell);
    }

    /** Call it before the archive's thread starts. */
    public void onLaunch(Agent archive, IntSupplier moveData, Archive.Context itsContext) {
        conductor = archive;
        dataRound = moveData;
        context = itsContext;
    }

    /** A part of the node's round that works only for a stand-in, whose round may be waiting for its own archive. */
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
                data += DriverStreams.written(stream) >> (hasReplays() ? 0 : UNREAD_EVENTS_SHIFT);
            } else {
                other += DriverStreams.written(stream);
            }
        }
        isDue |= data != lastData;
        needsConductor |= other != lastOther;
        lastData = data;
        lastOther = other;
    }

    private boolean hasReplays() {
        return context != null && context.replaySessionCounter().get() > 0;
    }

    /** A replay may have waited for the room that a window has gained. */
    public void onWindowsMoved() {
        isDue |= hasReplays();
    }

    /** Leaves any new work to the archive's thread. {@code logEnd} is how far a leader has released its log. */
    public void wake(long logEnd) {
        findWork(logEnd);
        if (isDue || needsConductor) {
            ring();
        }
    }

    /** Does any new work on this thread if it can, between two rounds of the node. Returns the work count. */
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

    /** The last {@link #run} has synced the log. */
    public void onSynced() {
        slowTurns = lastTurnNs > SLOW_NS ? slowTurns + 1 : 0;
        if (slowTurns >= SLOW_IN_A_ROW) {
            retryNs = System.nanoTime() + RETRY_NS;
        }
    }
}
