package org.tallystick.node.consensus;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ClusteredMediaDriver;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.ClusterTimeUnit;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventEncoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.cluster.codecs.VoteEncoder;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.io.File;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.node.Member;
import org.tallystick.node.driver.SharedMemory;
import org.tallystick.node.local.TestPorts;
import org.tallystick.node.storage.ArchiveCatalog;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.TermBases;
import org.tallystick.testing.Polling;

/**
 * Member 2 of a cluster is Aeron's own consensus module with an empty log; members 0 and 1 are played by the test, which sends
 * what they would. So an election goes exactly as a test wants it, without cutting a network.
 */
final class PlayedMembers implements AutoCloseable {
    static final int REAL = 2;

    private static final int MEMBERS = 3;
    private static final int CONSENSUS_STREAM_ID = ConsensusModule.Configuration.consensusStreamId();
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int LOG_SESSION_ID = 77;
    private static final int READER_STREAM_ID = 7000;

    private final String catchUpOfReal;
    private final Path archiveFolder;
    private final LogEntries list;
    private final ClusteredMediaDriver node;
    private final ClusteredServiceContainer container;
    private final Aeron aeron;
    private final Subscription[] fromReal = new Subscription[MEMBERS - 1];
    private final Subscription logOfReal;
    private final ExclusivePublication toReal;
    private final ExclusivePublication logToReal;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MessageHeaderDecoder received = new MessageHeaderDecoder();
    private final RequestVoteDecoder requestVote = new RequestVoteDecoder();
    private final VoteDecoder vote = new VoteDecoder();
    private final CanvassPositionDecoder canvass = new CanvassPositionDecoder();
    private final AppendPositionDecoder appended = new AppendPositionDecoder();
    private final NewLeadershipTermDecoder announcement = new NewLeadershipTermDecoder();
    private final ExpandableArrayBuffer message = new ExpandableArrayBuffer();

    private final boolean[] isHeard = new boolean[MEMBERS - 1];

    /** Of the log that played leaders announce; nobody sends it before {@link #replicate}. */
    private int logSessionId = LOG_SESSION_ID + 1;

    /** Greatest term for which the real member asked each played one to vote, or that it told it. */
    final long[] askedTerm = {Aeron.NULL_VALUE, Aeron.NULL_VALUE};

    /** Latest term in which the real member gave each played one its vote. */
    final long[] votedTerm = {Aeron.NULL_VALUE, Aeron.NULL_VALUE};

    /** Latest term in which the real member answered a played one that wanted its vote. */
    final long[] answeredTerm = {Aeron.NULL_VALUE, Aeron.NULL_VALUE};

    /** Length of the real member's log, as it told last. */
    long toldPosition;

    /** Where the real member, as leader, told member 1 that the term of that member's log ends. */
    long toldEndOfTerm = AeronArchive.NULL_POSITION;

    /** What the real member's consensus module has reported. */
    final Queue<String> errors = new ConcurrentLinkedQueue<>();

    /** Term of member 1's log, as it told last. */
    private long logTermOf1;

