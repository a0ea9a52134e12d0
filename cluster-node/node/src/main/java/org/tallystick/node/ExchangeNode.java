package org.tallystick.node;

import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.service.Cluster;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;
import org.tallystick.base.JvmFlags;
import org.tallystick.base.OwnerOnly;
import org.tallystick.node.access.Gate;
import org.tallystick.node.consensus.ClockRule;
import org.tallystick.node.consensus.SteadyClock;
import org.tallystick.node.counters.NodeTimes;
import org.tallystick.node.driver.BatchInterval;
import org.tallystick.node.driver.SharedMemory;
import org.tallystick.node.log.ExpectedErrors;
import org.tallystick.node.log.NodeLog;
import org.tallystick.node.memory.MemoryWatch;
import org.tallystick.node.metrics.Health;
import org.tallystick.node.metrics.MetricsServer;
import org.tallystick.node.service.ExchangeService;
import org.tallystick.node.status.OwnStatus;
import org.tallystick.node.status.StatusServer;
import org.tallystick.node.status.TakeoverWatch;
import org.tallystick.node.storage.DataFolder;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Reseed;
import org.tallystick.node.storage.RestorePoint;
import org.tallystick.node.storage.Scrubber;
import org.tallystick.node.storage.StorageConfig;

/**
 * A node: media driver, archive, consensus module and service, which share one duty cycle or have their own threads.
 *
 * <p>One thread, the node's thread, calls {@link #onStart}, {@link #startAndLead}, {@link #doWork} and
 * {@link #onClose}. With threading {@code auto}, durability {@code disk} and a member list, {@link #doWork} may block
 * in a sync. If that stalls, the archive's thread calls {@link #doWork} in the meantime. Duty cycles never overlap, and
 * each sees all writes of the one before, but code within a duty cycle must not depend on the identity of its thread.
 * The other public methods may be called from any thread, unless they say otherwise. See
 * {@code docs/internals/threads.md}.
 */
public final class ExchangeNode implements Agent {
    /** Of a part within the wait of another: what it waits for comes at once, or not at all. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

    private final NodeConfig config;
    private final StorageConfig storageConfig;

    private final String aeronFolder;
    private final NodeLog log;
    private final ExpectedErrors expected;

    private final MemoryWatch memory;
    private final FailStop failStop;
    private final DutyCycle dutyCycle;
    private final Gate gate;
    private final NodeTimes times;
    private final NodeParts parts;
    private MetricsServer metrics;
    private InetAddress ownAddress;
    private StatusServer statusServer;
    private TakeoverWatch takeovers;
    private DataFolder folder;
    private SharedMemory sharedMemory;
    private NodeStorage storage;
    private SnapshotSchedule schedule;
    private PurgedLogWatch purgedLog;

    /** Only a node with a process of its own can wait for consent. */
    private ClockRule clockRule = new ClockRule(ClockRule.DEFAULT.maxOffsetNs(), 0);

    private ClockWatch clock;
    private boolean isCopied;
    private String loss;
    private boolean isScratch;
    private long beganNs;
    private long scrubRate = Scrubber.DEFAULT_RATE;
    private Duration maxBatchInterval = BatchInterval.DEFAULT_LONGEST;
    private volatile Scrubber scrubber;
    private volatile boolean isStarted;
    private volatile Duration startTime;
    private volatile String waiting;

    public ExchangeNode(NodeConfig config) {
        this(config, config.storage());
    }

    /** A node that has not started, and runs another service than the exchange. It puts nothing into the log itself. */
    public ExchangeNode(NodeConfig config, ServiceFactory service) {
        this(config, config.storage(), service, NodeLog.toSystemLogger(config.memberId()), false);
    }

    /**
     * A node of a process that starts it anew where that helps. It says what happens to it to a log, which stays open.
     * It takes over the page and the address that a wait before its start has left; each may be null. {@code isCopied}
     * is that of {@link EmptyStart}.
     */
    static ExchangeNode startedAnew(
            NodeConfig config,
            ServiceFactory service,
            NodeLog log,
            MetricsServer page,
            InetAddress own,
            boolean isCopied,
            NodeSettings settings) {
        ExchangeNode node = new ExchangeNode(config, config.storage(), service, log, true);
        node.metrics = page;
        node.ownAddress = own;
        node.isCopied = isCopied;
        node.clockRule = settings.clockRule();
        node.scrubRate = settings.scrubRate();
        node.maxBatchInterval = settings.maxBatchInterval();
        node.parts.placement = settings.placement();
        return node;
    }

