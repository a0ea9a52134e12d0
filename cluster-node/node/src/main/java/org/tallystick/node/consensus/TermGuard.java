package org.tallystick.node.consensus;

import static org.tallystick.node.consensus.GuardRule.COMMIT_IN_OWN_TERM;
import static org.tallystick.node.consensus.GuardRule.LATER_TERM_ENDS_ELECTION;
import static org.tallystick.node.consensus.GuardRule.NO_CUT_IN_OWN_TERM;
import static org.tallystick.node.consensus.GuardRule.NO_EARLIER_LEADER;
import static org.tallystick.node.consensus.GuardRule.NO_REPLAY_DURING_CUT;
import static org.tallystick.node.consensus.GuardRule.TIME_FOR_ANOTHER_CANDIDATE;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.cluster.service.Cluster;
import io.aeron.driver.DutyCycleTracker;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import java.nio.ByteOrder;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.node.internal.AgentThreads;
import org.tallystick.node.internal.CatchUpInternals;
import org.tallystick.node.internal.ElectionInternals;
import org.tallystick.node.internal.HandoverInternals;

/**
 * Holds the members of a cluster to the {@linkplain GuardRule rules} of Raft that Aeron Cluster 1.51.0 breaks. It stands between
 * the members' messages and the consensus module, and it runs before each round of the module.
 */
public final class TermGuard extends DutyCycleTracker implements FragmentHandler {
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    /** Term and position of a log that every other is ahead of: whoever is asked for its vote refuses, and notes the term. */
    private static final long NO_LOG_TERM = Aeron.NULL_VALUE - 1;

    private static final int NO_TEMPLATE = -1;

    /** The archive closes a stopped replay within a few of its rounds, and each attempt gives it two. */
    private static final int CUT_ATTEMPTS = 50;

    private final ConsensusModule.Context context;
    private final Archive.Context archive;
    private final BooleanSupplier correctTerms;
    private final Set<GuardRule> rules;
    private ElectionInternals aeron;
    private TermAdoption adoption;
    private CatchUp catchUp;
    private CommitBacklog commits;
    private CatchUpWatch catchUpWatch;
    private long[] toldNs;

    /** Null unless the member has started empty, and lacks the cluster's log. */
    private EmptyMember empty;

    /** Both null unless the member compares clocks. */
    private MemberClocks clocks;

    private ClockGuard clockGuard;

    /** Both null for another service than the exchange. */
    private SitePreference preference;

    private Handover handover;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NewLeadershipTermDecoder newLeadershipTerm = new NewLeadershipTermDecoder();
    private final CommitPositionDecoder commitPosition = new CommitPositionDecoder();
    private final RequestVoteDecoder requestVote = new RequestVoteDecoder();
    private final CanvassPositionDecoder canvassPosition = new CanvassPositionDecoder();
    private final AppendPositionDecoder appendPosition = new AppendPositionDecoder();
    private final ExpandableArrayBuffer copy = new ExpandableArrayBuffer();
    private final UnsafeBuffer request = new UnsafeBuffer(new byte[BODY + RequestVoteEncoder.BLOCK_LENGTH]);

    private DirectBuffer message;
    private int begin;
    private int end;
    private Header frame;

    /** Time since the consensus module started, by its clock, as of this round. */
    private long nowNs;

    private ElectionPhase lastPhase = ElectionPhase.BEGINNING;

    /** Leader that could not be followed, by its term, and until when it is not heard. */
    private long avoidedTerm = Aeron.NULL_VALUE;

    private long avoidedUntilNs;

    /**
     * @param archive settings of the archive that records this member's log
     * @param correctTerms changes the file that lists the terms, and answers whether it did
     */
    public TermGuard(ConsensusModule.Context context, Archive.Context archive, BooleanSupplier correctTerms) {
        this(context, archive, correctTerms, EnumSet.allOf(GuardRule.class));
    }

