package org.tallystick.node.consensus;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.cluster.service.Cluster;
import io.aeron.driver.DutyCycleTracker;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import java.lang.reflect.Field;
import java.nio.ByteOrder;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.node.storage.TermBases;

/**
 * Holds the members of a cluster to rules of Raft that Aeron Cluster 1.51.0 breaks, so that two leaders, each with a majority,
 * can commit different logs. It stands between the members' messages and the consensus module:
 *
 * <ol>
 *   <li>A member never follows a leader of a term below the greatest that it knows: in which it stood, voted or followed. It
 *       tells that leader of the later term, upon which the leader steps down. Aeron forgets its vote when it canvasses again.
 *   <li>A leader whose election is not complete steps down when it hears of a later term. Aeron lets it wait for ever.
 *   <li>What another member has from earlier terms counts as a copy of the leader's log only as far as both logs are the same.
 *       Aeron compares positions alone.
 *   <li>A member that could not get the log of its leader leaves time for another candidate before it tries again, and gives
 *       no vote while it tries. Else a leader that cannot be followed would keep every other from being elected.
 *   <li>A leader never cuts off log of its own term. Aeron's announces that the term ends where it begins, and a member that
 *       reads this late drops what it has acknowledged since.
 *   <li>A member's last term has no end until the next begins. Aeron notes one when it cuts or copies log, and lets the next
 *       term begin there although the log has grown. As leader, that member would cut committed log off the others.
 *   <li>A term without entries begins where the log ends; see {@link TermBases}. The harm would be the same.
 * </ol>
 */
public final class TermGuard extends DutyCycleTracker implements FragmentHandler {
    static final String AERON_VERSION = "1.51.0";
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    /** Term and position of a log that every other is ahead of: whoever is asked for its vote refuses, and notes the term. */
    private static final long NO_LOG_TERM = Aeron.NULL_VALUE - 1;

    private static final int NO_TEMPLATE = -1;

    private final ConsensusModule.Context context;
    private final BooleanSupplier correctTerms;
    private FragmentHandler consensusModule;
    private ClusterMember[] members;
    private long[] toldNs;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NewLeadershipTermDecoder newLeadershipTerm = new NewLeadershipTermDecoder();
    private final CommitPositionDecoder commitPosition = new CommitPositionDecoder();
    private final RequestVoteDecoder requestVote = new RequestVoteDecoder();
    private final CanvassPositionDecoder canvassPosition = new CanvassPositionDecoder();
    private final VoteDecoder vote = new VoteDecoder();
    private final ExpandableArrayBuffer copy = new ExpandableArrayBuffer();
    private final UnsafeBuffer request = new UnsafeBuffer(new byte[BODY + RequestVoteEncoder.BLOCK_LENGTH]);

    private DirectBuffer message;
    private int begin;
    private int end;
    private Header frame;

    /** Of the leader that was heard last. */
    private long leaderTerm;

    /** Of the election when the last round began. */
    private long lastState;

    /** Leader that could not be followed, by its term, and until when it is not heard. */
    private long avoidedTerm = Aeron.NULL_VALUE;

    private long avoidedUntilNs;

    /** {@code correctTerms} changes the file that lists the terms, and answers whether it did. */
    public TermGuard(ConsensusModule.Context context, BooleanSupplier correctTerms) {
        this.context = context.dutyCycleTracker(this);
        this.correctTerms = correctTerms;
    }

    /** Guards a consensus module that its caller drives, before its first round. Throws for another Aeron. */
    public void install(Agent agent) {
        // Unknown where the classes were packed into another jar.
        String version = ConsensusModule.class.getPackage().getImplementationVersion();
        if (version != null && !version.equals(AERON_VERSION)) {
            throw new IllegalStateException(
                    "elections are guarded for Aeron " + AERON_VERSION + ", but Aeron " + version
                            + " is on the class path: without the guard a cluster can lose committed orders. Put Aeron "
                            + AERON_VERSION + " there");
        }
        try {
            consensusModule = (FragmentHandler)
                    accessible(agent.getClass(), "consensusAdapter").get(agent);
            members = (ClusterMember[])
                    accessible(agent.getClass(), "activeMembers").get(agent);
            toldNs = new long[members.length];
            // The adapter polls its subscription with this assembler, which hands the messages to the adapter itself.
            accessible(consensusModule.getClass(), "fragmentAssembler")
                    .set(consensusModule, new FragmentAssembler(this));
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalStateException("elections cannot be guarded: " + e, e);
        }
    }

