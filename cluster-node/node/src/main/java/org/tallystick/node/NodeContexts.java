package org.tallystick.node;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveCounters;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.PriorityHeapTimerServiceSupplier;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.service.ClusterCounters;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.agrona.ErrorHandler;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpLock;
import org.tallystick.base.Doorbell;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.internal.ClientTerms;
import org.tallystick.node.access.ArchiveAdmission;
import org.tallystick.node.access.ArchiveAuthenticator;
import org.tallystick.node.access.Gate;
import org.tallystick.node.access.IngressAuthenticator;
import org.tallystick.node.access.NodeCredentials;
import org.tallystick.node.capacity.ClientCapacity;
import org.tallystick.node.capacity.DriverGuard;
import org.tallystick.node.capacity.SharedMemoryBudget;
import org.tallystick.node.consensus.NominationDelay;
import org.tallystick.node.consensus.SteadyClock;
import org.tallystick.node.consensus.TermGuard;
import org.tallystick.node.driver.FollowingEndpoint;
import org.tallystick.node.driver.HostNames;
import org.tallystick.node.driver.OwnThreadIdle;
import org.tallystick.node.driver.PinnedThreads;
import org.tallystick.node.driver.Sockets;
import org.tallystick.node.storage.DataFolder;

/** Aeron's settings for a node. What is not set here is Aeron's own, and set with its {@code aeron.*} properties. */
public final class NodeContexts {
    /** Stream ids of the answers of the archive to the node's own three clients. */
    static final int CONSENSUS_ARCHIVE_STREAM_ID = 7120;

    static final int CONTAINER_ARCHIVE_STREAM_ID = 7121;
    static final int EVENTS_ARCHIVE_STREAM_ID = 7122;

    /** Of the answers to the node's own connections: over shared memory, no client may read the same stream. */
    private static final int OWN_EGRESS_STREAM_ID = 7123;

    public static final int CLUSTER_ID = 0;

    /** A member has five addresses; over shared memory they are names only. */
    private static final String ADDRESSES = "ingress:1,consensus:2,log:3,catchup:4,archive:5";

    private static final String UDP_CHANNEL = "aeron:udp";

    /** In the data folder, for the buffers that shared memory cannot hold. */
    private static final String OVERFLOW_FOLDER = "overflow";

    /** Heartbeats in the time after which a leader counts as silent. */
    private static final int HEARTBEATS = 10;

    /** Time that a node waits for the others when it starts, in heartbeat timeouts. */
    private static final int CANVASS = 10;

    /** Lookups of a host's name that may follow each other, each taking its longest, before followers miss the leader. */
    private static final int LOOKUPS_IN_HEARTBEAT_TIMEOUT = 4;

    private static final long LONGEST_CANVASS_NS = TimeUnit.SECONDS.toNanos(5);

    /** Messages taken in one round: what is recorded together is forced to the disk together. */
    private static final int FRAGMENT_LIMIT = 1000;

    private final NodeConfig config;
    private final String aeronFolder;
    private final DataFolder folder;
    private final Supplier<IdleStrategy> idle;
    private final Doorbell nodeWork;
    private final Member self;
    private final IngressAuthenticator ingress;
    private final ArchiveAuthenticator readers;
    private final PinnedThreads threads;
    private final ClientCapacity room;
    private final EpochClock clock;
    private Archive.Context archive;

    /** {@code cycle} drives whatever waits on the node's one thread; unused where the parts have their own. */
    NodeContexts(
            NodeConfig config, String aeronFolder, DataFolder folder, DutyCycle cycle, Gate gate, EpochClock clock) {
        this.clock = clock;
        this.ingress = new IngressAuthenticator(gate);
        this.readers = new ArchiveAuthenticator(gate);
        this.room = gate.room();
        this.config = config;
        this.aeronFolder = aeronFolder;
        this.folder = folder;
        this.self = config.self();
        boolean isOneThread = config.threading().isOneThread();
        this.nodeWork = cycle.worked;
        this.idle = isOneThread ? cycle::idleStrategy : config.threading()::newIdleStrategy;
        this.threads = isOneThread ? null : PinnedThreads.on(config.cpus());
    }