    /** A node of a warm-up, whose data is in shared memory. It fails as soon as {@code isOver} holds. */
    static ExchangeNode scratch(NodeConfig config, NodeLog log, BooleanSupplier isOver) {
        ExchangeNode node = new ExchangeNode(config, config.storage(), null, log, true);
        node.isScratch = true;
        node.dutyCycle.add("the warm-up", 1, () -> {
            if (isOver.getAsBoolean()) {
                throw new CancellationException();
            }
            return 0;
        });
        return node;
    }

    public ExchangeNode(NodeConfig config, StorageConfig storageConfig) {
        this(config, storageConfig, null, NodeLog.toSystemLogger(config.memberId()), false);
    }

    private ExchangeNode(
            NodeConfig config,
            StorageConfig storageConfig,
            ServiceFactory otherService,
            NodeLog log,
            boolean isStartedAnew) {
        this.config = Objects.requireNonNull(config);
        this.storageConfig = Objects.requireNonNull(storageConfig);
        this.log = log;
        this.expected = new ExpectedErrors(log::info, log::warn, () -> waiting != null);
        this.gate = new Gate(config.access(), config.self(), log::warn);
        this.memory = isStartedAnew ? MemoryWatch.ofOwnProcess(log::warn) : MemoryWatch.ofSharedProcess(log::warn);
        this.failStop = new FailStop(this::onWarning, memory::adviceOn);
        this.dutyCycle = new DutyCycle(failStop, longestWait(config));
        this.aeronFolder = config.aeronFolder() == null
                ? SharedMemory.newFolder()
                : config.aeronFolder().toAbsolutePath().toString();
        this.times = new NodeTimes(nodesOnHost(), !config.threading().sleepsUntilWoken());
        this.parts = new NodeParts(this, otherService, dutyCycle, failStop, log, isStartedAnew);
    }

    /** The outer part sends the media driver no keep-alive meanwhile, and is given up after the stall timeout. */
    private static Duration longestWait(NodeConfig config) {
        Duration half = config.stallTimeout().dividedBy(2);
        return half.compareTo(LONGEST_WAIT) < 0 ? half : LONGEST_WAIT;
    }

    /** Launches all parts. Throws an {@link IllegalStateException} where it must not start: a port is taken, say. */
    @Override
    public void onStart() {
        startAfter(() -> true);
    }

    /** The same with a step between the checks and the launch. If that returns false, so does this, and the node is closed. */
    boolean startAfter(BooleanSupplier step) {
        beganNs = System.nanoTime();
        JvmFlags.checkNode();
        SharedMemory.removeOrphans();
        folder = DataFolder.take(config.folder());
        try {
            OwnerOnly.claimDirectory(folder.path());
            log.openFile(config.logFile());
            // Whoever holds the folder knows that the node that ran here is dead: its shared memory would stay for
            // ever.
            RunningFile.read(config.folder()).map(RunningFile::aeronFolder).ifPresent(SharedMemory::remove);
            ownAddress = isScratch
                    ? MachineCheck.checkWithoutDisk(config, Path.of(aeronFolder), null)
                    : MachineCheck.check(config, Path.of(aeronFolder), ownAddress);
            gate.onRoom(MachineCheck.measureRoom(config, Path.of(aeronFolder), log::warn));
            Membership membership = new Membership(config);
            membership.admit();
            launchMetrics();
            if (!config.isSharedMemoryAlone()) {
                takeovers = new TakeoverWatch(config, gate.fence(), log);
                takeovers.start();
                statusServer = StatusServer.launch(
                        new OwnStatus(config, gate, Path.of(aeronFolder), this::waiting).with(takeovers),
                        ownAddress,
                        log::warn);
            }
            sharedMemory = SharedMemory.take(aeronFolder);
            new RunningFile(ProcessHandle.current().pid(), config.memberId(), Path.of(aeronFolder))
                    .write(config.folder());
            storage = new NodeStorage(folder, config, storageConfig, failStop, log::warn);
            if (!isScratch) {
                membership.note();
            }
            clock = new ClockWatch(config, clockRule, new SteadyClock(), storage.atStart.logTime(), log, this::onClock);
            if (!step.getAsBoolean()) {
                onClose();
                return false;
            }
            List<LogEntries.Snapshot> snapshots = storage.logEntries().snapshots();
            schedule = new SnapshotSchedule(
                    config.snapshots(),
                    this,
                    snapshots.isEmpty() ? 0 : snapshots.get(0).logPosition(),
                    System.nanoTime());
            ExchangeService.readSchemas();
            if (!isScratch) {
                scrubber = new Scrubber(config.folder(), scrubRate, log::warn);
                scrubber.start();
            }
            launch(new NodeContexts(config, aeronFolder, folder, dutyCycle, gate, clock.ofDriver));
        } catch (IllegalStateException | NodeFailedException e) {
            onClose();
            throw e;
        } catch (Throwable e) {
            onClose();
            throw failure(e);
        }
        isStarted = true;
        if (config.members().size() > 1) {
            purgedLog = new PurgedLogWatch(this, storage, failStop);
            purgedLog.start();
        }
        return true;
    }

