package org.tallystick.node;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.IntSupplier;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;
import org.tallystick.codecs.JvmFlags;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.node.access.ArchiveGuard;
import org.tallystick.node.access.Gate;
import org.tallystick.node.access.IngressGuard;
import org.tallystick.node.consensus.BlockReporter;
import org.tallystick.node.consensus.LogGuard;
import org.tallystick.node.consensus.OwnConnection;
import org.tallystick.node.consensus.RulesStatement;
import org.tallystick.node.consensus.TermGuard;
import org.tallystick.node.driver.DatagramWait;
import org.tallystick.node.driver.DriverRounds;
import org.tallystick.node.driver.LastDatagrams;
import org.tallystick.node.driver.SharedMemory;
import org.tallystick.node.log.NodeLog;
import org.tallystick.node.memory.MemoryWatch;
import org.tallystick.node.metrics.Health;
import org.tallystick.node.metrics.MetricsServer;
import org.tallystick.node.service.ExchangeService;
import org.tallystick.node.status.OwnStatus;
import org.tallystick.node.status.StatusServer;
import org.tallystick.node.storage.DataFolder;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.LostLog;
import org.tallystick.node.storage.StorageConfig;

/**
 * A node: media driver, archive, consensus module and service, all driven by one thread, or each by its own. {@link
 * #onStart}, {@link #doWork} and {@link #onClose} belong to one thread, everything else may be called from any.
 */
public final class ExchangeNode implements Agent {
    /** Rounds of the node for one of the media driver, where only shared memory is used and it has little to do. */
    private static final int DRIVER_EVERY = 8;

    /** Of a part within the wait of another: what it waits for comes at once, or not at all. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

    private static final String DRIVER = "the media driver";
    private static final String ARCHIVE = "the archive";
    private static final String SERVICE = "the service container";
    /** Of the log, for an order that travels alone. */
    private static final int BYTES_A_COMMAND = 128;

    private static final int RESEED_EVERY = 1024;
    private static final int RULES_EVERY = 8;
    private static final String CONSENSUS = "the consensus module";
    private static final String OWN_CONNECTION = "the node's own connection";

    private final NodeConfig config;
    private final StorageConfig storageConfig;

    /** Null for the exchange. */
    private final ServiceFactory otherService;

    private final String aeronFolder;
    private final NodeLog log;

    /** Whether somebody starts it again after a {@link StartAnewException}. */
    private final boolean isStartedAnew;

    private final MemoryWatch memory;
    private final FailStop failStop;
    private final DutyCycle dutyCycle;
    private final Gate gate;
    private MetricsServer metrics;
    private InetAddress ownAddress;
    private StatusServer statusServer;
    private DataFolder folder;
    private SharedMemory sharedMemory;
    private NodeStorage storage;
    private MediaDriver driver;

    /** Null where the driver has threads, or only shared memory, which takes all that has come in one round. */
    private DriverRounds driverRounds;

    private Archive archive;
    private ClusteredServiceContainer container;
    private ConsensusModule consensusModule;

    /** Null for another service. */
    private ExchangeService exchangeService;

