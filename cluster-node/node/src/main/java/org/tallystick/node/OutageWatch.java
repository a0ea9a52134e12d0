package org.tallystick.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.internal.Daemons;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.status.RemoteCluster;

/** Notices that the other members wait for this node to elect a leader. A slow market is then better than a closed one. */
final class OutageWatch implements AutoCloseable {
    /** An election that needs no further member is usually over by the next poll. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final ScheduledExecutorService looks =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("outage-watch"));

    private boolean wasLeaderless;
    private volatile boolean isOutage;

    /** Polls the members from another thread, until it is closed or their replies contradict each other. */
    void start(NodeConfig config) {
        RemoteCluster cluster =
                new RemoteCluster(config.members(), config.access().nodeKey());
        looks.scheduleWithFixedDelay(
                () -> onStates(
                        cluster.look().nodes().stream().map(NodeStatus::state).toList()),
                0,
                INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    void onStates(List<NodeStatus.State> states) {
        boolean isLeaderless = states.contains(NodeStatus.State.ELECTION) && !states.contains(NodeStatus.State.UP);
        if (isLeaderless && wasLeaderless) {
            isOutage = true;
        }
        wasLeaderless = isLeaderless;
    }

    boolean isOutage() {
        return isOutage;
    }

    @Override
    public void close() {
        looks.shutdownNow();
    }
}