    /** Puts the guard before a consensus module that has a thread of its own. */
    public ThreadFactory installing(ThreadFactory threads) {
        return runner -> {
            install(((AgentRunner) runner).agent());
            return threads.newThread(runner);
        };
    }

    /** Before every round: an election that failed begins again, in a state that it has for this one round. */
    @Override
    public void reportMeasurement(long durationNs) {
        long state = electionState();
        if (isJoining(lastState) && state == ElectionState.INIT.code()) {
            avoidedTerm = leaderTerm;
            avoidedUntilNs = System.nanoTime() + context.leaderHeartbeatTimeoutNs();
        }
        // Whenever its log was cut or copied, a member looks for a leader again.
        if (isSeeking(state) && !isSeeking(lastState) && correctTerms.getAsBoolean()) {
            context.recordingLog().reload();
        }
        lastState = state;
        if (state != ElectionState.CLOSED.code()) {
            keepLastTermOpen();
        }
    }

    private void keepLastTermOpen() {
        RecordingLog.Entry last = context.recordingLog().findLastTerm();
        if (last != null && last.logPosition != AeronArchive.NULL_POSITION) {
            context.recordingLog().commitLogPosition(last.leadershipTermId, AeronArchive.NULL_POSITION);
        }
    }

    private static Field accessible(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    @Override
    public void onFragment(DirectBuffer buffer, int offset, int length, Header frameHeader) {
        message = buffer;
        begin = offset;
        end = offset + length;
        frame = frameHeader;
        header.wrap(buffer, offset);
        int body = offset + BODY;
        int block = header.blockLength();
        int version = header.version();
        switch (header.schemaId() == MessageHeaderDecoder.SCHEMA_ID ? header.templateId() : NO_TEMPLATE) {
            case NewLeadershipTermDecoder.TEMPLATE_ID -> {
                newLeadershipTerm.wrap(buffer, body, block, version);
                if (newLeadershipTerm.logLeadershipTermId() == newLeadershipTerm.leadershipTermId()) {
                    change(
                            NewLeadershipTermDecoder.nextTermBaseLogPositionEncodingOffset(),
                            AeronArchive.NULL_POSITION);
                }
                onLeader(newLeadershipTerm.leadershipTermId(), newLeadershipTerm.leaderMemberId());
            }
            case CommitPositionDecoder.TEMPLATE_ID -> {
                commitPosition.wrap(buffer, body, block, version);
                onLeader(commitPosition.leadershipTermId(), commitPosition.leaderMemberId());
            }
            case RequestVoteDecoder.TEMPLATE_ID -> {
                requestVote.wrap(buffer, body, block, version);
                onCandidate(requestVote.candidateTermId(), requestVote.candidateMemberId());
            }
            case CanvassPositionDecoder.TEMPLATE_ID -> {
                canvassPosition.wrap(buffer, body, block, version);
                if (context.clusterNodeRoleCounter().getPlain() == Cluster.Role.LEADER.code()) {
                    limitPosition(
                            canvassPosition.logLeadershipTermId(),
                            canvassPosition.logPosition(),
                            CanvassPositionDecoder.logPositionEncodingOffset());
                }
                deliver();
            }
            case VoteDecoder.TEMPLATE_ID -> {
                vote.wrap(buffer, body, block, version);
                limitPosition(vote.logLeadershipTermId(), vote.logPosition(), VoteDecoder.logPositionEncodingOffset());
                deliver();
            }
            default -> deliver();
        }
    }

    private void onLeader(long term, int leaderId) {
        if (term < knownTerm()) {
            if (tellTerm(leaderId)) {
                context.countedErrorHandler()
                        .onError(new ClusterEvent("member " + leaderId + " leads in term " + term
                                + ", but this member knows term " + knownTerm()
                                + ": it does not follow, and asks that leader to step down"));
            }
        } else if (term != avoidedTerm || System.nanoTime() - avoidedUntilNs > 0) {
            leaderTerm = term;
            deliver(term);
        }
    }

    private void onCandidate(long term, int candidateId) {
        if (term < knownTerm()) {
            tellTerm(candidateId);
        }
        if (!isJoining(electionState())) {
            deliver(term);
        }
    }

    /** Hands on the message, which names a term. A later one ends an election that has a leader: this member, or another. */
    private void deliver(long term) {
        long state = electionState();
        boolean hasLeader = state >= ElectionState.LEADER_LOG_REPLICATION.code() && state < ElectionState.CLOSED.code();
        boolean isLater = term > knownTerm();
        if (isLater) {
            context.nodeStateFile()
                    .proposeMaxCandidateTermId(
                            term,
                            context.commitPositionCounter().getPlain(),
                            context.epochClock().time());
        }
        deliver();
        if (isLater && hasLeader) {
            // For such an event the consensus module ends its election, and begins another.
            throw new ClusterEvent("term " + term + " has begun during the election of an earlier one, which ends");
        }
    }

    private void deliver() {
        consensusModule.onFragment(message, begin, end - begin, frame);
    }

    /** Changes the message where it tells of a position up to which the sender's log is not the same as this one. */
    private void limitPosition(long logTerm, long logPosition, int at) {
        RecordingLog.Entry next = context.recordingLog().findTermEntry(logTerm + 1);
        if (next != null
                && next.termBaseLogPosition != AeronArchive.NULL_POSITION
                && next.termBaseLogPosition < logPosition) {
            change(at, next.termBaseLogPosition);
        }
    }

    /** Sets a position in a copy of the message, which is delivered in its place. */
    private void change(int at, long position) {
        copy.putBytes(0, message, begin, end - begin);
        copy.putLong(BODY + at, position, ByteOrder.LITTLE_ENDIAN);
        message = copy;
        end -= begin;
        begin = 0;
    }

    /** Kept on the disk, where Aeron keeps the greatest term in which the member stood or voted. */
    private long knownTerm() {
        return context.nodeStateFile().candidateTerm().candidateTermId();
    }

    private long electionState() {
        return context.electionStateCounter().getPlain();
    }

    /** Whether the member canvasses, stands or votes. */
    private static boolean isSeeking(long electionState) {
        return electionState >= ElectionState.CANVASS.code() && electionState <= ElectionState.FOLLOWER_BALLOT.code();
    }

    /** Whether the member gets the log of a leader that it has found. */
    private static boolean isJoining(long electionState) {
        return electionState >= ElectionState.FOLLOWER_LOG_REPLICATION.code()
                && electionState <= ElectionState.FOLLOWER_READY.code();
    }

    /** Raft's answer to a message of an earlier term. Aeron has none, but a request for a vote has the same effect. */
    private boolean tellTerm(int memberId) {
        long nowNs = System.nanoTime();
        for (int i = 0; i < members.length; i++) {
            if (members[i].id() == memberId
                    && (toldNs[i] == 0 || nowNs - toldNs[i] >= context.leaderHeartbeatIntervalNs())) {
                ExclusivePublication publication = members[i].publication();
                new RequestVoteEncoder()
                        .wrapAndApplyHeader(request, 0, new MessageHeaderEncoder())
                        .logLeadershipTermId(NO_LOG_TERM)
                        .logPosition(0)
                        .candidateTermId(knownTerm())
                        .candidateMemberId(context.clusterMemberId())
                        .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
                if (publication != null && publication.offer(request, 0, request.capacity()) > 0) {
                    toldNs[i] = nowNs;
                    return true;
                }
            }
        }
        return false;
    }
}