    /** Runs a task before the launch. Meanwhile the metrics page says that the node is alive, and why it is not ready. */
    void whileNotReady(String reason, Runnable task) {
        if (metrics != null) {
            metrics.onStarting(new Health(this::failure, System::nanoTime));
            metrics.onWaiting(reason);
        }
        task.run();
        launchMetrics();
    }

    /** Makes the node stop with this reason, unless it is null, rather than begin a new cluster. Before the start. */
    void forbidNewCluster(String reason) {
        loss = reason;
    }

    Duration maxBatchInterval() {
        return maxBatchInterval;
    }

    boolean hadLogAtStart() {
        return storage.atStart.logEnd() > 0;
    }

    /** For a client on this node's thread and media driver. The caller closes its Aeron client. */
    AeronCluster.Context clientContext() {
        return parts.clientContext();
    }

    /** Starts and drives the node until it leads; for a node that is alone. Throws as {@link #onStart} does. */
    public void startAndLead() {
        onStart();
        try {
            IdleStrategy idle = dutyCycle.idleStrategy();
            while (!isReady()) {
                idle.idle();
            }
        } catch (Throwable e) {
            onClose();
            throw failure(e);
        }
    }

    /** One round of everything; answers how much was done. Throws once something has failed. */
    @Override
    public int doWork() {
        try {
            long nowNs = System.nanoTime();
            schedule.poll(nowNs);
            if (clock.isDue(nowNs)) {
                parts.lookAtClock(nowNs);
                parts.publishCatchUp();
                if (scrubber != null) {
                    scrubber.onCommands(commands(), nowNs);
                }
            }
            int work = parts.run();
            if (!config.threading().isOneThread()) {
                return work;
            }
            long endNs = System.nanoTime();
            times.onRound(endNs - nowNs);
            return loop() == null ? work : work + loop().finishRound(endNs);
        } catch (Throwable e) {
            throw failure(e);
        }
    }

    /** Whether the last round made something that only the next one carries on, such as a message to be sent. */
    boolean isToBeContinued() {
        return dutyCycle.isToBeContinued();
    }

    /** Stops everything and removes the shared memory; the data folder stays. */
    @Override
    public void onClose() {
        close(false);
    }

    /** Announces the stop, and lets a leader hand over while it is still driven. Returns whether the node may close now. */
    boolean requestStop() {
        return parts.requestStop();
    }

    /** Closes a node that was told to stop, and lets the others know: they need not wait for a timeout. */
    void handOver() {
        close(isStarted && config.members().size() > 1);
    }

    private void close(boolean isHandover) {
        boolean wasLeader = isHandover && isLeader();
        isStarted = false;
        if (folder == null) {
            return;
        }
        ErrorHandler warn = e -> log.warn("while closing: " + e);
        CloseHelper.closeAll(warn, statusServer, takeovers, purgedLog);
        if (sharedMemory != null) {
            sharedMemory.endGuard();
        }
        parts.close(warn, isHandover, wasLeader);
        CloseHelper.closeAll(warn, times, scrubber, metrics, sharedMemory);
        metrics = null;
        RunningFile.delete(config.folder());
        CloseHelper.closeAll(warn, storage, folder);
        folder = null;
    }

    @Override
    public String roleName() {
        return "exchange-node-" + config.memberId();
    }

    public boolean isStarted() {
        return isStarted;
    }

    /** Whether it takes part in its cluster, as leader or as follower, and no election is under way. */
    public boolean isReady() {
        if (!isStarted || parts.isInElection()) {
            return false;
        }
        return startTime != null || completeStart();
    }

    /** Runs the steps that follow the first election, once. With dedicated threads, two callers may arrive together. */
    private synchronized boolean completeStart() {
        if (startTime == null) {
            // The note goes a round after the election. Stopped in between, the node would start as an empty one again.
            if (Reseed.hasStartedEmpty(config.folder())) {
                return false;
            }
            RestorePoint.advance(config.folder(), RestorePoint.Stage.JOINED);
            startTime = Duration.ofNanos(System.nanoTime() - beganNs);
            gate.onJoined();
            expected.onJoined(System.nanoTime());
            log.info("ready after " + startTime.toMillis() + " ms, durability " + config.durability());
        }
        return true;
    }

    public boolean isLeader() {
        return isReady() && parts.consensus().clusterNodeRoleCounter().get() == Cluster.Role.LEADER.code();
    }

