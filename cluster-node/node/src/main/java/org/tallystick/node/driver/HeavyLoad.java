package org.tallystick.node.driver;

/** Detects a command rate at which throughput matters more than the latency of one command. Not thread-safe. */
public final class HeavyLoad {

    private static final long SPAN_NS = 20_000_000;

    /** The mean gap between commands at 50,000 a second. */
    private static final long GREAT_LOAD_NS_A_COMMAND = 20_000;

    /** The mean gap between commands at 250,000 a second. */
    private static final long SATURATING_NS_A_COMMAND = 4_000;

    private long lookedNs;
    private long lookedCommands;
    private boolean isLoadGreat;
    private boolean isSaturating;

    public HeavyLoad(long nowNs, long commands) {
        lookedNs = nowNs;
        lookedCommands = commands;
    }

    /** Whether the load was heavy in the last complete span. {@code commands} is a running total. */
    public boolean isPresent(long nowNs, long commands) {
        if (nowNs - lookedNs >= SPAN_NS) {
            isLoadGreat = commands - lookedCommands >= (nowNs - lookedNs) / GREAT_LOAD_NS_A_COMMAND;
            isSaturating = commands - lookedCommands >= (nowNs - lookedNs) / SATURATING_NS_A_COMMAND;
            lookedNs = nowNs;
            lookedCommands = commands;
        }
        return isLoadGreat;
    }

    /** Whether the load that {@link #isPresent} last measured makes orders queue on shared cores. */
    public boolean isSaturating() {
        return isSaturating;
    }
}
