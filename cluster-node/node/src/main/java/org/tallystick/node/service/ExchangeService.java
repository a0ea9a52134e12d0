package org.tallystick.node.service;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.CommandValidator;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.bundle.internal.BundledRows;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.session.ReportBacklogs;
import org.tallystick.node.FailStop;
import org.tallystick.node.NodeStorage;
import org.tallystick.node.access.Gate;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.driver.DriverNotices;
import org.tallystick.node.memory.MemoryWatch;
import org.tallystick.node.storage.EventStreamPoint;
import org.tallystick.node.storage.RestoreMarker;

/**
 * The engine as a clustered service: hands it what the log says, in log order, and carries away what it answers. All that
 * changes a result is in the engine; here are Aeron's rules, the recording of the event stream, egress and snapshots.
 *
 * <p>Whatever a callback throws stops the node: the engine may have been left between two states.
 */
public final class ExchangeService implements ClusteredService {
    private static final String PART = "the exchange service";
    /** Aeron bounds the entries of a round, and not the commands in them. */
    private static final int COMMANDS_A_TURN = 1000;

    private final AeronArchive.Context archiveContext;
    private final NodeStorage storage;
    private final FailStop failStop;
    private final Gate gate;
    private final Consumer<ExchangeEngine> afterTimer;
    private final int memberId;
    private final boolean isOnOwnThread;
    private final MemoryWatch memory;
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer principal = new UnsafeBuffer(0, 0);
    private Cluster cluster;
    private Egress egress;
    private EventPublication events;
    private ExchangeEngine engine;
    private HighWaterMarkSampler marks;
    private SnapshotRetention retention;
    private SlicedSnapshots snapshots;
    private ServiceWatch watch;
    private ServiceTimer timer;
    private TimeListener times = (termId, logPosition, logTimeNs, applied, counters) -> {};
    private boolean isInFrame;
    private boolean hasRestoredConnections;
    /** Commands of bundles since the other parts of the node last had a turn, beyond one for each entry. */
    private int commandsOfRound;

    /** Written by one thread. */
    private volatile long firings;

    /** The same with the node's watch over its memory. */
    public ExchangeService(
            AeronArchive.Context archiveContext,
            NodeStorage storage,
            FailStop failStop,
            Gate gate,
            Consumer<ExchangeEngine> afterTimer,
            int memberId,
            boolean isOnOwnThread,
            MemoryWatch memory) {
        this.memory = memory;
        this.archiveContext = archiveContext;
        this.storage = storage;
        this.failStop = failStop;
        this.gate = gate;
        this.afterTimer = afterTimer;
        this.memberId = memberId;
        this.isOnOwnThread = isOnOwnThread;
    }

    /**
     * Reads the schemas and the dictionary, as the first engine of a process would. Call it before Aeron starts: nothing
     * keeps Aeron's client alive while {@link #onStart} builds the engine, and a busy machine can exceed its timeout.
     */
    public static void readSchemas() {
        CommandValidator.ofRules(Rules.NEWEST.version());
        WireSchema.snapshot();
    }

    @Override
    public void onStart(Cluster cluster, Image snapshotImage) {
        guarded(() -> start(cluster, snapshotImage));
    }

    @Override
    public void onSessionOpen(ClientSession session, long timestamp) {
        guarded(() -> {
            byte[] name = session.encodedPrincipal();
            principal.wrap(name);
            egress.onOpened(session);
            engine.onConnectionOpen(session.id(), timestamp, cluster.logPosition(), principal, 0, name.length);
            gate.throttle().onConnection(engine, session.id());
            gate.sweepSoon();
            RejectedConnections.closeOldest(cluster, engine);
            egress.drain();
            watch.onConnection();
        });
    }

    @Override
    public void onSessionClose(ClientSession session, long timestamp, CloseReason closeReason) {
        guarded(() -> {
            egress.onClosed(session.id());
            egress.drainHeld();
            engine.onConnectionClose(session.id(), timestamp, cluster.logPosition());
            gate.throttle().onClosed(session.id());
            egress.drain();
            watch.onConnection();
        });
    }