    TermGuard(
            ConsensusModule.Context context,
            Archive.Context archive,
            BooleanSupplier correctTerms,
            Set<GuardRule> rules) {
        this.context = context.dutyCycleTracker(this);
        this.archive = archive;
        this.correctTerms = correctTerms;
        this.rules = rules;
    }

    /** Adds the rules for a member without a log, before the module's first round. */
    public void add(EmptyMember member) {
        empty = member;
    }

    /** Reports catch-ups, and lets a leader limit its intake for them. Call it before the guard is installed. */
    public void watch(CatchUpWatch watch) {
        catchUpWatch = watch;
    }

    /** Lets the member compare its clock with the others', before the guard is installed. */
    void compare(MemberClocks known) {
        clocks = known;
    }

    /** Lets the member take part in handovers, before the guard is installed. */
    void prefer(SitePreference site) {
        preference = site;
    }

    /** Guards a consensus module that its caller drives, before its first round. Throws for another Aeron. */
    public void install(Agent agent) {
        aeron = new ElectionInternals(agent, context, this);
        adoption = new TermAdoption(context, aeron, correctTerms, rules);
        CatchUpInternals replays = new CatchUpInternals(agent);
        commits = new CommitBacklog(replays.messages(), this);
        catchUp = new CatchUp(context, aeron, replays, adoption, catchUpWatch);
        toldNs = new long[aeron.members.length];
        clockGuard = clocks == null ? null : new ClockGuard(context, aeron, adoption, clocks);
        if (preference != null) {
            handover = new Handover(context, aeron, new HandoverInternals(agent), adoption, preference);
        }
    }

    /** Puts the guard before a consensus module that has a thread of its own. */
    public ThreadFactory installing(ThreadFactory threads) {
        return AgentThreads.beforeStart(threads, this::install);
    }

    /** During an election: the leader whose orderly stop began it, or -1. */
    public int stoppedLeaderId() {
        return aeron == null ? Aeron.NULL_VALUE : aeron.stoppedLeaderId();
    }

    /** The consensus module calls this before every round. */
    @Override
    public void reportMeasurement(long durationNs) {
        nowNs += durationNs;
        update();
        if (lastPhase.isFollowing()) {
            commits.drain(adoption.leaderTerm());
        }
        if (handover != null) {
            ElectionState before = state();
            boolean isJoined = before == ElectionState.CLOSED && empty == null;
            handover.onRound(isJoined, clockGuard == null || clockGuard.mayLead(), nowNs);
            if (state() != before) {
                update();
            }
        }
    }

    private void update() {
        adoption.update(state(), nowNs);
        if (empty != null && !empty.update(state(), aeron, adoption, nowNs)) {
            empty = null;
        }
        if (clockGuard != null) {
            ElectionState before = state();
            clockGuard.update(before, nowNs);
            if (state() != before) {
                // The module may take the new election's first step in this round.
                update();
            }
        }
        ElectionPhase phase = phase();
        if (handover != null && phase != ElectionPhase.CLOSED) {
            handover.onElection(state(), nowNs);
        }
        if (lastPhase.isFollowing() && phase == ElectionPhase.BEGINNING && rules.contains(TIME_FOR_ANOTHER_CANDIDATE)) {
            avoidedTerm = adoption.leaderTerm();
            avoidedUntilNs = nowNs + context.leaderHeartbeatTimeoutNs();
        }
        catchUp.update(state(), nowNs);
        lastPhase = phase;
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
        // An election may have begun since the round did.
        update();
        switch (header.schemaId() == MessageHeaderDecoder.SCHEMA_ID ? header.templateId() : NO_TEMPLATE) {
            case NewLeadershipTermDecoder.TEMPLATE_ID ->
                onAnnouncement(newLeadershipTerm.wrap(buffer, body, block, version));
            case CommitPositionDecoder.TEMPLATE_ID -> {
                commitPosition.wrap(buffer, body, block, version);
                onCommit(commitPosition.leadershipTermId(), commitPosition.leaderMemberId());
            }
            case RequestVoteDecoder.TEMPLATE_ID -> {
                requestVote.wrap(buffer, body, block, version);
                if (mayVote(requestVote)) {
                    onCandidate(requestVote.candidateTermId(), requestVote.candidateMemberId());
                }
            }
            case CanvassPositionDecoder.TEMPLATE_ID -> onCanvass(canvassPosition.wrap(buffer, body, block, version));
            case AppendPositionDecoder.TEMPLATE_ID ->
                onAcknowledgement(appendPosition.wrap(buffer, body, block, version));
            case ClockMessages.QUESTION, ClockMessages.ANSWER -> {
                if (clockGuard != null) {
                    clockGuard.onMessage(header.templateId(), buffer, offset, length);
                }
            }
            case SiteMessages.STATEMENT -> {
                if (handover != null) {
                    handover.onMessage(buffer, offset, length);
                }
            }
            default -> deliver();
        }
        update();
    }

