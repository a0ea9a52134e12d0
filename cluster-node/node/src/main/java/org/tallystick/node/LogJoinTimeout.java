package org.tallystick.node;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

/**
 * Limits how long a service with its own thread waits while its follower joins the leader's log. If the leader steps
 * down at that moment, Aeron's service waits forever for the closed log, and the consensus module waits for the service.
 * {@link DutyCycle} detects the same deadlock when both share a thread. Only the service's thread uses this class.
 */
final class LogJoinTimeout {
    private final BooleanSupplier isJoining;
    private final long timeoutNs;
    private final NanoClock clock;
    private final Runnable onTimeout;
    private boolean isWaiting;
    private long deadlineNs;

    /** {@code onTimeout} must throw, to end the wait. */
    LogJoinTimeout(BooleanSupplier isJoining, Duration timeout, NanoClock clock, Runnable onTimeout) {
        this.isJoining = isJoining;
        this.timeoutNs = timeout.toNanos();
        this.clock = clock;
        this.onTimeout = onTimeout;
    }

    /**
     * Wraps one of the service container's idle strategies. A wait is a run of calls without a work count. Each duty
     * cycle passes a work count, so separate waits do not add up.
     */
    IdleStrategy watching(IdleStrategy strategy) {
        return new IdleStrategy() {
            @Override
            public void idle(int workCount) {
                isWaiting = false;
                strategy.idle(workCount);
            }

            @Override
            public void idle() {
                checkWait();
                strategy.idle();
            }

            @Override
            public void reset() {
                isWaiting = false;
                strategy.reset();
            }
        };
    }

    private void checkWait() {
        if (!isJoining.getAsBoolean()) {
            isWaiting = false;
        } else if (!isWaiting) {
            isWaiting = true;
            deadlineNs = clock.nanoTime() + timeoutNs;
        } else if (clock.nanoTime() - deadlineNs > 0) {
            onTimeout.run();
        }
    }
}
