package org.tallystick.node.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.ElectionState;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each sequence is played to Aeron's consensus module twice: with the guard, and alone, where it goes wrong. Should an Aeron
 * release go right by itself, the guard is not needed any more.
 */
@Timeout(120)
@Tag("slow")
class TermGuardTest {
    private static final long WHILE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final String REPLAY_CHANNEL = "aeron:ipc?sparse=true";
    private static final int REPLAY_STREAM_ID = 7001;

    @TempDir
    Path folder;

    @Test
    void shouldFollowALeaderOfAnEarlierTermWithoutIt() {
        try (PlayedMembers members = new PlayedMembers(folder, false)) {
            voteAndCanvassAgain(members);
            members.await(() -> isFollowing(members), () -> members.newLeadershipTerm(0, 4));
        }
    }

    @Test
    void shouldAskALeaderOfAnEarlierTermToStepDown() {
        try (PlayedMembers members = new PlayedMembers(folder, true)) {
            voteAndCanvassAgain(members);
            members.await(() -> members.askedTerm[0] == 5, () -> members.newLeadershipTerm(0, 4));
            long endNs = System.nanoTime() + WHILE_NS;
            members.await(() -> System.nanoTime() - endNs > 0, () -> {
                members.newLeadershipTerm(0, 4);
                assertEquals(ElectionState.CANVASS, members.state());
            });
            members.await(() -> isFollowing(members), () -> members.newLeadershipTerm(1, 5));
        }
    }

    @Test
    void shouldStayLeaderInElectionInALaterTermWithoutIt() {
        try (PlayedMembers members = new PlayedMembers(folder, false)) {
            long term = electWithoutFollowers(members);
            members.await(() -> members.answeredTerm[1] == term + 1, () -> members.requestVote(1, term + 1));
            long endNs = System.nanoTime() + WHILE_NS;
            members.await(
                    () -> System.nanoTime() - endNs > 0,
                    () -> assertEquals(ElectionState.LEADER_READY, members.state()));
        }
    }

    @Test
    void shouldStepDownInElectionForALaterTerm() {
        try (PlayedMembers members = new PlayedMembers(folder, true)) {
            long term = electWithoutFollowers(members);
            members.requestVote(1, term + 1);
            members.await(() -> members.state() != ElectionState.LEADER_READY);
        }
    }

    @Test
    void shouldGoBackToALeaderThatCannotBeFollowedWithoutIt() {
        try (PlayedMembers members = new PlayedMembers(folder, false)) {
            failToFollow(members);
            members.await(() -> isFollowing(members), () -> members.newLeadershipTerm(0, 5));
        }
    }

    @Test
    void shouldLeaveTimeForAnotherCandidate() {
        try (PlayedMembers members = new PlayedMembers(folder, true)) {
            failToFollow(members);
            members.newLeadershipTerm(0, 5);
            members.requestVote(1, 6);
            members.await(() -> members.votedTerm[1] == 6);
        }
    }

    @Test
    void shouldCountAnotherLogAsACopyWithoutIt() {
        try (PlayedMembers members = new PlayedMembers(folder, false)) {
            long term = lead(members);
            members.await(() -> members.committed() > 0, () -> sayOtherLog(members, term));
        }
    }

    @Test
    void shouldNotCountAnotherLogAsACopy() {
        try (PlayedMembers members = new PlayedMembers(folder, true)) {
            long term = lead(members);
            long endNs = System.nanoTime() + WHILE_NS;
            members.await(() -> System.nanoTime() - endNs > 0, () -> sayOtherLog(members, term));
            assertEquals(0, members.committed());
            members.await(() -> members.committed() > 0, () -> members.appendPosition(0, term, 1 << 20));
        }
    }

    @Test
    void shouldDropAcknowledgedLogForALateAnnouncementWithoutIt() {
        try (PlayedMembers members = new PlayedMembers(folder, false)) {
            acknowledgeAndLoseTheLeader(members);
            members.newLeadershipTerm(0, 5, 5);
            members.await(() -> members.toldPosition == 0);
        }
    }

    @Test
    void shouldKeepAcknowledgedLogForALateAnnouncement() {
        try (PlayedMembers members = new PlayedMembers(folder, true)) {
            long acknowledged = acknowledgeAndLoseTheLeader(members);
            members.newLeadershipTerm(0, 5, 5);
            members.await(() -> isFollowing(members));
            members.toldPosition = -1;
            members.await(() -> members.toldPosition >= 0);
            assertEquals(acknowledged, members.toldPosition);
            assertEquals(0, members.lastTerm().termBase());
        }
    }

