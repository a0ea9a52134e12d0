package org.tallystick.node;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.logbuffer.LogBufferDescriptor;
import java.net.InetAddress;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.node.access.ArchiveGuard;
import org.tallystick.node.access.IngressGuard;
import org.tallystick.node.access.PacedReplays;
import org.tallystick.node.capacity.EverySecond;
import org.tallystick.node.consensus.BlockReporter;
import org.tallystick.node.consensus.CatchUpWatch;
import org.tallystick.node.consensus.LogGuard;
import org.tallystick.node.consensus.OwnConnection;
import org.tallystick.node.consensus.Placement;
import org.tallystick.node.consensus.RulesStatement;
import org.tallystick.node.consensus.SitePreference;
import org.tallystick.node.consensus.TermGuard;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.driver.CrowdedSockets;
import org.tallystick.node.driver.DriverRounds;
import org.tallystick.node.driver.LastDatagrams;
import org.tallystick.node.internal.AgentThreads;
import org.tallystick.node.internal.RecordingInternals;
import org.tallystick.node.log.NodeLog;
import org.tallystick.node.memory.MemoryReporter;
import org.tallystick.node.service.ExchangeService;
import org.tallystick.node.storage.LostLog;
import org.tallystick.node.storage.UnforcedEvents;

/**
 * Launches and closes the agents of one node: media driver, archive, service container, consensus module, and the
 * node's own connections. Each agent without a thread joins the {@link DutyCycle} at launch, because launching the next
 * agent waits for the earlier ones.
 */
final class NodeParts {
    /** Without UDP the media driver has little to do, and runs only once in this many duty cycles. */
    private static final int DRIVER_EVERY = 8;

    private static final String DRIVER = "the media driver";
    private static final String SENDER = "the media driver's sender";
    private static final String ARCHIVE = "the archive";
    private static final String SERVICE = "the service container";
    /** The log bytes of an unbundled order, for estimating the command count of another service. */
    private static final int BYTES_A_COMMAND = 128;

    private static final int RESERVED_ERROR_BYTES = 64 << 10;
    private static final int RESEED_EVERY = 1024;
    private static final int RULES_EVERY = 8;
    private static final String CONSENSUS = "the consensus module";
    private static final String OWN_CONNECTION = "the node's own connection";

    private final ExchangeNode node;
    private final NodeConfig config;

    /** Null if the node runs the exchange. */
    private final ServiceFactory otherService;

    private final DutyCycle dutyCycle;
    private final FailStop failStop;
    private final NodeLog log;

    /** Whether the process restarts the node after a {@link StartAnewException}. */
    private final boolean isStartedAnew;

    Placement placement = Placement.NONE;

    private SitePreference preference;
    private NodeContexts launched;
    private MediaDriver driver;

    /** Null unless the threading is {@code local} and the node uses UDP. */
    private DriverRounds driverRounds;

    /** Null unless the threading is {@code auto} or {@code quiet} and the node uses UDP. */
    private EventLoop loop;

    private final PacedReplays pacedReplays = new PacedReplays();
    private Archive archive;
    private ClusteredServiceContainer container;
    private ConsensusModule consensusModule;

    /** Null if the node runs another service than the exchange. */
    private ExchangeService exchangeService;

    private OwnConnection ownConnection;
    private BlockReporter blocks;
    private MemoryReporter memory;
    private RulesStatement rules;

    /** Publishes the catch-up counters. Null for another service, and in a cluster of one. */
    private Runnable catchUpCounters;

    NodeParts(
            ExchangeNode node,
            ServiceFactory otherService,
            DutyCycle dutyCycle,
            FailStop failStop,
            NodeLog log,
            boolean isStartedAnew) {
        this.node = node;
        this.config = node.config();
        this.otherService = otherService;
        this.dutyCycle = dutyCycle;
        this.failStop = failStop;
        this.log = log;
        this.isStartedAnew = isStartedAnew;
    }

    /** Runs one duty cycle of the agents that have no thread, and returns the work count. The caller owns the node. */
    int run() {
        int work = dutyCycle.run();
        if (driverRounds != null) {
            driverRounds.onRound(work);
        }
        return work;
    }

    /** Closes the launched agents, on the node's thread. With {@code isHandover}, peers learn of the stop at once. */
    void close(ErrorHandler warn, boolean isHandover, boolean wasLeader) {
        LastDatagrams last = isHandover ? new LastDatagrams(driver) : null;
        dutyCycle.beginClosing(DRIVER, SENDER, ARCHIVE);
        CloseHelper.closeAll(warn, rules, ownConnection, container);
        if (isHandover && wasLeader) {
            CloseHelper.close(warn, last::sendData);
        }
        CloseHelper.close(warn, consensusModule);
        if (isHandover && wasLeader) {
            CloseHelper.close(warn, last::sendEnds);
        }
        dutyCycle.end();
        CloseHelper.closeAll(warn, archive, isHandover ? last::sendEnds : null, loop, driver);
    }