    /** What a node that has started empty waits for; null for nothing. */
    public String waiting() {
        return waiting;
    }

    public NodeFailedException failure() {
        return failStop.failure();
    }

    /** How long it took until it took part in its cluster, null before it did. */
    public Duration startTime() {
        return startTime;
    }

    /** Folder of the media driver, where clients on this machine find it. */
    public String aeronFolder() {
        return aeronFolder;
    }

    /** Who may connect. */
    public Gate gate() {
        return gate;
    }

    public NodeConfig config() {
        return config;
    }

    /**
     * Asks for a snapshot, which all nodes take at the next place in the log; a follower asks its leader.
     * {@link #hasSnapshotSince} tells when it is done. On the node's own thread, where it is a member of a cluster. False
     * where the node does not run, has no leader, or works on an earlier request.
     */
    public boolean requestSnapshot() {
        if (!isStarted) {
            return false;
        }
        if (parts.ownConnection() != null && !isLeader()) {
            return parts.ownConnection().requestSnapshot();
        }
        return ClusterControl.ToggleState.SNAPSHOT.toggle(parts.consensus().controlToggleCounter());
    }

    /** Position up to which the log is committed, as far as this node knows. */
    public long commitPosition() {
        return isStarted ? parts.consensus().commitPositionCounter().get() : 0;
    }

    /** Commands since the start; of another service, an estimate from its log. Where one thread drives all, for that thread. */
    long commands() {
        return parts.commands();
    }

    /** Null unless the node sleeps until it is woken. */
    EventLoop loop() {
        return parts.loop();
    }

    /** Snapshots since the start; the last may still be on its way to the archive. */
    public long snapshots() {
        return isStarted ? parts.consensus().snapshotCounter().get() : 0;
    }

    /** Whether there are more {@link #snapshots} than so many, and the last is written to its end. */
    public boolean hasSnapshotSince(long count) {
        return snapshots() > count && !isWritingSnapshot();
    }

    boolean isWritingSnapshot() {
        return storage.logEntries().hasUnfinished();
    }

    /** The node's counters and Aeron's, while it runs. */
    public CountersReader counters() {
        return parts.consensus().aeron().countersReader();
    }

    /** Rounds made, those while a part waited included. */
    long rounds() {
        return dutyCycle.rounds();
    }

    NodeTimes times() {
        return times;
    }

    /** Whether the host has more members than cores. */
    boolean isHostCrowded() {
        return nodesOnHost() > Runtime.getRuntime().availableProcessors();
    }

    /** Members with this node's host name, itself included. */
    int nodesOnHost() {
        long members = config.members().stream()
                .filter(member -> member.host().equals(config.self().host()))
                .count();
        return (int) Math.max(1, members);
    }

    ClockWatch clock() {
        return clock;
    }

    MemoryWatch memory() {
        return memory;
    }

    /** Port of the metrics page, 0 where there is none. */
    int metricsPort() {
        return metrics == null ? 0 : metrics.port();
    }

    private void launchMetrics() {
        Health health = new Health(this::failure, this::rounds);
        if (metrics != null) {
            metrics.onStarting(health);
        } else if (config.metricsAddress() != null) {
            metrics = MetricsServer.launch(
                    config.metricsAddress(), config.isOpenNetwork(), config.memberId(), config.diskRoom(), health);
            log.info("metrics page on port " + metrics.port());
        }
    }

    private void launch(NodeContexts contexts) throws IOException {
        // The folder itself may be a mount point of another user.
        OwnerOnly.claimDirectory(folder.archive());
        parts.launchDriver(contexts, ownAddress);
        sharedMemory.guard(loss -> failStop.fail("the check of its shared memory", loss));
        if (metrics != null) {
            metrics.onDriverStarted(Path.of(aeronFolder));
        }
        parts.launchOthers(contexts, storage, new EmptyStart(config, isCopied, loss, failStop, log, this::onWaiting));
    }

    private void onClock(String warning, boolean isWaiting) {
        if (metrics != null) {
            metrics.onClock(warning, isWaiting);
        }
    }

    private void onWaiting(String reason) {
        waiting = reason;
        if (metrics != null) {
            metrics.onWaiting(reason);
        }
    }

    private void onWarning(String part, Throwable error) {
        if (!expected.explain(error, System.nanoTime())) {
            log.warn(part + ": " + error);
        }
        if (scrubber != null) {
            scrubber.onError(error);
        }
    }

    private NodeFailedException failure(Throwable thrown) {
        NodeFailedException first = failStop.failure();
        return first != null ? first : failStop.describe("its start or duty cycle", thrown);
    }
}
