package org.tallystick.node.driver;

/**
 * Tells when a follower without work should sleep rather than yield, where it shares cores with its leader. Under a great load
 * the leader has most to do, and a thread that only yields still takes its share of a core.
 */
public final class FollowerNaps {
    public static final long NAP_NS = 100_000;

    private static final long SPAN_NS = 20_000_000;

    /** That is 50,000 orders a second. Below that, a nap would show in round trips. */
    private static final long GREAT_LOAD_NS_A_COMMAND = 20_000;

    private long lookedNs;
    private long lookedCommands;
    private boolean isLoadGreat;

    public FollowerNaps(long nowNs, long commands) {
        lookedNs = nowNs;
        lookedCommands = commands;
    }

    public boolean isDue(long nowNs, long commands) {
        if (nowNs - lookedNs >= SPAN_NS) {
            isLoadGreat = commands - lookedCommands >= (nowNs - lookedNs) / GREAT_LOAD_NS_A_COMMAND;
            lookedNs = nowNs;
            lookedCommands = commands;
        }
        return isLoadGreat;
    }
}