    /** Announces a stop, and returns whether the node may close now. See {@link SitePreference#requestStop}. */
    boolean requestStop() {
        return preference.requestStop();
    }

    ConsensusModule.Context consensus() {
        return consensusModule.context();
    }

    /** Checks the clocks, and may restart the node: the node's clock never jumps, so only a restart corrects it. */
    void lookAtClock(long nowNs) {
        long termId = isInElection()
                ? Aeron.NULL_VALUE
                : consensus().leadershipTermIdCounter().get();
        if (node.clock().look(nowNs, termId) && isStartedAnew && !node.isLeader()) {
            throw failStop.fail("the check of its clock", new StartAnewException("the system clock was set"));
        }
    }

    void publishCatchUp() {
        if (catchUpCounters != null) {
            catchUpCounters.run();
        }
    }

    private void watchCatchUps(TermGuard guard) {
        CatchUpWatch watch = new CatchUpWatch(
                config.buffers().logTermLength(),
                config.heartbeatTimeout().toNanos(),
                log,
                node.gate().throttle()::limitLog);
        guard.watch(watch);
        ObjLongConsumer<NodeCounter> counters = exchangeService::setCounter;
        catchUpCounters = () -> watch.publish(counters);
    }

    boolean isInElection() {
        return ElectionState.get(consensus().electionStateCounter()) != ElectionState.CLOSED;
    }

    /** The node's client connection to the cluster. Null for another service, and for a node without UDP. */
    OwnConnection ownConnection() {
        return ownConnection;
    }

    long commands() {
        return exchangeService == null ? node.commitPosition() / BYTES_A_COMMAND : exchangeService.commands();
    }

    EventLoop loop() {
        return loop;
    }

    void launchDriver(NodeContexts contexts, InetAddress ownAddress) {
        driver = MediaDriver.launch(contexts.driver(failStop.network(DRIVER), ownAddress, log::warn));
        CrowdedSockets.install(driver);
        AgentInvoker driverInvoker = driver.sharedAgentInvoker();
        if (driverInvoker != null && config.isSharedMemoryAlone()) {
            dutyCycle.addServing(DRIVER, DRIVER_EVERY, step(driverInvoker, driverInvoker::invoke));
        } else if (config.threading().sleepsUntilWoken()) {
            loop = new EventLoop(node, driver.context(), contexts.isArchiveApart() ? dutyCycle.worked : null);
            dutyCycle.addServing(DRIVER, 1, step(driverInvoker, loop::receive));
            dutyCycle.addServing(SENDER, 1, loop::flush);
            dutyCycle.sleepWith(loop::awaitOthers);
        } else if (driverInvoker != null) {
            driverRounds = new DriverRounds(driverInvoker);
            dutyCycle.addServing(DRIVER, 1, step(driverInvoker, driverRounds::run));
        }
    }

    void launchOthers(NodeContexts contexts, NodeStorage storage, EmptyStart emptyStart) {
        launched = contexts;
        preference = new SitePreference(
                placement, () -> node.clock().clocks.logTime().position(), log::info);
        node.times().watchThisThread();
        launchArchive(contexts, storage);
        launchOwnConnections(contexts);
        launchService(contexts, storage);
        launchConsensus(contexts, storage, emptyStart);
        reserveErrorLog(archive.context().archiveMarkFile().errorBuffer());
        reserveErrorLog(container.context().errorLog().buffer());
        reserveErrorLog(consensus().errorLog().buffer());
        dutyCycle.add("the statement of its rules", RULES_EVERY, () -> rules.poll(node.isReady()));
    }

    private void launchArchive(NodeContexts contexts, NodeStorage storage) {
        Aeron archiveAeron = contexts.archiveAeron(
                driver.sharedAgentInvoker(),
                loop == null ? UnaryOperator.identity() : usual -> loop.archiveWaits(usual, dutyCycle.idleStrategy()),
                failStop.tolerant(ARCHIVE));
        Consumer<Agent> hooks = conductor -> {
            timeSyncs(new RecordingInternals(conductor));
            if (storage.isSynced && otherService == null) {
                UnforcedEvents.install(conductor, storage.reliedEventPosition);
            }
        };
        Archive.Context context = contexts.archive(archiveAeron, failStop.tolerant(ARCHIVE));
        context.threadFactory(failingWith(AgentThreads.beforeStart(context.threadFactory(), hooks)));
        if (loop != null) {
            loop.prepare(context, pacedReplays);
        }
        archive = ArchiveGuard.launch(context, node.gate(), NodeContexts.ownStreams()::contains, pacedReplays);
        AgentInvoker archiveInvoker = archive.invoker();
        if (archiveInvoker != null) {
            hooks.accept(archiveInvoker.agent());
            dutyCycle.addServing(ARCHIVE, 1, step(archiveInvoker, archiveInvoker::invoke));
        } else if (loop != null) {
            dutyCycle.addServing(ARCHIVE, 1, loop::serveStandIn);
        }
    }

