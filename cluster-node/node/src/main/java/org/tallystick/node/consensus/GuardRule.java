package org.tallystick.node.consensus;

/**
 * The rules that {@link TermGuard} adds to Aeron Cluster 1.51.0. A node has all of them. The simulator of elections switches
 * off one at a time, and shows what goes wrong without it.
 *
 * <p>A member <em>adopts</em> a term when its log equals the leader's up to the term's base: it lists the term on its disk. Votes
 * compare the last listed term, so adoption does for Aeron what the leader's first entry does for Raft.
 */
public enum GuardRule {
    /**
     * A member never follows a leader of a term below the greatest that it knows. It tells that leader of the later term, and the
     * leader steps down. Aeron forgets its vote when it canvasses again, so two leaders can each have a majority.
     */
    NO_EARLIER_LEADER,

    /** An election that has found a leader ends when a later term begins. Aeron lets it wait for ever. */
    LATER_TERM_ENDS_ELECTION,

    /**
     * A member adopts its leader's term before it acknowledges log in that term. In a catch-up, Aeron adopts the term only once
     * its first entry is committed. A member that breaks off before then is cut back, and votes for a candidate that lacks what it
     * has acknowledged.
     */
    ADOPT_BEFORE_ACKNOWLEDGING,

    /**
     * A member states the last listed term as that of its log. While it replays after a start, Aeron states the term that the
     * replay has reached. If the replay ends early, the next announcement cuts off all later terms.
     */
    LOG_TERM_NEVER_FALLS,

    /**
     * A leader counts only members that have adopted its term and know no later one. Aeron counts every position that it hears
     * of. It thus commits the tail of an earlier term, which the next leader may cut off (figure 8 of the Raft paper).
     */
    COMMIT_IN_OWN_TERM,

    /**
     * A member that could not join its leader leaves time for another candidate, and gives no vote while it tries. Otherwise a
     * leader that cannot be followed would keep every other from being elected.
     */
    TIME_FOR_ANOTHER_CANDIDATE,

    /**
     * A leader never cuts off log of its own term. Aeron's leader announces that the term ends where it begins. A member that
     * reads this late drops what it has acknowledged since.
     */
    NO_CUT_IN_OWN_TERM,

    /**
     * A member's last term has no end until the next begins. Aeron notes one when it cuts or copies log, and lets the next term
     * begin there although the log has grown. As leader, that member would cut committed log off the others.
     */
    LAST_TERM_OPEN,

    /** A term without entries begins where the log ends; see {@link org.tallystick.node.storage.TermBases}. */
    EMPTY_TERM_AT_END,

    /**
     * A leader continues the log that it has copied. Aeron remembers that a member started without a log. Elected right after the
     * copy, that member would begin its live log at 0, and hang.
     */
    COPIED_LOG_CONTINUES,

    /**
     * A member replays an entry in the term in which it was appended. Aeron stays in a term that it has joined, even if that gets
     * no entry and the term before it grows. The consensus module then skips a snapshot that its service takes.
     */
    REPLAY_IN_LOGGED_TERM,

    /**
     * The archive starts no replay while a member cuts its log. It refuses to cut a recording that is replayed, so a busy reader
     * could keep the member out of the cluster.
     */
    NO_REPLAY_DURING_CUT
}