    /** @param isGuarded whether a {@link TermGuard} stands before the consensus module, or it is Aeron's alone */
    PlayedMembers(Path folder, boolean isGuarded) {
        archiveFolder = folder.resolve("archive");
        list = new LogEntries(folder.resolve("cluster"));
        int port = TestPorts.next();
        StringBuilder members = new StringBuilder();
        String[] consensus = new String[MEMBERS];
        String[] log = new String[MEMBERS];
        String archive = null;
        for (int member = 0; member < MEMBERS; member++) {
            members.append(member);
            for (int i = 0; i < Member.PORTS; i++) {
                String endpoint = "localhost:" + port++;
                members.append(',').append(endpoint);
                consensus[member] = i == 1 ? endpoint : consensus[member];
                log[member] = i == 2 ? endpoint : log[member];
                archive = endpoint;
            }
            members.append('|');
        }
        catchUpOfReal = ClusterMember.parse(members.toString())[REAL].catchupEndpoint();
        String aeronFolder = SharedMemory.newFolder();
        ConsensusModule.Context context = new ConsensusModule.Context()
                .aeronDirectoryName(aeronFolder)
                .clusterMemberId(REAL)
                .clusterMembers(members.toString())
                .clusterDir(file(folder, "cluster"))
                .ingressChannel("aeron:udp?term-length=64k")
                .logChannel("aeron:udp?term-length=64k")
                .replicationChannel("aeron:udp?endpoint=localhost:0")
                .leaderHeartbeatTimeoutNs(TimeUnit.SECONDS.toNanos(1))
                .leaderHeartbeatIntervalNs(TimeUnit.MILLISECONDS.toNanos(100))
                .startupCanvassTimeoutNs(TimeUnit.SECONDS.toNanos(2))
                .electionTimeoutNs(TimeUnit.MILLISECONDS.toNanos(300))
                .electionStatusIntervalNs(TimeUnit.MILLISECONDS.toNanos(10))
                .terminationHook(() -> {})
                .errorHandler(e -> errors.add(e.toString()));
        Archive.Context archiveSettings = new Archive.Context()
                .aeronDirectoryName(aeronFolder)
                .archiveDir(file(folder, "archive"))
                .threadingMode(ArchiveThreadingMode.SHARED)
                .controlChannel("aeron:udp?endpoint=" + archive)
                .replicationChannel("aeron:udp?endpoint=localhost:0")
                .recordChecksum(Checksums.crc32c())
                .replayChecksum(Checksums.crc32c())
                .recordingEventsEnabled(false);
        if (isGuarded) {
            context.threadFactory(new TermGuard(context, archiveSettings, this::correctTerms).installing(Thread::new));
        }
        node = ClusteredMediaDriver.launch(
                new MediaDriver.Context()
                        .aeronDirectoryName(aeronFolder)
                        .threadingMode(ThreadingMode.SHARED)
                        .termBufferSparseFile(true)
                        .dirDeleteOnStart(true)
                        .dirDeleteOnShutdown(true),
                archiveSettings,
                context);
        container = ClusteredServiceContainer.launch(new ClusteredServiceContainer.Context()
                .aeronDirectoryName(aeronFolder)
                .clusterDir(file(folder, "cluster"))
                .clusteredService(idleService())
                .terminationHook(() -> {})
                .errorHandler(e -> {}));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(aeronFolder));
        for (int member = 0; member < fromReal.length; member++) {
            fromReal[member] = aeron.addSubscription("aeron:udp?endpoint=" + consensus[member], CONSENSUS_STREAM_ID);
        }
        // Without a follower that takes its log a leader writes nothing.
        logOfReal = aeron.addSubscription("aeron:udp?endpoint=" + log[0], ConsensusModule.Configuration.logStreamId());
        toReal = aeron.addExclusivePublication(
                "aeron:udp?term-length=64k|endpoint=" + consensus[REAL], CONSENSUS_STREAM_ID);
        logToReal = aeron.addExclusivePublication(
                "aeron:udp?term-length=64k|session-id=" + LOG_SESSION_ID + "|endpoint=" + log[REAL],
                ConsensusModule.Configuration.logStreamId());
        await(() -> toReal.isConnected() && isHeard[0] && isHeard[1] && state() == ElectionState.CANVASS);
    }

    /** Where the real member's election stands. */
    ElectionState state() {
        return ElectionState.get(context().electionStateCounter());
    }

    /** Log that the real member takes for committed. */
    long committed() {
        return context().commitPositionCounter().get();
    }

    /** The latest term in the real member's list. */
    LogEntries.Entry lastTerm() {
        List<LogEntries.Entry> terms = list.terms();
        return terms.get(terms.size() - 1);
    }

    void requestVote(int candidate, long term) {
        requestVote(candidate, term, Aeron.NULL_VALUE, 0);
    }

    void requestVote(int candidate, long term, long logTerm, long logPosition) {
        send(new RequestVoteEncoder()
                .wrapAndApplyHeader(message, 0, header)
                .logLeadershipTermId(logTerm)
                .logPosition(logPosition)
                .candidateTermId(term)
                .candidateMemberId(candidate)
                .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION)
                .encodedLength());
    }

    void vote(int voter, long term) {
        send(new VoteEncoder()
                .wrapAndApplyHeader(message, 0, header)
                .candidateTermId(term)
                .logLeadershipTermId(Aeron.NULL_VALUE)
                .logPosition(0)
                .candidateMemberId(REAL)
                .followerMemberId(voter)
                .vote(BooleanType.TRUE)
                .encodedLength());
    }

    void canvassPosition(int member, long logTerm, long logPosition) {
        logTermOf1 = member == 1 ? logTerm : logTermOf1;
        send(new CanvassPositionEncoder()
                .wrapAndApplyHeader(message, 0, header)
                .logLeadershipTermId(logTerm)
                .logPosition(logPosition)
                .leadershipTermId(logTerm)
                .followerMemberId(member)
                .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION)
                .encodedLength());
    }

    void appendPosition(int member, long term, long logPosition) {
        send(new AppendPositionEncoder()
                .wrapAndApplyHeader(message, 0, header)
                .leadershipTermId(term)
                .logPosition(logPosition)
                .followerMemberId(member)
                .flags((short) 0)
                .encodedLength());
    }

    /** A played member says that it leads in a term that begins with the log. */
    void newLeadershipTerm(int leader, long term) {
        newLeadershipTerm(leader, term, Aeron.NULL_VALUE);
    }

    /** The same, for a member whose log is of the term {@code logTerm}. */
    void newLeadershipTerm(int leader, long term, long logTerm) {
        newLeadershipTerm(leader, term, logTerm, 0, 0, 0);
    }

    /** The same, for a term that begins at {@code base} of a log that ends at {@code end}. */
    void newLeadershipTerm(int leader, long term, long logTerm, long base, long end, long committed) {
        send(new NewLeadershipTermEncoder()
                .wrapAndApplyHeader(message, 0, header)
                .logLeadershipTermId(logTerm)
                .nextLeadershipTermId(term)
                .nextTermBaseLogPosition(base)
                .nextLogPosition(AeronArchive.NULL_POSITION)
                .leadershipTermId(term)
                .termBaseLogPosition(base)
                .logPosition(end)
                .commitPosition(committed)
                .leaderRecordingId(0)
                .timestamp(System.currentTimeMillis())
                .leaderMemberId(leader)
                .logSessionId(logSessionId)
                .appVersion(context().appVersion())
                .isStartup(BooleanType.TRUE)
                .encodedLength());
    }

    /**
     * Member 0 leads in a term until the real one has acknowledged one entry: the event that begins {@code eventTerm}.
     * Answers the position behind it.
     */
    long replicate(long term, long eventTerm) {
        logSessionId = LOG_SESSION_ID;
        DirectBuffer event = eventOfTerm(eventTerm, 0);
        await(() -> state() == ElectionState.CLOSED && logToReal.offer(event) > 0, () -> newLeadershipTerm(0, term));
        await(() -> toldPosition == logToReal.position());
        return toldPosition;
    }

    /**
     * Member 0 leads in the term after {@code logTerm}, from {@code base} on. The real member catches up, and acknowledges the
     * event that begins the term. It never hears that the event is committed. Answers the position behind it.
     */
    long catchUp(long logTerm, long base) {
        logSessionId = LOG_SESSION_ID + 2;
        ExclusivePublication replay = aeron.addExclusivePublication(
                new ChannelUriStringBuilder()
                        .media("udp")
                        .endpoint(catchUpOfReal)
                        .sessionId(logSessionId)
                        .initialPosition(base, logToReal.initialTermId(), logToReal.termBufferLength())
                        .build(),
                ConsensusModule.Configuration.logStreamId());
        DirectBuffer event = eventOfTerm(logTerm + 1, base);
        await(
                () -> state() == ElectionState.FOLLOWER_CATCHUP && replay.offer(event) > 0,
                () -> newLeadershipTerm(0, logTerm + 1, logTerm, base, 2 * base, base));
        await(() -> toldPosition == replay.position());
        return toldPosition;
    }

    private DirectBuffer eventOfTerm(long term, long base) {
        UnsafeBuffer event = new UnsafeBuffer(
                new byte[MessageHeaderEncoder.ENCODED_LENGTH + NewLeadershipTermEventEncoder.BLOCK_LENGTH]);
        new NewLeadershipTermEventEncoder()
                .wrapAndApplyHeader(event, 0, header)
                .leadershipTermId(term)
                .termBaseLogPosition(base)
                .timeUnit(ClusterTimeUnit.MILLIS)
                .appVersion(context().appVersion());
        return event;
    }

    /** A client of the real member's archive, as a reader has. */
    AeronArchive connectToArchive() {
        return AeronArchive.connect(new AeronArchive.Context()
                .aeronDirectoryName(aeron.context().aeronDirectoryName())
                .controlRequestChannel(AeronArchive.Configuration.localControlChannel())
                .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId())
                .controlResponseChannel("aeron:ipc?term-length=64k")
                .controlResponseStreamId(READER_STREAM_ID));
    }

    /** Takes what the real member sends until something is so. */
    void await(BooleanSupplier condition) {
        await(condition, () -> {});
    }

    /** Does the same, and has the played members say something again and again. */
    void await(BooleanSupplier condition, Runnable meanwhile) {
        Polling.await(() -> "the real member is in " + state(), condition, () -> {
            meanwhile.run();
            for (int i = 0; i < fromReal.length; i++) {
                int member = i;
                fromReal[i].poll((buffer, offset, length, frame) -> receive(member, buffer, offset), 100);
            }
            logOfReal.poll((buffer, offset, length, frame) -> {}, 100);
            LockSupport.parkNanos(ROUND_NS);
        });
    }

    @Override
    public void close() {
        CloseHelper.closeAll(aeron, container, node);
    }

    private boolean correctTerms() {
        return TermBases.correct(list, ArchiveCatalog.read(archiveFolder).find(list.logRecordingId()));
    }

    private ConsensusModule.Context context() {
        return node.consensusModule().context();
    }

    private void receive(int member, DirectBuffer buffer, int offset) {
        received.wrap(buffer, offset);
        isHeard[member] = true;
        if (received.templateId() == RequestVoteDecoder.TEMPLATE_ID) {
            requestVote.wrapAndApplyHeader(buffer, offset, received);
            askedTerm[member] = Math.max(askedTerm[member], requestVote.candidateTermId());
        } else if (received.templateId() == VoteDecoder.TEMPLATE_ID) {
            vote.wrapAndApplyHeader(buffer, offset, received);
            answeredTerm[member] = vote.candidateTermId();
            if (vote.vote() == BooleanType.TRUE) {
                votedTerm[member] = vote.candidateTermId();
            }
        } else if (member == 0 && received.templateId() == CanvassPositionDecoder.TEMPLATE_ID) {
            toldPosition = canvass.wrapAndApplyHeader(buffer, offset, received).logPosition();
        } else if (member == 0 && received.templateId() == AppendPositionDecoder.TEMPLATE_ID) {
            toldPosition = appended.wrapAndApplyHeader(buffer, offset, received).logPosition();
        } else if (received.templateId() == NewLeadershipTermDecoder.TEMPLATE_ID
                && announcement.wrapAndApplyHeader(buffer, offset, received).logLeadershipTermId() == logTermOf1) {
            toldEndOfTerm = announcement.nextTermBaseLogPosition();
        }
    }

    private void send(int bodyLength) {
        int length = MessageHeaderEncoder.ENCODED_LENGTH + bodyLength;
        Polling.await(
                () -> "the real member takes messages", () -> toReal.offer(message, 0, length) >= 0, Polling::pause);
    }

    private static File file(Path folder, String name) {
        return folder.resolve(name).toFile();
    }

    private static ClusteredService idleService() {
        return (ClusteredService) Proxy.newProxyInstance(
                ClusteredService.class.getClassLoader(),
                new Class<?>[] {ClusteredService.class},
                (proxy, method, arguments) -> method.getReturnType() == int.class ? 0 : null);
    }
}
