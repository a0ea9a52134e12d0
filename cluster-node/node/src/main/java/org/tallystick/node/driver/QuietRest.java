package org.tallystick.node.driver;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;

/**
 * How the one thread of a sleeping node idles between its rounds. Each wake-up costs CPU time, so a nearly idle node
 * sleeps until a datagram arrives, or until its own heartbeats and timers need a round. A node in use has short
 * timeouts instead, because some things that it then waits for cause no wake-up, such as the end of a rate limit's pause.
 */
public final class QuietRest {
    private static final long LONGEST_REST_MS = 30;

    /** As many as there are heartbeats. */
    private static final int RESTS_IN_HEARTBEAT_TIMEOUT = 10;

    private static final long SPAN_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** In one span. Nodes and idle sessions send a few by themselves. */
    private static final int COMMANDS_IN_USE = 8;

    /** The media driver and the archive count bytes as work. A replay or a snapshot has more, and heartbeats have less. */
    private static final int WORK_IN_USE = 2048;

    /** Java optimizes a method after 5,000 calls. A node that rested earlier would run slow rounds for a long time. */
    static final int ROUNDS_BEFORE_REST = 8000;

    private final IntConsumer inUse;
    private final LongConsumer awaitDatagram;
    private final long restMs;

    private long spanBeganNs;
    private long commandsBeforeSpan;
    private long usedNs;
    private int rounds;
    private boolean isTrading;

    /** {@code awaitDatagram} gets the milliseconds that it may wait. */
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

    /** After each round. {@code commands} counts from the node's start; {@code mayRest} is false in an election, say. */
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
