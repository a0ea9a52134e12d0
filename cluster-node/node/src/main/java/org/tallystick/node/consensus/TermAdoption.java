package org.tallystick.node.consensus;

import static org.tallystick.node.consensus.GuardRule.ADOPT_BEFORE_ACKNOWLEDGING;
import static org.tallystick.node.consensus.GuardRule.COMMIT_IN_OWN_TERM;
import static org.tallystick.node.consensus.GuardRule.COPIED_LOG_CONTINUES;
import static org.tallystick.node.consensus.GuardRule.EMPTY_TERM_AT_END;
import static org.tallystick.node.consensus.GuardRule.LAST_TERM_OPEN;
import static org.tallystick.node.consensus.GuardRule.LOG_TERM_NEVER_FALLS;
import static org.tallystick.node.consensus.GuardRule.REPLAY_IN_LOGGED_TERM;
import static org.tallystick.node.consensus.GuardRule.TIME_FOR_ANOTHER_CANDIDATE;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.node.internal.ElectionInternals;

/**
 * Keeps a member's list of terms true during an election, and lets the member say only what that list bears out. A new leader
 * takes over in these steps:
 *
 * <ol>
 *   <li>The leader adopts its term, and forgets the positions that it has heard.
 *   <li>A follower cuts or copies its log up to the term's base. What it acknowledges meanwhile names no term, and does not count.
 *   <li>The follower adopts the term, and tells the leader.
 *   <li>Once a majority has adopted the term, the leader commits the log before it. Only then does anybody apply that log.
 * </ol>
 */
final class TermAdoption {
    /** Flag of an acknowledgement: the sender has adopted the term, but does not listen to the live log yet. */
    static final short ADOPTED_FLAG = 0x40;

    private static final long NO_TERM = Aeron.NULL_VALUE;

