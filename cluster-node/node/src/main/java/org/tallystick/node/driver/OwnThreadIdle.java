package org.tallystick.node.driver;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.Doorbell;
import org.tallystick.base.Sleeper;

/**
 * Waiting of a part that is launched on the node's thread, where it drives the others, and then runs on its own. There it
 * sleeps until the node's thread has worked, and it wakes that thread after its own work.
 */
public final class OwnThreadIdle implements IdleStrategy {
    /** For its timers, and for other processes that use the node's shared memory. */
    private static final long LONGEST_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(32);

    private static final long SHORTEST_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Thread launcher = Thread.currentThread();
    private final Sleeper node = Sleeper.current();
    private final IdleStrategy launching;
    private final Doorbell nodeWork;
    private long sleepNs = SHORTEST_SLEEP_NS;

    public OwnThreadIdle(IdleStrategy launching, Doorbell nodeWork) {
        this.launching = launching;
        this.nodeWork = nodeWork;
    }

    @Override
    public void idle(int workCount) {
        if (launcher.equals(Thread.currentThread())) {
            launching.idle(workCount);
        } else if (workCount > 0) {
            node.wake();
            sleepNs = SHORTEST_SLEEP_NS;
        } else if (!nodeWork.listen().sleep(sleepNs)) {
            sleepNs = Math.min(LONGEST_SLEEP_NS, 2 * sleepNs);
        }
    }

    /** Aeron waits so for the media driver, which the node's thread runs. */
    @Override
    public void idle() {
        node.wake();
        sleepNs = SHORTEST_SLEEP_NS;
        idle(0);
    }

    @Override
    public void reset() {}
}