    /** One message of a client, as a view of its own: Aeron's buffer holds the neighbours, too. */
    @Override
    public void onSessionMessage(
            ClientSession session, long timestamp, DirectBuffer buffer, int offset, int length, Header header) {
        failStop.check();
        try {
            long began = watch.beginMessage();
            long commandsBefore = engine.counts().commands();
            message.wrap(buffer, offset, length);
            // The driver sends nothing before its turn, so the reports of consecutive rows can share bundles.
            boolean holdsReports = !isOnOwnThread && BundledRows.isRows(message, 0, length);
            if (!holdsReports) {
                egress.drainHeld();
            }
            engine.onCommand(session.id(), timestamp, cluster.logPosition(), message, 0, length);
            if (!holdsReports) {
                egress.drain();
            }
            gate.throttle().onApplied(cluster.logPosition());
            int commands = (int) (engine.counts().commands() - commandsBefore);
            watch.endMessage(began, commands);
            commandsOfRound += commands - 1;
            if (commandsOfRound >= COMMANDS_A_TURN) {
                egress.drainHeld();
                giveWay();
            }
        } catch (Throwable e) {
            throw failStop.fail(PART, e);
        }
    }

    @Override
    public void onTimerEvent(long correlationId, long timestamp) {
        failStop.check();
        try {
            if (RestoreMarker.isMarker(correlationId)) {
                engine.onRestore(
                        timestamp,
                        cluster.logPosition(),
                        RestoreMarker.isOfShard(correlationId),
                        RestoreMarker.takeoverId(correlationId));
                hasRestoredConnections = true;
                gate.fence().follow(engine);
                return;
            }
            if (!ServiceTimer.isOwn(correlationId)) {
                throw new IllegalStateException("timer " + correlationId);
            }
            firings = firings + 1;
            long beganNs = System.nanoTime();
            long logPosition = cluster.logPosition();
            egress.drainHeld();
            engine.onTimer(timestamp, logPosition);
            gate.throttle().onApplied(logPosition);
            gate.throttle().followLimits(engine);
            egress.drainAll();
            gate.sweep(cluster);
            hasRestoredConnections = hasRestoredConnections && RejectedConnections.closeAll(cluster, engine);
            RejectedConnections.closeOldest(cluster, engine);

            long recordingLag = events.position() - events.recordedPosition();
            events.limitUnforced();
            marks.onTimer(logPosition);
            retention.onTimer();
            watch.onSnapshotCopy(snapshots.prepare());
            watchMemory();
            gate.fence().onTimer(engine);
            gate.role().onTimer(cluster.role() == Cluster.Role.LEADER, timestamp, System.currentTimeMillis());
            watch.onSite(engine, gate.fence());
            afterTimer.accept(engine);
            int connections = cluster.clientSessions().size();
            watch.onForeignMessages(gate.foreignMessages());
            watch.onThrottle(gate.throttle());
            gate.room().connections().onTimer(cluster, engine);
            watch.onRoom(gate.room());
            watch.onTime(times, logPosition, timestamp, engine);
            DriverNotices.readAll(cluster.aeron());
            watch.onTimer(beganNs, logPosition, connections, engine, egress, recordingLag);
            timer.schedule(timestamp);
        } catch (Throwable e) {
            throw failStop.fail(PART, e);
        }
    }

    /** A leader was elected, or the node started: the first place where a timer may be scheduled, on every node. */
    @Override
    public void onNewLeadershipTermEvent(
            long leadershipTermId,
            long logPosition,
            long timestamp,
            long termBaseLogPosition,
            int leaderMemberId,
            int logSessionId,
            TimeUnit timeUnit,
            int appVersion) {
        guarded(() -> {
            if (timeUnit != TimeUnit.NANOSECONDS) {
                throw new IllegalStateException("the log's clock counts " + timeUnit + ", not nanoseconds");
            }
            marks.onNewTerm(leadershipTermId, logSessionId);
            engine.onNewTerm(timestamp, logPosition);
            gate.fence().follow(engine);
            watch.onSite(engine, gate.fence());
            watch.afterNewTerm(engine);
            watch.onLeadership(leadershipTermId, leaderMemberId);
            gate.sweepSoon();
            egress.drain();
            timer.schedule(timestamp);
        });
    }

    @Override
    public void onTakeSnapshot(ExclusivePublication publication) {
        guarded(() -> {
            long beganNs = System.nanoTime();
            events.flush();
            snapshots.take(publication, cluster.logPosition(), events.position(), cluster.idleStrategy());
            watch.onSnapshotPause(beganNs);
        });
    }

    @Override
    public int doBackgroundWork(long nowNs) {
        if (snapshots == null) {
            return 0;
        }
        retention.poll(nowNs);
        try {
            return snapshots.poll(nowNs);
        } catch (Throwable e) {
            throw failStop.fail(PART, e);
        }
    }

