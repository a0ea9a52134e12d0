package org.tallystick.simulator;

import org.agrona.LangUtil;

/** A property that a run has broken. It is an error, so that Aeron does not catch it and go on. */
final class Violation extends Error {
    private static final long serialVersionUID = 1;

    enum Kind {
        TWO_LEADERS_IN_A_TERM,
        /** Two members have committed different entries at one position. */
        COMMITTED_LOGS_DIFFER,
        /** A later leader lacks an entry that was committed in the term in which it was appended. */
        LEADER_LACKS_COMMITTED,
        /** A later leader lacks an entry that was committed only in a term after its own: figure 8 of the Raft paper. */
        LEADER_LACKS_COMMITTED_TAIL,
        /** A member that lacks a committed entry has a log for which a majority would vote. */
        LACKING_MEMBER_COULD_WIN,
        APPLIED_IS_CUT,
        /** A member cuts off a committed entry, which is then left on a minority. */
        ACKNOWLEDGED_IS_CUT,
        /** A member's list of terms says that a term begins elsewhere than its log does. */
        TERMS_DIFFER_FROM_LOG,
        WOULD_SKIP_A_SNAPSHOT,
        /** A real node would end, or hang. */
        MEMBER_STOPS,
        INTAKE_STAYS_HELD,
        LEADER_FLAPS,
        /** Leadership does not return to the preferred site. */
        LEADER_STAYS_ELSEWHERE,
        /** After the faults, the members do not all follow one leader and commit. */
        WRONG_CLOCK_LEADS,
        NO_RECOVERY
    }

    final Kind kind;

    Violation(Kind kind, String message) {
        this(kind, message, null);
    }

    Violation(Kind kind, String message, Throwable cause) {
        super(kind + ": " + message, cause);
        this.kind = kind;
    }

    static void rethrow(Throwable error) {
        LangUtil.rethrowUnchecked(error);
    }
}