    @Test
    void shouldEndTheLastTermWhereItWasCutWithoutIt() {
        try (PlayedMembers members = new PlayedMembers(folder, false)) {
            assertEquals(0, endOfTermAfterCut(members));
        }
    }

    @Test
    void shouldLeaveTheLastTermOpenAfterACut() {
        try (PlayedMembers members = new PlayedMembers(folder, true)) {
            assertEquals(AeronArchive.NULL_POSITION, endOfTermAfterCut(members));
        }
    }

    @Test
    void shouldCutOffAnEarlierTermListedAsALaterOneWithoutIt() {
        try (PlayedMembers members = new PlayedMembers(folder, false)) {
            leadWithTerm4ListedAs5(members);
            assertEquals(0, members.toldEndOfTerm);
        }
    }

    @Test
    void shouldLetATermWithoutEntriesBeginWhereTheLogEnds() {
        try (PlayedMembers members = new PlayedMembers(folder, true)) {
            assertEquals(leadWithTerm4ListedAs5(members), members.toldEndOfTerm);
        }
    }

    @Test
    void shouldCutOffWhatItAcknowledgedInACatchUpWithoutIt() {
        try (PlayedMembers members = new PlayedMembers(folder, false)) {
            long base = acknowledgeAndLoseTheLeader(members);
            long end = breakOffCatchUp(members, base);
            members.newLeadershipTerm(0, 6, 5, base, end, end);
            members.await(() -> members.toldPosition == base && members.state() == ElectionState.CANVASS);
            members.requestVote(1, 7, 5, base);
            members.await(() -> members.votedTerm[1] == 7);
        }
    }

    @Test
    void shouldKeepWhatItAcknowledgedInACatchUp() {
        try (PlayedMembers members = new PlayedMembers(folder, true)) {
            long base = acknowledgeAndLoseTheLeader(members);
            long end = breakOffCatchUp(members, base);
            members.newLeadershipTerm(1, 7, 5, base, end, end);
            members.requestVote(1, 8, 6, base);
            members.await(() -> members.answeredTerm[1] == 8);

            assertEquals(Aeron.NULL_VALUE, members.votedTerm[1]);
            assertEquals(6, members.lastTerm().termId());
            members.toldPosition = -1;
            members.await(() -> members.toldPosition >= 0);
            assertEquals(end, members.toldPosition);
        }
    }

    @Test
    void shouldCommitAnEarlierTermByItsCopiesAloneWithoutIt() {
        try (PlayedMembers members = new PlayedMembers(folder, false)) {
            long end = acknowledgeAndLoseTheLeader(members);
            members.await(() -> members.committed() == end, () -> voteWithACopy(members, end));
        }
    }

    @Test
    void shouldCommitAnEarlierTermOnceAMajorityHasAdoptedItsOwn() {
        try (PlayedMembers members = new PlayedMembers(folder, true)) {
            long end = acknowledgeAndLoseTheLeader(members);
            members.await(
                    () -> members.state() == ElectionState.LEADER_LOG_REPLICATION, () -> voteWithACopy(members, end));
            long endNs = System.nanoTime() + WHILE_NS;
            members.await(() -> System.nanoTime() - endNs > 0, () -> voteWithACopy(members, end));
            assertEquals(0, members.committed());

            members.await(() -> members.committed() == end, () -> members.appendPosition(1, members.askedTerm[1], end));
        }
    }

    @Test
    void shouldCutItsLogWhileAReaderReplaysIt() {
        try (PlayedMembers members = new PlayedMembers(folder, true);
                AeronArchive reader = members.connectToArchive()) {
            acknowledgeAndLoseTheLeader(members);
            long recordingId = members.lastTerm().recordingId();
            reader.startReplay(recordingId, 0, Long.MAX_VALUE, REPLAY_CHANNEL, REPLAY_STREAM_ID);
            members.newLeadershipTerm(1, 6, 5);
            members.await(() -> members.toldPosition == 0, () -> replayWithoutPause(reader, recordingId));

            assertEquals(
                    List.of(),
                    members.errors.stream()
                            .filter(error -> error.contains("replay"))
                            .toList());
        }
    }

