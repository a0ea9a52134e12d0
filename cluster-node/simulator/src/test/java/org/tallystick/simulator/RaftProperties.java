package org.tallystick.simulator;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.simulator.Violation.Kind;

/** Raft's safety properties, checked after every round of a member. Positions in its texts count entries from 0. */
final class RaftProperties {
    private static final long NOBODY = -1;
    private static final Comparator<Member> LOG_ORDER = Comparator.<Member>comparingLong(
                    member -> member.files.listedTerm())
            .thenComparingLong(member -> member.log.end());

    private final List<Member> members;
    private final Long2LongHashMap leaderOfTerm = new Long2LongHashMap(NOBODY);

    /** All that any member has applied. */
    final Log committed = new Log(0);

    /** For each committed entry, the greatest term that the member knew which applied it first. */
    private final LongArrayList committedIn = new LongArrayList();

    RaftProperties(List<Member> members) {
        this.members = members;
    }

    void afterRound(Member member) {
        long known = committed.end();
        apply(member);
        if (member.isLeader()) {
            long term = member.leaderTerm();
            long first = leaderOfTerm.put(term, member.id);
            if (first == NOBODY) {
                checkLeader(member, 0);
            } else if (first != member.id) {
                throw new Violation(
                        Kind.TWO_LEADERS_IN_A_TERM, "members " + first + " and " + member.id + " lead in term " + term);
            }
        }
        if (committed.end() > known) {
            members.stream().filter(Member::isLeader).forEach(leader -> checkLeader(leader, known));
        }
    }

    /** A term that no other member has listed leaves no trace when its leader loses its disk. Its number may be used again. */
    void onDiskLost(Member member) {
        long listed = members.stream()
                .mapToLong(other -> other.files.listedTerm())
                .max()
                .orElseThrow();
        for (long term : List.copyOf(leaderOfTerm.keySet())) {
            if (term > listed && leaderOfTerm.get(term) == member.id) {
                leaderOfTerm.remove(term);
            }
        }
    }

    /** The service follows the commit position of its consensus module. */
    private void apply(Member member) {
        for (; member.applied < member.commitPosition(); member.applied += Log.ENTRY_LENGTH) {
            long position = member.applied;
            if (position >= member.log.end()) {
                throw new Violation(
                        Kind.COMMITTED_LOGS_DIFFER, "member " + member.id + " commits log that it does not have");
            }
            UnsafeBuffer entry = member.log.at(position);
            if (position == committed.end()) {
                committed.append(entry);
                committedIn.addLong(member.isLeader() ? member.leaderTerm() : member.knownTerm());
            } else if (committed.at(position) != entry) {
                throw new Violation(
                        Kind.COMMITTED_LOGS_DIFFER,
                        "member " + member.id + " applies an entry of term " + Log.termOf(entry) + " in place of "
                                + describe(position));
            }
        }
        member.everApplied = Math.max(member.everApplied, member.applied);
    }

    private void checkLeader(Member leader, long from) {
        long term = leader.leaderTerm();
        for (long position = from; position < committed.end(); position += Log.ENTRY_LENGTH) {
            UnsafeBuffer entry = committed.at(position);
            if (committedIn(position) < term && !has(leader, position)) {
                throw new Violation(
                        Log.termOf(entry) < committedIn(position)
                                ? Kind.LEADER_LACKS_COMMITTED_TAIL
                                : Kind.LEADER_LACKS_COMMITTED,
                        "member " + leader.id + " leads in term " + term + " without " + describe(position));
            }
        }
    }

    void onCut(Member member, long position) {
        if (position < member.everApplied) {
            throw new Violation(
                    Kind.APPLIED_IS_CUT, "member " + member.id + " has applied, and cuts off, " + describe(position));
        }
        // A member that refills its disk may begin its copy again. It has acknowledged none of it.
        for (long cut = position; !member.hasLostDisk && cut < committed.end(); cut += Log.ENTRY_LENGTH) {
            long at = cut;
            if (has(member, at) && !isMajority(other -> other != member && (other.hasEverLostDisk || has(other, at)))) {
                throw new Violation(
                        Kind.ACKNOWLEDGED_IS_CUT,
                        "member " + member.id + " cuts off, and leaves on a minority, " + describe(at));
            }
        }
    }

    /** Finds a lost entry before the election that would lose it, and so with far fewer faults. Votes compare term and length. */
    void checkPossibleWinners() {
        long last = committed.end() - Log.ENTRY_LENGTH;
        for (Member member : members) {
            if (last >= 0 && !has(member, last) && isMajority(voter -> LOG_ORDER.compare(voter, member) <= 0)) {
                throw new Violation(Kind.LACKING_MEMBER_COULD_WIN, "member " + member.id + " lacks " + describe(last));
            }
        }
    }

    private boolean has(Member member, long position) {
        return position < member.log.end() && member.log.at(position) == committed.at(position);
    }

    private boolean isMajority(Predicate<Member> condition) {
        int count = 0;
        for (Member member : members) {
            count += condition.test(member) ? 1 : 0;
        }
        return count > members.size() / 2;
    }

    /** Aeron's service stops if a log does not begin where the last one ended. */
    void onServiceJoins(Member member, long position) {
        apply(member);
        if (position != member.applied) {
            throw new Violation(
                    Kind.MEMBER_STOPS,
                    "the service of member " + member.id + " is at " + member.applied + ", but is to go on at "
                            + position);
        }
    }

    /** The module skips a request for a snapshot of another term than its own. Its service does not, and they part. */
    void onModuleReads(Member member, long entryTerm, long moduleTerm) {
        if (entryTerm != moduleTerm) {
            throw new Violation(
                    Kind.WOULD_SKIP_A_SNAPSHOT,
                    "member " + member.id + " reads an entry of term " + entryTerm + " in term " + moduleTerm);
        }
    }

    /** What {@code tally log verify} asks of a folder: every term in the log is listed where it begins. */
    void checkTerms(Member member) {
        Long2LongHashMap bases = new Long2LongHashMap(NOBODY);
        for (LogEntries.Entry term : member.files.terms.terms()) {
            bases.put(term.termId(), term.termBase());
        }
        long last = NOBODY;
        for (long position = 0; position < member.log.end(); position += Log.ENTRY_LENGTH) {
            long term = Log.termOf(member.log.at(position));
            if (term != last && bases.get(term) != position) {
                throw new Violation(
                        Kind.TERMS_DIFFER_FROM_LOG,
                        "member " + member.id + " lists term " + term + " at " + bases.get(term) + ", not " + position);
            }
            last = term;
        }
    }

    private long committedIn(long position) {
        return committedIn.getLong((int) (position / Log.ENTRY_LENGTH));
    }

    private String describe(long position) {
        return "entry " + position / Log.ENTRY_LENGTH + " of term " + Log.termOf(committed.at(position))
                + ", which was committed in term " + committedIn(position);
    }
}
