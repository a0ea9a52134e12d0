package org.tallystick.node.consensus;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.counters.NodeCounters;

/** Connects the {@link Handover}, which runs on the consensus module's thread, with the rest of a node. */
public final class SitePreference {
    /** The most heartbeat timeouts for which a handover delays a stop. */
    public static final int STOP_TIMEOUTS = 3;

    final Placement placement;
    final LongSupplier appliedPosition;
    final Consumer<String> log;

    final AtomicLong completed = new AtomicLong();
    final AtomicLong failed = new AtomicLong();

    /** 1, 0 or unknown. */
    volatile long leaderAtSite;

    /** Null unless this member leads outside the preferred site. */
    volatile HandoverObstacle obstacle;

    volatile long waitNs = NodeCounter.UNKNOWN;

    volatile boolean isStopRequested;

    /** A node without a guard has nothing to hand over. */
    volatile boolean mayStop = true;

    /** {@code appliedPosition} is how far the member's service has applied the log. */
    public SitePreference(Placement placement, LongSupplier appliedPosition, Consumer<String> log) {
        this.placement = placement;
        this.appliedPosition = appliedPosition;
        this.log = log;
        // A node that is alone has no guard, and is its own leader.
        this.leaderAtSite = placement.isAtPreferredSite() ? 1 : 0;
    }

    /** Before the guard is installed. */
    public void attachTo(TermGuard guard) {
        leaderAtSite = NodeCounter.UNKNOWN;
        mayStop = false;
        guard.prefer(this);
    }

    /** Announces the member's stop, before which a leader hands over. Returns whether the member may stop now. For any thread. */
    public boolean requestStop() {
        isStopRequested = true;
        return mayStop;
    }

    /** On the service's thread. */
    public void publish(NodeCounters counters) {
        if (placement.hasPreference()) {
            HandoverObstacle current = obstacle;
            counters.set(NodeCounter.HANDOVERS, completed.get());
            counters.set(NodeCounter.HANDOVERS_FAILED, failed.get());
            counters.set(NodeCounter.LEADER_AT_PREFERRED_SITE, leaderAtSite);
            counters.set(NodeCounter.HANDOVER_WAIT, waitNs);
            counters.set(NodeCounter.HANDOVER_OBSTACLE, current == null ? NodeCounter.UNKNOWN : current.ordinal());
        }
    }
}