    /** Nobody subscribes, so each replay lasts until it is stopped. */
    private static void replayWithoutPause(AeronArchive reader, long recordingId) {
        for (int i = 0; i < 100; i++) {
            try {
                reader.startReplay(recordingId, 0, Long.MAX_VALUE, REPLAY_CHANNEL, REPLAY_STREAM_ID);
            } catch (ArchiveException refused) {
                assertTrue(refused.getMessage().contains("replay"), refused.getMessage());
            }
        }
    }

    /** The real member acknowledges the first entry of term 6 in a catch-up, and canvasses; answers how far it got. */
    private static long breakOffCatchUp(PlayedMembers members, long base) {
        long end = members.catchUp(5, base);
        assertTrue(end > base);
        members.await(() -> members.state() == ElectionState.CANVASS);
        return end;
    }

    /** Member 1 has the same log of term 5 as the real member, and elects it. It adopts no later term. */
    private static void voteWithACopy(PlayedMembers members, long end) {
        members.canvassPosition(1, 5, end);
        if (members.askedTerm[1] >= 0) {
            members.vote(1, members.askedTerm[1]);
        }
    }

    /** The real member gets log of term 4 after it has listed term 5, is elected, and tells member 1 where term 4 ends. */
    private static long leadWithTerm4ListedAs5(PlayedMembers members) {
        long end = members.replicate(5, 4);
        members.await(() -> members.toldEndOfTerm >= 0, () -> {
            members.canvassPosition(1, 4, end);
            if (members.askedTerm[1] >= 0) {
                members.vote(1, members.askedTerm[1]);
            }
        });
        return end;
    }

    /** The real member records log of term 5, hears no more of its leader, and canvasses; answers how far it got. */
    private static long acknowledgeAndLoseTheLeader(PlayedMembers members) {
        long acknowledged = members.replicate(5, 5);
        assertTrue(acknowledged > 0);
        members.await(() -> members.state() == ElectionState.CANVASS);
        return acknowledged;
    }

    /** A leader of term 6 lacks what the real member has of term 5; answers where that term ends for the member then. */
    private static long endOfTermAfterCut(PlayedMembers members) {
        acknowledgeAndLoseTheLeader(members);
        members.newLeadershipTerm(1, 6, 5);
        members.await(() -> members.toldPosition == 0);
        assertEquals(5, members.lastTerm().termId());
        return members.lastTerm().logPosition();
    }

    /** The real member votes for member 1 in term 5, hears no more of it, and canvasses again. */
    private static void voteAndCanvassAgain(PlayedMembers members) {
        members.requestVote(1, 5);
        members.await(() -> members.votedTerm[1] == 5);
        members.await(() -> members.state() == ElectionState.CANVASS);
    }

    /** The real member is elected by member 0, which then does not follow; answers in which term. */
    private static long electWithoutFollowers(PlayedMembers members) {
        members.await(() -> members.state() == ElectionState.LEADER_READY, () -> {
            members.canvassPosition(0, -1, 0);
            if (members.askedTerm[0] >= 0) {
                members.vote(0, members.askedTerm[0]);
            }
        });
        return members.askedTerm[0];
    }

    /** The real member leads, and member 0 follows without recording anything. */
    private static long lead(PlayedMembers members) {
        // So that there was an earlier term.
        members.requestVote(1, 5);
        members.await(() -> members.votedTerm[1] == 5);
        long term = electWithoutFollowers(members);
        assertTrue(term > 5);
        members.await(() -> members.state() == ElectionState.CLOSED, () -> members.appendPosition(0, term, 0));
        assertEquals(0, members.committed());
        return term;
    }

    /** Member 0 follows and has nothing yet; member 1 has a long log of the term before, of which nothing was committed. */
    private static void sayOtherLog(PlayedMembers members, long term) {
        members.appendPosition(0, term, 0);
        members.canvassPosition(1, term - 1, 1 << 20);
        assertNotEquals(ElectionState.CANVASS, members.state());
    }

    /** The real member finds a leader whose log it cannot get, and gives up. */
    private static void failToFollow(PlayedMembers members) {
        members.await(() -> isFollowing(members), () -> members.newLeadershipTerm(0, 5));
        members.await(() -> members.state() == ElectionState.CANVASS);
    }

    private static boolean isFollowing(PlayedMembers members) {
        return members.state().name().startsWith("FOLLOWER_") && members.state() != ElectionState.FOLLOWER_BALLOT;
    }
}