    /**
     * Touches the first pages of an error log. Aeron writes an error to that sparse file before calling the node's
     * handler. On a full disk, the write would fault and hide the error.
     */
    private static void reserveErrorLog(AtomicBuffer errors) {
        for (int at = 0;
                at < Math.min(RESERVED_ERROR_BYTES, errors.capacity());
                at += LogBufferDescriptor.PAGE_MIN_SIZE) {
            errors.getAndAddInt(at, 0);
        }
    }

    private ThreadFactory failingWith(ThreadFactory threads) {
        return runner -> {
            Thread thread = threads.newThread(runner);
            thread.setUncaughtExceptionHandler((ended, error) -> failStop.fail(ARCHIVE, error));
            return thread;
        };
    }

    /** Times the log's syncs. The hook is renewed every second, because each election starts a recording session. */
    private void timeSyncs(RecordingInternals recordings) {
        int logStreamId = ConsensusModule.Configuration.logStreamId();
        LongConsumer syncs = node.times().syncs()::record;
        EverySecond.install(recordings.tracker, () -> recordings.timeWrites(logStreamId, syncs));
    }

    private void launchOwnConnections(NodeContexts contexts) {
        if (!config.isSharedMemoryAlone() && otherService == null) {
            ownConnection = connect(contexts, NodePrincipal.of(config.memberId()));
            memory = new MemoryReporter(
                    node.memory().limits(), config.memberId(), config.members().size(), config.maxConnections());
            blocks = new BlockReporter(
                    ownConnection, config.memberId(), config.members().size());
            dutyCycle.add(OWN_CONNECTION, 1, this::pollOwnConnection);
        }

        rules = new RulesStatement(
                config.memberId(),
                Math.max(1, config.members().size()),
                config.maxConnections(),
                principal -> connect(contexts, principal));
    }