    @Override
    public void onRoleChange(Cluster.Role newRole) {
        guarded(() -> egress.onRole(newRole));
    }

    @Override
    public void onTerminate(Cluster cluster) {
        if (events != null) {
            try {
                if (failStop.failure() == null) {
                    events.flush();
                    marks.onEnd(cluster.logPosition());
                    snapshots.finish();
                    egress.close();
                }
            } finally {
                CloseHelper.closeAll(snapshots, retention, events);
                events = null;
            }
        }
    }

    /** Sends requests for the timer and reports that are due; Aeron's own place for such work allows no sending. */
    public int betweenCallbacks() {
        commandsOfRound = 0;
        try {
            return egress == null ? 0 : timer.sendOwed() + egress.drain();
        } catch (Throwable e) {
            throw failStop.fail(PART, e);
        }
    }

    /** Firings of the timer since the start, those of the replay included. For any thread. */
    public long firings() {
        return firings;
    }

    /** Messages of clients since the start, each of a bundle counted. For the service's thread. */
    public long commands() {
        return engine == null ? 0 : engine.counts().commands();
    }

    /** Whether it is in the middle of a message, and drives the other parts from there. For those parts. */
    public boolean isInFrame() {
        return isInFrame;
    }

    /** Call it before the service starts. */
    public void reportTimesTo(TimeListener listener) {
        times = listener;
    }

    /** Sets a counter that the service never writes, from any thread. It does nothing before the service has started. */
    public void setCounter(NodeCounter counter, long value) {
        ServiceWatch started = watch;
        if (started != null) {
            started.set(counter, value);
        }
    }

    public void onStall() {
        watch.onStall();
    }

    private void start(Cluster cluster, Image snapshotImage) {
        this.cluster = cluster;
        watch = new ServiceWatch(cluster.aeron(), memberId, gate::refusals);
        SnapshotLoader snapshot = new SnapshotLoader();
        timer = new ServiceTimer(cluster, isOnOwnThread);
        egress =
                new Egress(cluster, gate, ReportBacklogs.offHeap(memory.limits().backlogFor(storage.reportBacklog)));
        // Frames come only with commands, when the stream is open.
        engine = new ExchangeEngine(this::onFrame, egress, new SecureRandom().nextLong());
        egress.engine(engine);
        if (snapshotImage != null) {
            long beganNs = System.nanoTime();
            snapshot.read(
                    snapshotImage, engine, storage.atStart.snapshotOrders(), cluster.idleStrategy(), this::watchMemory);
            watch.onSnapshotLoaded(beganNs, cluster.logPosition());
            if (engine.hasGenesis()) {
                gate.fence().follow(engine);
            }
        }
        archiveContext.aeron(cluster.aeron()).ownsAeronClient(false);
        events = new EventPublication(
                cluster.aeron(),
                archiveContext,
                storage,
                new EventStreamPoint(snapshot.eventStreamPosition(), engine.eventSeq(), engine.runningHash()),
                cluster.idleStrategy());
        marks = new HighWaterMarkSampler(storage, cluster.aeron().countersReader(), engine, events);
        retention = new SnapshotRetention(storage, archiveContext);
        snapshots = new SlicedSnapshots(
                engine,
                archiveContext,
                events.archiveId(),
                storage.logEntries(),
                Math.min(storage.snapshotCopyLength, memory.limits().direct() / 2),
                storage::areEventsForced,
                this::onSnapshotWhole,
                this::giveWay);
        if (snapshotImage != null) {
            marks.onSnapshotLoaded(cluster.logPosition());
            cluster.forEachClientSession(session -> gate.throttle().onConnection(engine, session.id()));
            egress.resume();
        }
    }

    private void onFrame(DirectBuffer buffer, int offset, int length) {
        isInFrame = true;
        events.onFrame(buffer, offset, length);
        isInFrame = false;
    }

    private void giveWay() {
        commandsOfRound = 0;
        isInFrame = true;
        events.giveWay();
        isInFrame = false;
    }

    private void watchMemory() {
        memory.poll(engine, System.nanoTime());
        watch.onMemory(memory);
    }

    private void onSnapshotWhole(long logPosition, long bytes) {
        retention.onSnapshot(logPosition);
        watch.onSnapshotWhole(logPosition, bytes);
    }

    /** For rare callbacks: each call allocates. */
    private void guarded(Runnable callback) {
        failStop.check();
        try {
            callback.run();
        } catch (Throwable e) {
            throw failStop.fail(PART, e);
        }
    }
}
