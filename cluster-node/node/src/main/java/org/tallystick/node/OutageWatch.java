package org.tallystick.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.tallystick.base.Daemons;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.status.RemoteCluster;

/**
 * Detects that the other members cannot elect a leader without this node. The warm-up then ends early, because a slow
 * market is better than a closed one.
 */
final class OutageWatch implements AutoCloseable {
    /** An election that needs no further member is usually over by the next poll. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final ScheduledExecutorService looks =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("outage-watch"));

    private boolean wasLeaderless;
    private volatile boolean isOutage;

    /** Polls the members on a background thread, until the watch is closed or the replies contradict each other. */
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