    private void launchService(NodeContexts contexts, NodeStorage storage) {
        ErrorHandler serviceErrors = failStop.strict(SERVICE);
        ClusteredService clusteredService =
                newService(contexts.archiveClient(NodeContexts.EVENTS_ARCHIVE_STREAM_ID), storage);
        Aeron serviceAeron = contexts.aeron("service", driver.sharedAgentInvoker(), serviceErrors);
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
            LogJoinTimeout join =
                    new LogJoinTimeout(this::isJoiningLog, dutyCycle.longestWait(), SystemNanoClock.INSTANCE, () -> {
                        throw dutyCycle.failWait(SERVICE, CONSENSUS);
                    });
            Supplier<IdleStrategy> strategies =
                    () -> join.watching(config.threading().newIdleStrategy());
            service.idleStrategySupplier(
                    clusteredService instanceof ExchangeService exchange
                            ? new BetweenRounds(strategies, node.times().watching(exchange::betweenCallbacks))
                            : strategies);
            container = ClusteredServiceContainer.launch(service);
        }
    }

    /** Whether the election is in a step that hands the leader's log to the service. For any thread. */
    private boolean isJoiningLog() {
        if (!node.isStarted()) {
            return false;
        }
        ElectionState state = ElectionState.get(consensus().electionStateCounter());
        return state == ElectionState.FOLLOWER_LOG_AWAIT || state == ElectionState.FOLLOWER_CATCHUP_AWAIT;
    }

    private void launchConsensus(NodeContexts contexts, NodeStorage storage, EmptyStart emptyStart) {
        ErrorHandler consensusErrors = new LogGuard(
                failStop.consensus(CONSENSUS),
                storage::logEnd,
                node::commitPosition,
                (end, committed) -> LostLog.note(config.folder(), config.memberId(), end, committed));
        ConsensusModule.Context consensus = contexts.consensusModule(
                contexts.aeron("consensus", driver.sharedAgentInvoker(), consensusErrors),
                consensusErrors,
                storage::correctTerms);
        consensus.clusterClock(node.clock().clocks.clock);
        if (otherService == null && consensus.dutyCycleTracker() instanceof TermGuard guard) {
            watchCatchUps(guard);
            node.clock().clocks.attachTo(guard);
            preference.attachTo(guard);
        }
        if (storage.isCatchingUp()) {
            holdBack(consensus, storage);
        }
        if (otherService == null) {
            emptyStart.guard(consensus);
        }
        consensusModule = IngressGuard.launch(consensus, node.gate(), node.times());
        failStop.check();
        AgentInvoker consensusInvoker = consensusModule.conductorAgentInvoker();
        if (consensusInvoker != null) {
            if (consensus.dutyCycleTracker() instanceof TermGuard guard) {
                guard.install(consensusInvoker.agent());
            }
            IntSupplier module = () -> mayDeadlock()
                    ? 0
                    : consensusInvoker.invoke() + node.gate().throttle().takeWork();
            dutyCycle.add(
                    CONSENSUS, 1, step(consensusInvoker, loop == null ? module : () -> loop.runConsensus(module)));
            // The service runs after the consensus module, to apply a commit in the same duty cycle.
            dutyCycle.moveToEnd(SERVICE);
        }
        if (loop != null) {
            loop.onLaunched(consensusInvoker.agent());
            // Reports and the log are sent in that duty cycle too, before the archive writes to a file.
            dutyCycle.moveToEnd(SENDER);
            if (archive.invoker() != null) {
                dutyCycle.moveToEnd(ARCHIVE);
            }
        }
    }

    /**
     * Whether the consensus module must be skipped now. An election waits for the service, which cannot respond while
     * running the other agents from the middle of a transaction.
     */
    private boolean mayDeadlock() {
        return exchangeService != null && exchangeService.isInFrame() && isInElection();
    }

    AeronCluster.Context clientContext() {
        ErrorHandler errors = failStop.strict("a client in the node");
        return launched.ownConnection("", false)
                .aeron(launched.aeron("client", driver.sharedAgentInvoker(), errors))
                .errorHandler(errors)
                .ownsAeronClient(false);
    }

    private OwnConnection connect(NodeContexts contexts, String principal) {
        return new OwnConnection(
                contexts.aeron("node", driver.sharedAgentInvoker(), failStop.tolerant(OWN_CONNECTION)),
                showsKey -> contexts.ownConnection(principal, showsKey),
                node.gate().areKeysRequired(),
                error -> failStop.warn(OWN_CONNECTION, error));
    }

    /** Polls even during a long start, because the connection's Aeron client would otherwise time out. */
    private int pollOwnConnection() {
        return node.isStarted()
                ? ownConnection.poll(System.nanoTime())
                        + (node.isReady()
                                ? blocks.poll()
                                        + state(memory.take())
                                        + state(node.gate().fence().take())
                                : 0)
                : ownConnection.keepClient();
    }

    private int state(DirectBuffer statement) {
        return statement != null && ownConnection.offer(statement, statement.capacity()) ? 1 : 0;
    }

    private void afterTimer(ExchangeEngine engine) {
        rules.onTimer(engine);
        if (blocks != null) {
            blocks.onTimer(engine.blocks());
            memory.onTimer(engine);
        }
    }

    private ClusteredService newService(AeronArchive.Context archiveClient, NodeStorage storage) {
        if (otherService != null) {
            return otherService.create(archiveClient, config.memberId());
        }
        ExchangeService exchange = new ExchangeService(
                archiveClient,
                storage,
                failStop,
                node.gate(),
                this::afterTimer,
                config.memberId(),
                !config.threading().isOneThread(),
                node.memory());
        exchangeService = exchange;
        exchange.reportTimesTo((termId, logPosition, logTimeNs, engine, counters) -> {
            node.clock().onTimer(termId, logPosition, logTimeNs, engine, counters);
            node.times().publish(counters);
            preference.publish(counters);
        });
        StallWatch stalls = new StallWatch(
                node::isReady,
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

    /**
     * Keeps an emptied node from standing for election until the log is restored. In Aeron, a member does not nominate
     * itself while another is appointed as leader. The appointed member need not be the one that wins.
     */
    private void holdBack(ConsensusModule.Context consensus, NodeStorage storage) {
        log.warn("the folder was emptied: the node stands for no election until it has the log again");
        consensus.appointedLeaderId(
                (config.memberId() + 1) % Math.max(2, config.members().size()));
        dutyCycle.add("the reseed", RESEED_EVERY, () -> {
            if (consensus.appointedLeaderId() != Aeron.NULL_VALUE && !storage.isCatchingUp()) {
                consensus.appointedLeaderId(Aeron.NULL_VALUE);
                log.info("the node has recovered its log, and may be elected");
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
}