    /** An empty member leaves a request unanswered, since one refusal ends a ballot that others could decide. */
    private boolean mayVote(RequestVoteDecoder candidate) {
        return empty == null
                || candidate.logLeadershipTermId() == NO_LOG_TERM
                || empty.onCandidate(
                        candidate.candidateMemberId(), candidate.logLeadershipTermId(), candidate.logPosition());
    }

    private void onCommit(long term, int leaderId) {
        catchUp.onHeartbeat(term, commitPosition.logPosition(), nowNs);
        if (empty == null || empty.onCommit(leaderId, term, commitPosition.logPosition())) {
            onLeader(term, leaderId);
        }
    }

    private void onAnnouncement(NewLeadershipTermDecoder announcement) {
        long term = announcement.leadershipTermId();
        catchUp.onHeartbeat(term, announcement.commitPosition(), nowNs);
        if (empty != null && !empty.onAnnouncement(announcement.leaderMemberId(), term, announcement.logPosition())) {
            return;
        }
        if (announcement.logLeadershipTermId() == term && rules.contains(NO_CUT_IN_OWN_TERM)) {
            removePosition(NewLeadershipTermDecoder.nextTermBaseLogPositionEncodingOffset());
        }
        try {
            onLeader(term, announcement.leaderMemberId());
        } catch (ArchiveException e) {
            if (!isReplayed(e) || !rules.contains(NO_REPLAY_DURING_CUT)) {
                throw e;
            }
            cutWithoutReplays();
        }
    }

    /** Delivers the announcement again. Each time, Aeron stops the log's replays and tries the cut before it changes anything. */
    private void cutWithoutReplays() {
        int replays = archive.maxConcurrentReplays();
        archive.maxConcurrentReplays(0);
        try {
            for (int attempt = 1; ; attempt++) {
                try {
                    deliver();
                    return;
                } catch (ArchiveException e) {
                    if (!isReplayed(e) || attempt == CUT_ATTEMPTS) {
                        throw e;
                    }
                }
            }
        } finally {
            archive.maxConcurrentReplays(replays);
        }
    }

    private static boolean isReplayed(ArchiveException refusal) {
        return refusal.errorCode() == ArchiveException.ACTIVE_RECORDING;
    }

    private void onLeader(long term, int leaderId) {
        if (term < adoption.knownTerm() && rules.contains(NO_EARLIER_LEADER)) {
            if (tellTerm(leaderId)) {
                context.countedErrorHandler()
                        .onError(new ClusterEvent("member " + leaderId + " leads in term " + term
                                + ", but this member knows term " + adoption.knownTerm()
                                + ": it does not follow, and asks that leader to step down"));
            }
        } else if (term != avoidedTerm || nowNs - avoidedUntilNs > 0) {
            deliver(term);
        }
    }

    private void onCandidate(long term, int candidateId) {
        if (term < adoption.knownTerm() && rules.contains(NO_EARLIER_LEADER)) {
            tellTerm(candidateId);
        }
        if (!phase().isFollowing() || !rules.contains(TIME_FOR_ANOTHER_CANDIDATE)) {
            deliver(term);
        }
    }

