package org.tallystick.node.driver;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;

/**
 * Chooses how the thread of a sleeping node idles between duty cycles. Each wake-up costs CPU time, so a nearly idle
 * node <em>rests</em>: it sleeps until a datagram arrives, or until heartbeats and timers need a duty cycle. A node in
 * use has short timeouts instead, because some events wake nobody, such as the end of a rate limit's pause.
 */
public final class QuietRest {
    private static final long LONGEST_REST_MS = 30;

    /** Equals the number of heartbeats in a heartbeat timeout, so that no rest outlasts a heartbeat interval. */
    private static final int RESTS_IN_HEARTBEAT_TIMEOUT = 10;

    private static final long SPAN_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** This many commands in one span mean that the node is in use. Nodes and idle sessions alone send fewer. */
    private static final int COMMANDS_IN_USE = 8;

    /** A work count, mostly bytes, that a replay or a snapshot exceeds and heartbeats do not. */
    private static final int WORK_IN_USE = 2048;

    /** The JVM optimizes a method after 5,000 calls. Resting earlier would keep the duty cycle slow for long. */
    static final int ROUNDS_BEFORE_REST = 8000;

    private final IntConsumer inUse;
    private final LongConsumer awaitDatagram;
    private final long restMs;

    private long spanBeganNs;
    private long commandsBeforeSpan;
    private long usedNs;
    private int rounds;
    private boolean isTrading;

    /** {@code inUse} idles a node in use, given the work count. {@code awaitDatagram} rests, given milliseconds. */
    public QuietRest(IntConsumer inUse, LongConsumer awaitDatagram, Duration heartbeatTimeout, long nowNs) {
        this.inUse = inUse;
        this.awaitDatagram = awaitDatagram;
        restMs = Math.max(1, Math.min(LONGEST_REST_MS, heartbeatTimeout.toMillis() / RESTS_IN_HEARTBEAT_TIMEOUT));
        spanBeganNs = nowNs;
        usedNs = nowNs;
    }

    /** Whether orders have arrived in the last span. */
    public boolean isTrading() {
        return isTrading;
    }

    /** Call after each duty cycle. {@code commands} is a running total; {@code mayRest} is false in an election. */
    public void idle(int work, long commands, boolean mayRest, long nowNs) {
        rounds = Math.min(rounds + 1, ROUNDS_BEFORE_REST);
        if (!mayRest
                || rounds < ROUNDS_BEFORE_REST
                || work >= WORK_IN_USE
                || commands - commandsBeforeSpan >= COMMANDS_IN_USE) {
            usedNs = nowNs;
        }
        if (nowNs - spanBeganNs >= SPAN_NS) {
            isTrading = commands - commandsBeforeSpan >= COMMANDS_IN_USE;
            spanBeganNs = nowNs;
            commandsBeforeSpan = commands;
        }
        if (nowNs - usedNs < SPAN_NS) {
            inUse.accept(work);
        } else if (work == 0) {
            awaitDatagram.accept(restMs);
        }
    }
}
