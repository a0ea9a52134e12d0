package org.tallystick.node.consensus;

/** What a member last stated about itself in {@link SiteMessages}. */
final class SiteMember {
    static final int NOBODY = -1;

    /** Before all times, and far enough from the end of the range to subtract. */
    static final long NEVER = Long.MIN_VALUE / 2;

    static final int AT_PREFERRED_SITE = 1;
    static final int MAY_LEAD = 2;

    /** It leads or follows in its term, and has the cluster's log. */
    static final int JOINED = 4;

    /** It has not joined since its start. As leader, it would close all client connections. */
    static final int STARTING = 8;

    /** The member was told to stop. */
    static final int STOPPING = 16;

    final int id;

    long statedNs = NEVER;

    /** When it last acknowledged log to this member. Members that state nothing do that too. */
    long acknowledgedNs = NEVER;

    /** Whether it prefers the same site as this member. */
    boolean agrees;

    long flags;
    long term;
    long appliedPosition;

    /** One bit for each member whose statements reach it. */
    long heard;

    SiteMember(int id) {
        this.id = id;
    }

    boolean is(int allFlags) {
        return (flags & allFlags) == allFlags;
    }

    boolean isLinkedWith(SiteMember other) {
        return (heard & 1L << other.id) != 0 && (other.heard & 1L << id) != 0;
    }
}