    /** The leader answers every canvass, but counts only the position of one that names its term. */
    private void onCanvass(CanvassPositionDecoder canvass) {
        if (empty != null) {
            empty.onCanvass(canvass.followerMemberId(), canvass.logLeadershipTermId(), canvass.logPosition());
        }
        if (clockGuard != null) {
            clockGuard.onStated(canvass.followerMemberId(), canvass.logLeadershipTermId(), canvass.logPosition());
        }
        if (isLeader() && !counts(canvass.leadershipTermId())) {
            removePosition(CanvassPositionDecoder.logPositionEncodingOffset());
        }
        deliver();
    }

    private void onAcknowledgement(AppendPositionDecoder acknowledgement) {
        if (isCaretaker()) {
            clockGuard.onStated(
                    acknowledgement.followerMemberId(),
                    acknowledgement.leadershipTermId(),
                    acknowledgement.logPosition());
        }
        if (!counts(acknowledgement.leadershipTermId())) {
            return;
        }
        deliver();
        ClusterMember follower = ClusterMember.findMember(aeron.members, acknowledgement.followerMemberId());
        if (handover != null && follower != null) {
            handover.onAcknowledgement(follower.id());
        }
        if (acknowledgement.flags() == TermAdoption.ADOPTED_FLAG && follower != null) {
            // Aeron begins the live log once a majority names its term. This follower would miss the first entry.
            follower.leadershipTermId(Aeron.NULL_VALUE);
        }
        if (follower != null) {
            catchUp.onAcknowledgement(follower, acknowledgement.flags(), nowNs);
        }
    }

    private boolean counts(long namedTerm) {
        return !rules.contains(COMMIT_IN_OWN_TERM)
                || isLeader() && namedTerm == adoption.leaderTerm() && !isCaretaker();
    }

    private boolean isCaretaker() {
        return clockGuard != null && clockGuard.isCaretaker();
    }

    /** Hands on the message, which names a term. A later one ends an election that has a leader: this member, or another. */
    private void deliver(long term) {
        ElectionPhase phase = phase();
        boolean hasLeader = phase == ElectionPhase.LEADING || phase.isFollowing();
        adoption.noteTerm(term);
        if (hasLeader && term > adoption.leaderTerm() && rules.contains(LATER_TERM_ENDS_ELECTION)) {
            // For such an event the consensus module ends its election, and begins another.
            throw new ClusterEvent("term " + term + " has begun during the election of an earlier one, which ends");
        }
        deliver();
    }

    private void deliver() {
        aeron.adapter.onFragment(message, begin, end - begin, frame);
    }

    /** Removes a position from a copy of the message, which is delivered in its place. */
    private void removePosition(int at) {
        copy.putBytes(0, message, begin, end - begin);
        copy.putLong(BODY + at, AeronArchive.NULL_POSITION, ByteOrder.LITTLE_ENDIAN);
        message = copy;
        end -= begin;
        begin = 0;
    }

    private boolean isLeader() {
        return context.clusterNodeRoleCounter().getPlain() == Cluster.Role.LEADER.code();
    }

    private ElectionState state() {
        return ElectionState.get(context.electionStateCounter().getPlain());
    }

    private ElectionPhase phase() {
        return ElectionPhase.of(state());
    }

    /** Raft's answer to a message of an earlier term. Aeron has none, but a request for a vote has the same effect. */
    private boolean tellTerm(int memberId) {
        for (int i = 0; i < aeron.members.length; i++) {
            if (aeron.members[i].id() == memberId
                    && (toldNs[i] == 0 || nowNs - toldNs[i] >= context.leaderHeartbeatIntervalNs())) {
                ExclusivePublication publication = aeron.members[i].publication();
                new RequestVoteEncoder()
                        .wrapAndApplyHeader(request, 0, new MessageHeaderEncoder())
                        .logLeadershipTermId(NO_LOG_TERM)
                        .logPosition(0)
                        .candidateTermId(adoption.knownTerm())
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