    private OwnConnection ownConnection;
    private BlockReporter blocks;
    private RulesStatement rules;
    private SnapshotSchedule schedule;
    private PurgedLogWatch purgedLog;
    private boolean isCopied;
    private long beganNs;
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
            boolean isCopied) {
        ExchangeNode node = new ExchangeNode(config, config.storage(), service, log, true);
        node.metrics = page;
        node.ownAddress = own;
        node.isCopied = isCopied;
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
        this.isStartedAnew = isStartedAnew;
        this.config = Objects.requireNonNull(config);
        this.storageConfig = Objects.requireNonNull(storageConfig);
        this.otherService = otherService;
        this.log = log;
        this.gate = new Gate(config.access(), config.self(), log::warn);
        this.memory = isStartedAnew ? MemoryWatch.ofOwnProcess(log::warn) : MemoryWatch.ofSharedProcess(log::warn);
        this.failStop = new FailStop((part, e) -> log.warn(part + ": " + e), memory::adviceOn);
        this.dutyCycle = new DutyCycle(failStop, longestWait(config));
        this.aeronFolder = config.aeronFolder() == null
                ? SharedMemory.newFolder()
                : config.aeronFolder().toAbsolutePath().toString();
    }

    /** The outer part sends the media driver no keep-alive meanwhile, and is given up after the stall timeout. */
    private static Duration longestWait(NodeConfig config) {
        Duration half = config.stallTimeout().dividedBy(2);
        return half.compareTo(LONGEST_WAIT) < 0 ? half : LONGEST_WAIT;
    }

    /** Launches all parts. Throws an {@link IllegalStateException} where it must not start: a port is taken, say. */
    @Override
    public void onStart() {
        beganNs = System.nanoTime();
        JvmFlags.checkNode();
        SharedMemory.removeOrphans();
        folder = DataFolder.take(config.folder());
        try {
            log.openFile(config.logFile());
            // Whoever holds the folder knows that the node that ran here is dead: its shared memory would stay for
            // ever.
            RunningFile.read(config.folder()).map(RunningFile::aeronFolder).ifPresent(SharedMemory::remove);
            ownAddress = MachineCheck.check(config, Path.of(aeronFolder), ownAddress);
            launchMetrics();
            if (!config.isSharedMemoryAlone()) {
                statusServer = StatusServer.launch(
                        new OwnStatus(config, gate, Path.of(aeronFolder), this::waiting), ownAddress, log::warn);
            }
            sharedMemory = SharedMemory.take(aeronFolder);
            new RunningFile(ProcessHandle.current().pid(), config.memberId(), Path.of(aeronFolder))
                    .write(config.folder());
            storage = NodeStorage.open(folder, config, storageConfig, failStop, log::warn);
            List<LogEntries.Snapshot> snapshots = storage.logEntries().snapshots();
            schedule = new SnapshotSchedule(
                    config.snapshots(),
                    this,
                    snapshots.isEmpty() ? 0 : snapshots.get(0).logPosition(),
                    System.nanoTime());
            ExchangeService.readSchemas();
            launch(new NodeContexts(config, aeronFolder, folder, dutyCycle.idleStrategy(), gate));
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
            schedule.poll(System.nanoTime());
            int work = dutyCycle.run();
            if (driverRounds != null) {
                driverRounds.onRound(work);
            }
            return work;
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
        close(null);
    }

    /** Closes a node that was told to stop, and lets the others know: they need not wait for a timeout. */
    void handOver() {
        close(isStarted && config.members().size() > 1 ? new LastDatagrams(driver) : null);
    }

    private void close(LastDatagrams last) {
        boolean wasLeader = last != null && isLeader();
        isStarted = false;
        if (folder == null) {
            return;
        }
        ErrorHandler warn = e -> log.warn("while closing: " + e);
        dutyCycle.beginClosing(DRIVER, ARCHIVE);
        CloseHelper.closeAll(warn, statusServer, purgedLog, rules, ownConnection);
        CloseHelper.close(warn, container);
        if (wasLeader) {
            CloseHelper.close(warn, last::sendData);
        }
        CloseHelper.close(warn, consensusModule);
        if (wasLeader) {
            CloseHelper.close(warn, last::sendEnds);
        }
        dutyCycle.end();
        CloseHelper.closeAll(warn, archive, last == null ? null : last::sendEnds, driver, metrics, sharedMemory);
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
        if (!isStarted || ElectionState.get(consensusModule.context().electionStateCounter()) != ElectionState.CLOSED) {
            return false;
        }
        if (startTime == null) {
            startTime = Duration.ofNanos(System.nanoTime() - beganNs);
            gate.onJoined();
            log.info("ready after " + startTime.toMillis() + " ms, durability " + config.durability());
        }
        return true;
    }

    public boolean isLeader() {
        return isReady() && consensusModule.context().clusterNodeRoleCounter().get() == Cluster.Role.LEADER.code();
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
        if (ownConnection != null && !isLeader()) {
            return ownConnection.requestSnapshot();
        }
        return ClusterControl.ToggleState.SNAPSHOT.toggle(
                consensusModule.context().controlToggleCounter());
    }

    /** Position up to which the log is committed, as far as this node knows. */
    public long commitPosition() {
        return isStarted ? consensusModule.context().commitPositionCounter().get() : 0;
    }

    /** Commands since the start; of another service, an estimate from its log. Where one thread drives all, for that thread. */
    long commands() {
        return exchangeService == null ? commitPosition() / BYTES_A_COMMAND : exchangeService.commands();
    }

    DatagramWait datagrams() {
        return new DatagramWait(driver.context());
    }

    /** Snapshots since the start; the last may still be on its way to the archive. */
    public long snapshots() {
        return isStarted ? consensusModule.context().snapshotCounter().get() : 0;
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
        return consensusModule.context().aeron().countersReader();
    }

    /** Rounds made, those while a part waited included. */
    long rounds() {
        return dutyCycle.rounds();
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

    /** Each part is driven from its launch on, because the next one's launch waits for it. */
    private void launch(NodeContexts contexts) {
        driver = MediaDriver.launch(contexts.driver(failStop.network(DRIVER), ownAddress, log::warn));
        if (metrics != null) {
            metrics.onDriverStarted(Path.of(aeronFolder));
        }
        AgentInvoker driverInvoker = driver.sharedAgentInvoker();
        if (driverInvoker != null && config.isSharedMemoryAlone()) {
            dutyCycle.addServing(DRIVER, DRIVER_EVERY, step(driverInvoker, driverInvoker::invoke));
        } else if (driverInvoker != null) {
            driverRounds = new DriverRounds(driverInvoker);
            dutyCycle.addServing(DRIVER, 1, step(driverInvoker, driverRounds::run));
        }

        Aeron archiveAeron = contexts.archiveAeron(driverInvoker, failStop.tolerant(ARCHIVE));
        archive = ArchiveGuard.launch(
                contexts.archive(archiveAeron, failStop.tolerant(ARCHIVE)), gate, NodeContexts.ownStreams()::contains);
        AgentInvoker archiveInvoker = archive.invoker();
        if (archiveInvoker != null) {
            dutyCycle.addServing(ARCHIVE, 1, step(archiveInvoker, archiveInvoker::invoke));
        }

        if (!config.isSharedMemoryAlone() && otherService == null) {
            ownConnection = connect(contexts, NodePrincipal.of(config.memberId()));
            blocks = new BlockReporter(
                    ownConnection, config.memberId(), config.members().size());
            dutyCycle.add(OWN_CONNECTION, 1, this::pollOwnConnection);
        }

        rules = new RulesStatement(
                config.memberId(),
                Math.max(1, config.members().size()),
                config.maxConnections(),
                principal -> connect(contexts, principal));
        ErrorHandler serviceErrors = failStop.strict(SERVICE);
        ClusteredService clusteredService = newService(contexts.archiveClient(NodeContexts.EVENTS_ARCHIVE_STREAM_ID));
        Aeron serviceAeron = contexts.aeron("service", driverInvoker, serviceErrors);
        ClusteredServiceContainer.Context service =
                contexts.service(serviceAeron, serviceErrors).clusteredService(clusteredService);
        if (config.threading().isOneThread()) {
            ServiceAgentCapture capture =
                    new ServiceAgentCapture(serviceAeron.countersReader(), NodeContexts.CLUSTER_ID);
            container = ClusteredServiceContainer.launch(service.threadFactory(capture));
            dutyCycle.add(
                    SERVICE,
                    1,
                    clusteredService instanceof ExchangeService exchange
                            ? () -> capture.run() + exchange.betweenCallbacks()
                            : capture);
        } else {
            container = ClusteredServiceContainer.launch(service);
        }

        ErrorHandler consensusErrors = new LogGuard(
                failStop.consensus(CONSENSUS),
                storage::logEnd,
                this::commitPosition,
                (end, committed) -> LostLog.note(config.folder(), config.memberId(), end, committed));
        ConsensusModule.Context consensus = contexts.consensusModule(
                contexts.aeron("consensus", driverInvoker, consensusErrors), consensusErrors, storage::correctTerms);
        if (storage.isCatchingUp()) {
            holdBack(consensus);
        }
        if (otherService == null) {
            new EmptyStart(config, isCopied, failStop, log, this::onWaiting).guard(consensus);
        }
        consensusModule = IngressGuard.launch(consensus, gate);
        failStop.check();
        AgentInvoker consensusInvoker = consensusModule.conductorAgentInvoker();
        if (consensusInvoker != null) {
            if (consensus.dutyCycleTracker() instanceof TermGuard guard) {
                guard.install(consensusInvoker.agent());
            }
            dutyCycle.add(
                    CONSENSUS,
                    1,
                    step(consensusInvoker, () -> mayWaitInVain(clusteredService) ? 0 : consensusInvoker.invoke()));
            // What the consensus module commits is applied in the same round.
            dutyCycle.moveToEnd(SERVICE);
        }
        dutyCycle.add("the statement of its rules", RULES_EVERY, () -> rules.poll(isReady()));
    }

    /**
     * Whether the consensus module must not run now. An election waits for the service, which cannot answer while it drives the
     * module from the middle of a transaction.
     */
    private boolean mayWaitInVain(ClusteredService service) {
        return service instanceof ExchangeService exchange
                && exchange.isInFrame()
                && ElectionState.get(consensusModule.context().electionStateCounter()) != ElectionState.CLOSED;
    }

    private void onWaiting(String reason) {
        waiting = reason;
        if (metrics != null) {
            metrics.onWaiting(reason);
        }
    }

    private OwnConnection connect(NodeContexts contexts, String principal) {
        return new OwnConnection(
                contexts.aeron("node", driver.sharedAgentInvoker(), failStop.tolerant(OWN_CONNECTION)),
                showsKey -> contexts.ownConnection(principal, showsKey),
                gate.areKeysRequired(),
                error -> failStop.warn(OWN_CONNECTION, error));
    }

    /** Its client of the media driver ends unless it is driven, also while a long start reads a snapshot. */
    private int pollOwnConnection() {
        return isStarted
                ? ownConnection.poll(System.nanoTime()) + (isReady() ? blocks.poll() : 0)
                : ownConnection.keepClient();
    }

    private void afterTimer(ExchangeEngine engine) {
        rules.onTimer(engine);
        if (blocks != null) {
            blocks.onTimer(engine);
        }
    }

    private ClusteredService newService(AeronArchive.Context archiveClient) {
        if (otherService != null) {
            return otherService.create(archiveClient, config.memberId());
        }
        ExchangeService exchange = new ExchangeService(
                archiveClient,
                storage,
                failStop,
                gate,
                this::afterTimer,
                config.memberId(),
                !config.threading().isOneThread(),
                memory);
        exchangeService = exchange;
        StallWatch stalls = new StallWatch(
                this::isReady,
                exchange::firings,
                () -> {
                    exchange.onStall();
                    log.warn("takes part, but applies nothing: the exchange's timer has not fired for some seconds");
                },
                isStartedAnew ? config.stallTimeout() : null,
                System.nanoTime());
        dutyCycle.add("the watch over its progress", 1, () -> stalls.poll(System.nanoTime()));
        return exchange;
    }

    /** Aeron's own candidates are those for whom no other leader is appointed: it need not be the one that is elected. */
    private void holdBack(ConsensusModule.Context consensus) {
        log.warn("the folder was emptied: the node stands for no election until it has the log again");
        consensus.appointedLeaderId(
                (config.memberId() + 1) % Math.max(2, config.members().size()));
        dutyCycle.add("the reseed", RESEED_EVERY, () -> {
            if (consensus.appointedLeaderId() != Aeron.NULL_VALUE && !storage.isCatchingUp()) {
                consensus.appointedLeaderId(Aeron.NULL_VALUE);
                log.info("the node has the log again that it had, and may be elected");
            }
            return 0;
        });
    }

    private static DutyCycle.Step step(AgentInvoker invoker, IntSupplier rounds) {
        return () -> {
            int work = rounds.getAsInt();
            if (invoker.isClosed()) {
                throw new AgentTerminationException("it has stopped");
            }
            return work;
        };
    }

    private NodeFailedException failure(Throwable thrown) {
        NodeFailedException first = failStop.failure();
        return first != null ? first : failStop.describe("its start or duty cycle", thrown);
    }
}
