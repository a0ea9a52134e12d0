package org.tallystick.node.consensus;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.counters.NodeCounters;

/** Connects the {@link Handover}, which runs on the consensus module's thread, with the rest of a node. */
public final class SitePreference {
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

    /** {@code appliedPosition} is how far the member's service has applied the log. */
    public SitePreference(Placement placement, LongSupplier appliedPosition, Consumer<String> log) {
        this.placement = placement;
        this.appliedPosition = appliedPosition;
        this.log = log;
        // A node that is alone has no guard, and is its own leader.
        this.leaderAtSite = placement.isAtPreferredSite() ? 1 : 0;
    }

    /** Before the guard is installed. Without a preferred site, the guard stays as it is. */
    public void attachTo(TermGuard guard) {
        if (placement.hasPreference()) {
            leaderAtSite = NodeCounter.UNKNOWN;
            guard.prefer(this);
        }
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