    /** The streams on which the parts of a node talk to each other, or that its archive records. */
    static Set<Integer> ownStreams() {
        return Set.copyOf(List.of(
                AeronArchive.Configuration.localControlStreamId(),
                AeronCluster.Configuration.ingressStreamId(),
                ConsensusModule.Configuration.logStreamId(),
                ConsensusModule.Configuration.consensusStreamId(),
                ConsensusModule.Configuration.snapshotStreamId(),
                ClusteredServiceContainer.Configuration.replayStreamId(),
                ClusteredServiceContainer.Configuration.serviceStreamId(),
                ClusteredServiceContainer.Configuration.consensusModuleStreamId(),
                ClusteredServiceContainer.Configuration.snapshotStreamId(),
                EventStreamFormat.STREAM_ID,
                CONSENSUS_ARCHIVE_STREAM_ID,
                CONTAINER_ARCHIVE_STREAM_ID,
                EVENTS_ARCHIVE_STREAM_ID,
                OWN_EGRESS_STREAM_ID));
    }

    /** {@code own} is the address of the node's host, null where it binds no port. */
    MediaDriver.Context driver(ErrorHandler errorHandler, InetAddress own, Consumer<String> warnings) {
        Sockets.pollTogether();
        long stallNs = config.stallTimeout().toNanos();
        NodeConfig.Buffers buffers = config.buffers();
        MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(aeronFolder)
                .errorHandler(errorHandler)
                .epochClock(clock)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .termBufferSparseFile(threads == null)
                .publicationTermBufferLength(buffers.termLength())
                .ipcTermBufferLength(buffers.termLength())
                .mtuLength(buffers.mtuLength())
                .ipcMtuLength(Math.max(buffers.mtuLength(), Configuration.MTU_LENGTH_DEFAULT))
                .clientLivenessTimeoutNs(stallNs)
                .publicationUnblockTimeoutNs(stallNs + TimeUnit.SECONDS.toNanos(10));
        DriverGuard.install(room, context, config.folder().resolve(OVERFLOW_FOLDER));
        if (!config.isSharedMemoryAlone()) {
            Duration longestWait = config.heartbeatTimeout().dividedBy(LOOKUPS_IN_HEARTBEAT_TIMEOUT);
            FollowingEndpoint.install(context, new HostNames(longestWait, warnings).withOwn(self.host(), own));
            int socketBuffer = Sockets.bufferLength();
            context.socketSndbufLength(socketBuffer)
                    .socketRcvbufLength(socketBuffer)
                    .initialWindowLength(socketBuffer);
        }
        if (threads == null) {
            return context.threadingMode(ThreadingMode.INVOKER).asyncExecutorEnabled(false);
        }
        return context.threadingMode(ThreadingMode.DEDICATED)
                .senderThreadFactory(threads.factory(0, "sender"))
                .receiverThreadFactory(threads.factory(1, "receiver"))
                .senderIdleStrategy(idle.get())
                .receiverIdleStrategy(idle.get());
    }

    public Aeron aeron(String name, AgentInvoker driverInvoker, ErrorHandler errorHandler) {
        return aeron(name, driverInvoker, idle.get(), errorHandler);
    }

    /** {@code waiting} adapts how an archive with its own thread waits for the media driver. */
    Aeron archiveAeron(AgentInvoker driverInvoker, UnaryOperator<IdleStrategy> waiting, ErrorHandler errorHandler) {
        return isArchiveApart()
                ? aeron("archive", null, waiting.apply(new OwnThreadIdle(idle.get(), nodeWork)), errorHandler)
                : aeron("archive", driverInvoker, errorHandler);
    }

