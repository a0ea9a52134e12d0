package org.tallystick.node;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** How a node uses the cores it runs on. */
public enum Threading {
    /**
     * One thread for the whole node, which gives way when it has nothing to do, and sleeps only as a follower under
     * a great load where nodes outnumber the cores: lowest latency on few
     * cores. With durability {@code disk} the archive of a cluster's member has another, which waits for the disk.
     */
    LOCAL,

    /** One thread for the whole node, which sleeps until a datagram comes or a timer is due: little load when idle. */
    QUIET,

    /** A thread of its own for each part, pinned to a core of its own, which never gives way: for machines with cores to spare. */
    DEDICATED,

    /**
     * One thread for the node, which sleeps until it is woken, and spins only while orders arrive and it has a core to
     * itself. With durability {@code disk}, a second thread syncs under heavy load or on a slow disk, and runs the node
     * while a sync of the first stalls. Clients and gateways always sleep until they are woken.
     */
    AUTO;

    /** Whether a client with this threading sleeps until its media driver or socket wakes it. */
    public boolean sleepsUntilWoken() {
        return this == AUTO || this == QUIET;
    }

    boolean isOneThread() {
        return this != DEDICATED;
    }

    /** What a thread of the node does when it has nothing to do: a new strategy, for one thread. */
    public IdleStrategy newIdleStrategy() {
        return switch (this) {
            case LOCAL -> YieldingIdleStrategy.INSTANCE;
            case AUTO -> new BackoffIdleStrategy(100, 100, 1_000, 1_000_000);
            case QUIET -> new BackoffIdleStrategy(2, 2, 500_000, 4_000_000);
            case DEDICATED -> BusySpinIdleStrategy.INSTANCE;
        };
    }
}