    private final ConsensusModule.Context context;
    private final ElectionInternals aeron;
    private final BooleanSupplier correctTerms;
    private final Set<GuardRule> rules;
    private final UnsafeBuffer message =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + AppendPositionEncoder.BLOCK_LENGTH]);
    private final AppendPositionEncoder acknowledgement =
            new AppendPositionEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder());

    private ElectionPhase lastPhase = ElectionPhase.BEGINNING;

    /** Term of the leader that the election has found, which may be this member. */
    private long leaderTerm = NO_TERM;

    /** When the member found its leader, or last got log from it. */
    private long progressNs;

    private long copiedPosition;
    private long nextAcknowledgementNs;

    TermAdoption(
            ConsensusModule.Context context,
            ElectionInternals aeron,
            BooleanSupplier correctTerms,
            Set<GuardRule> rules) {
        this.context = context;
        this.aeron = aeron;
        this.correctTerms = correctTerms;
        this.rules = rules;
    }

    long leaderTerm() {
        return leaderTerm;
    }

    /** The greatest term in which the member stood, voted or heard of a leader. Aeron keeps it on the disk. */
    long knownTerm() {
        return context.nodeStateFile().candidateTerm().candidateTermId();
    }

    void noteTerm(long term) {
        context.nodeStateFile()
                .proposeMaxCandidateTermId(
                        term,
                        context.commitPositionCounter().getPlain(),
                        context.epochClock().time());
    }

    /** Runs before each round and after each message, so before the election takes its next step. */
    void update(ElectionState state, long nowNs) {
        ElectionPhase phase = ElectionPhase.of(state);
        ElectionPhase before = lastPhase;
        lastPhase = phase;
        if (phase == ElectionPhase.CLOSED) {
            return;
        }
        if (phase != before) {
            begin(phase, before, nowNs);
        }
        if (rules.contains(LAST_TERM_OPEN)) {
            keepLastTermOpen();
        }
        if (rules.contains(ADOPT_BEFORE_ACKNOWLEDGING)) {
            adopt(phase);
        }
        if (rules.contains(LOG_TERM_NEVER_FALLS) && listedTerm() != NO_TERM) {
            aeron.logTerm.set(listedTerm());
        }
        if (rules.contains(COMMIT_IN_OWN_TERM)) {
            nameTerm(phase);
            if (state == ElectionState.FOLLOWER_CATCHUP
                    && context.leadershipTermIdCounter().getPlain() != leaderTerm) {
                aeron.setModuleTerm(leaderTerm);
            }
            awaitCommit(phase, nowNs);
        }
        if (phase == ElectionPhase.COPYING && rules.contains(TIME_FOR_ANOTHER_CANDIDATE)) {
            watchCopy(nowNs);
        }
    }

    private void begin(ElectionPhase phase, ElectionPhase before, long nowNs) {
        if (phase == ElectionPhase.SEEKING) {
            // Whenever its log was cut or copied, a member looks for a leader again.
            if (rules.contains(EMPTY_TERM_AT_END) && correctTerms.getAsBoolean()) {
                context.recordingLog().reload();
            }
            if (before == ElectionPhase.COPYING && rules.contains(COPIED_LOG_CONTINUES)) {
                aeron.renewRecoveryPlan();
            }
            noteTerm(listedTerm());
        } else if (phase != ElectionPhase.BEGINNING && !before.isFollowing()) {
            leaderTerm = aeron.term.get();
            progressNs = nowNs;
            nextAcknowledgementNs = nowNs;
        }
        if ((phase == ElectionPhase.LEADING || phase == ElectionPhase.REPLAYING)
                && rules.contains(REPLAY_IN_LOGGED_TERM)) {
            returnToAppliedTerm();
        }
        if (phase == ElectionPhase.LEADING && rules.contains(COMMIT_IN_OWN_TERM)) {
            for (ClusterMember member : aeron.members) {
                member.logPosition(AeronArchive.NULL_POSITION);
            }
        }
    }

    /** The module leaves a term that begins behind what it has applied. The term's first entry brings it back. */
    private void returnToAppliedTerm() {
        long applied = context.commitPositionCounter().getPlain();
        RecordingLog terms = context.recordingLog();
        RecordingLog.Entry term =
                terms.findTermEntry(context.leadershipTermIdCounter().getPlain());
        while (term != null && term.termBaseLogPosition > applied) {
            aeron.setModuleTerm(term.leadershipTermId - 1);
            term = terms.findTermEntry(term.leadershipTermId - 1);
        }
    }

    private void keepLastTermOpen() {
        RecordingLog.Entry last = context.recordingLog().findLastTerm();
        if (last != null && last.logPosition != AeronArchive.NULL_POSITION) {
            context.recordingLog().commitLogPosition(last.leadershipTermId, AeronArchive.NULL_POSITION);
        }
    }

    private void adopt(ElectionPhase phase) {
        boolean hasBase =
                phase == ElectionPhase.LEADING || phase == ElectionPhase.REPLAYING || phase == ElectionPhase.JOINING;
        if (hasBase && listedTerm() < leaderTerm && aeron.hasRecording()) {
            aeron.listTerm(leaderTerm);
        }
    }

    /** Sets the term that Aeron's own canvasses and acknowledgements name. The leader of that term counts them. */
    private void nameTerm(ElectionPhase phase) {
        aeron.term.set(
                switch (phase) {
                    case LEADING, JOINING -> leaderTerm;
                    case SEEKING -> listedTerm() == knownTerm() ? listedTerm() : NO_TERM;
                    default -> NO_TERM;
                });
        if (phase == ElectionPhase.SEEKING) {
            // Aeron takes the named term for that of the log when it decides whether to stand.
            aeron.self.leadershipTermId(aeron.logTerm.get());
        }
    }

    /** Aeron awaits the commit of what it has copied before it goes on. That commit needs the adoption, so the wait comes later. */
    private void awaitCommit(ElectionPhase phase, long nowNs) {
        if (phase == ElectionPhase.COPYING) {
            aeron.notifiedCommit.set(Long.MAX_VALUE);
        } else if (phase == ElectionPhase.SEEKING) {
            aeron.notifiedCommit.set(0);
        } else if (phase == ElectionPhase.REPLAYING && aeron.notifiedCommit.get() == 0 && aeron.logEnd.get() > 0) {
            if (nowNs - progressNs > context.leaderHeartbeatTimeoutNs()) {
                aeron.restartElection("no majority has adopted term " + leaderTerm);
            } else if (nowNs - nextAcknowledgementNs >= 0 && acknowledgeAdoption()) {
                nextAcknowledgementNs = nowNs + context.leaderHeartbeatIntervalNs();
            }
        }
    }

    /** Aeron gives up a copy that stands still. It waits for ever for one that has ended before its first byte. */
    private void watchCopy(long nowNs) {
        if (aeron.logEnd.get() != copiedPosition) {
            copiedPosition = aeron.logEnd.get();
            progressNs = nowNs;
        } else if (nowNs - progressNs > 2 * context.leaderHeartbeatTimeoutNs()) {
            aeron.restartElection("the copy of the leader's log has ended at " + copiedPosition);
        }
    }

    void onCopyExtended(long nowNs) {
        progressNs = nowNs;
    }

    private boolean acknowledgeAdoption() {
        acknowledgement
                .leadershipTermId(leaderTerm)
                .logPosition(aeron.logEnd.get())
                .followerMemberId(context.clusterMemberId())
                .flags(ADOPTED_FLAG);
        ExclusivePublication publication = aeron.leader().publication();
        return publication != null && publication.offer(message, 0, message.capacity()) > 0;
    }

    long listedTerm() {
        RecordingLog.Entry last = context.recordingLog().findLastTerm();
        return last == null ? NO_TERM : last.leadershipTermId;
    }
}