    private Aeron aeron(String name, AgentInvoker driverInvoker, IdleStrategy waiting, ErrorHandler errorHandler) {
        return Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(aeronFolder)
                .clientName(name)
                .epochClock(clock)
                // The driver is in this process, mostly on this thread: what holds it up has held up the client, too.
                .driverTimeoutMs(config.stallTimeout().toMillis())
                .driverAgentInvoker(driverInvoker)
                .useConductorAgentInvoker(true)
                .clientLock(NoOpLock.INSTANCE)
                .awaitingIdleStrategy(waiting)
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                .errorHandler(errorHandler));
    }

    /**
     * Whether the archive has a thread of its own where all else shares one: forcing to a disk takes milliseconds, on a busy
     * one hundreds of them, and a leader whose thread waits for that sends no heartbeats.
     */
    boolean isArchiveApart() {
        return (config.threading() == Threading.LOCAL || config.threading() == Threading.AUTO)
                && config.durability() == Durability.DISK
                && !config.isSharedMemoryAlone();
    }

    public Archive.Context archive(Aeron aeron, ErrorHandler errorHandler) {
        int syncLevel = config.durability().fileSyncLevel();
        long archiveId = config.memberId();
        Archive.Context context = new Archive.Context()
                .aeron(aeron)
                .ownsAeronClient(true)
                .aeronDirectoryName(aeronFolder)
                .archiveId(archiveId)
                .epochClock(clock)
                .archiveDir(folder.archive().toFile())
                .errorHandler(errorHandler)
                .errorCounter(ArchiveCounters.allocate(
                        aeron,
                        new ExpandableArrayBuffer(),
                        AeronCounters.ARCHIVE_ERROR_COUNT_TYPE_ID,
                        "Archive Errors",
                        archiveId))
                .idleStrategySupplier(idle)
                .archiveClientContext(new AeronArchive.Context()
                        .controlMtuLength(config.buffers().controlMtuLength())
                        .controlResponseChannel(anyPortChannel())
                        .credentialsSupplier(
                                NodeCredentials.of("", config.access().nodeKey())))
                .controlMtuLength(config.buffers().controlMtuLength())
                .replicationChannel(anyPortChannel())
                .recordingEventsEnabled(false)
                .segmentFileLength(config.buffers().segmentLength())
                .fileSyncLevel(syncLevel)
                .catalogFileSyncLevel(syncLevel)
                .recordChecksum(Checksums.crc32c())
                .replayChecksum(Checksums.crc32c());
        archive = context;
        if (self == null) {
            context.controlChannelEnabled(false);
        } else {
            context.controlChannel(udp(self.archive()))
                    .controlTermBufferSparse(true)
                    .maxConcurrentReplays(ArchiveAdmission.MAX_REPLAYS)
                    .authenticatorSupplier(() -> readers)
                    .authorisationServiceSupplier(() -> readers);
        }
        if (isArchiveApart()) {
            return context.threadingMode(ArchiveThreadingMode.SHARED)
                    .idleStrategySupplier(() -> new OwnThreadIdle(idle.get(), nodeWork));
        }
        if (threads == null) {
            return context.threadingMode(ArchiveThreadingMode.INVOKER);
        }
        return context.threadingMode(ArchiveThreadingMode.SHARED).threadFactory(threads.factory(2, "archive"));
    }

    AeronArchive.Context archiveClient(int responseStreamId) {
        return new AeronArchive.Context()
                .controlRequestChannel(AeronArchive.Configuration.localControlChannel())
                .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId())
                .controlResponseChannel(CommonContext.IPC_CHANNEL)
                .controlResponseStreamId(responseStreamId)
                .controlTermBufferSparse(false)
                .credentialsSupplier(readers.ownCredentials())
                .idleStrategy(idle.get())
                .lock(NoOpLock.INSTANCE)
                .messageTimeoutNs(config.stallTimeout().toNanos());
    }

    public ClusteredServiceContainer.Context service(Aeron aeron, ErrorHandler errorHandler) {
        ClusteredServiceContainer.Context context = new ClusteredServiceContainer.Context()
                .aeron(aeron)
                .ownsAeronClient(true)
                .aeronDirectoryName(aeronFolder)
                .clusterId(CLUSTER_ID)
                .clusterDir(folder.cluster().toFile())
                .errorHandler(errorHandler)
                .logFragmentLimit(FRAGMENT_LIMIT)
                .archiveContext(archiveClient(CONTAINER_ARCHIVE_STREAM_ID))
                .idleStrategySupplier(idle);
        return threads == null ? context : context.threadFactory(threads.factory(4, "service"));
    }

    public ConsensusModule.Context consensusModule(
            Aeron aeron, ErrorHandler errorHandler, BooleanSupplier correctTerms) {
        long heartbeatNs = config.heartbeatTimeout().toNanos();
        ConsensusModule.Context context = new ConsensusModule.Context()
                .aeron(aeron)
                .ownsAeronClient(true)
                .aeronDirectoryName(aeronFolder)
                .clusterId(CLUSTER_ID)
                .clusterMemberId(config.memberId())
                .clusterMembers(members())
                .clusterDir(folder.cluster().toFile())
                .errorHandler(errorHandler)
                .errorCounter(ClusterCounters.allocate(
                        aeron,
                        new ExpandableArrayBuffer(),
                        "Cluster Errors",
                        AeronCounters.CLUSTER_CONSENSUS_MODULE_ERROR_COUNT_TYPE_ID,
                        CLUSTER_ID))
                .archiveContext(archiveClient(CONSENSUS_ARCHIVE_STREAM_ID))
                .idleStrategySupplier(idle)
                .ingressFragmentLimit(FRAGMENT_LIMIT)
                .logFragmentLimit(FRAGMENT_LIMIT)
                .clusterClock(new SteadyClock())
                .timerServiceSupplier(new PriorityHeapTimerServiceSupplier())
                .fileSyncLevel(config.durability().fileSyncLevel())
                .logChannel(logChannel())
                .replicationChannel(anyPortChannel())
                // Where the one ingress is over shared memory, a second of that kind would take every message twice.
                .isIpcIngressAllowed(false)
                .leaderHeartbeatTimeoutNs(heartbeatNs)
                .leaderHeartbeatIntervalNs(heartbeatNs / HEARTBEATS)
                .electionTimeoutNs(heartbeatNs / 2)
                .electionStatusIntervalNs(TimeUnit.MILLISECONDS.toNanos(10))
                .startupCanvassTimeoutNs(Math.max(2 * heartbeatNs, Math.min(heartbeatNs * CANVASS, LONGEST_CANVASS_NS)))
                // Aeron counts unfinished handshakes too. On the network, the ingress guard applies the limit.
                .maxConcurrentSessions(self == null ? config.maxConnections() : Integer.MAX_VALUE)
                .sessionTimeoutNs(config.connectionTimeout().toNanos())
                .authenticatorSupplier(() -> ingress)
                .authorisationServiceSupplier(() -> ingress);
        if (self == null) {
            context.consensusChannel(CommonContext.IPC_CHANNEL).ingressChannel(CommonContext.IPC_CHANNEL);
        } else {
            // What a client says of its own frames does not count: the consensus module fails where its answer is
            // longer.
            context.ingressChannel(UDP_CHANNEL + "?" + DriverGuard.OF_CLIENT + "|rcv-wnd="
                            + Sockets.windowForSmallDatagrams(config.buffers().mtuLength()))
                    .egressChannel(UDP_CHANNEL + "?mtu=" + config.buffers().mtuLength());
        }
        if (config.members().size() <= 1) {
            // Aeron's leader leaves itself out of the quorum after a round that took longer than this timeout, and
            // warns that the "quorum position went backwards". A node that is alone has no other use for the timeout.
            long stallNs = config.stallTimeout().toNanos();
            context.leaderHeartbeatTimeoutNs(stallNs).startupCanvassTimeoutNs(2 * stallNs);
        }
        TermGuard guard = config.members().size() > 1 ? new TermGuard(context, archive, correctTerms) : null;
        if (guard != null) {
            context.random(new NominationDelay(
                    config.memberId(),
                    config.members().size(),
                    guard::stoppedLeaderId,
                    () -> context.electionCounter().getPlain()));
        }
        if (threads == null) {
            return context.useAgentInvoker(true);
        }
        ThreadFactory own = threads.factory(3, "consensus");
        return context.threadFactory(guard == null ? own : guard.installing(own));
    }

    AeronCluster.Context ownConnection(String name, boolean showsKey) {
        return new AeronCluster.Context()
                .ingressChannel(
                        self == null
                                ? CommonContext.IPC_CHANNEL
                                : UDP_CHANNEL + "?term-length=" + ClientTerms.INGRESS_LENGTH)
                .ingressEndpoints(self == null ? null : Member.ingressEndpoints(config.members()))
                .egressStreamId(OWN_EGRESS_STREAM_ID)
                .egressChannel(
                        anyPortChannel() + (self == null ? "" : "|term-length=" + SharedMemoryBudget.SHORT_TERM_LENGTH))
                .idleStrategy(idle.get())
                .clientName("node")
                .credentialsSupplier(
                        NodeCredentials.of(name, showsKey ? config.access().nodeKey() : null));
    }

    private String members() {
        if (self == null) {
            return config.memberId() + "," + ADDRESSES;
        }
        StringBuilder all = new StringBuilder();
        for (int id = 0; id < config.members().size(); id++) {
            all.append(config.members().get(id).endpoints(id)).append('|');
        }
        return all.toString();
    }

    private String logChannel() {
        ChannelUriStringBuilder channel =
                new ChannelUriStringBuilder().termLength(config.buffers().logTermLength());
        if (self == null) {
            return channel.media(CommonContext.IPC_MEDIA).build();
        }
        // Whether a node that cannot record the log says nothing to the leader either. Then the leader may wait for the
        // slowest follower, since one that hangs is soon not waited for. Where the leader goes on with the fastest,
        // another that misses half a term loses the log's stream, and is away for seconds, until it has read it from
        // the
        // leader's archive.
        if (threads == null && !isArchiveApart()) {
            channel.minFlowControl(null, config.heartbeatTimeout().toNanos() + "ns");
        }
        return channel.media(CommonContext.UDP_MEDIA).build();
    }

    private String anyPortChannel() {
        return self == null ? CommonContext.IPC_CHANNEL : udp(self.anyPort());
    }

    private static String udp(String endpoint) {
        return new ChannelUriStringBuilder()
                .media(CommonContext.UDP_MEDIA)
                .endpoint(endpoint)
                .build();
    }
}
