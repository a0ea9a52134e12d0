package org.tallystick.node.storage;

import java.time.Duration;
import java.util.List;

/**
 * What a node does about its data. Nothing here changes a result. Events that this node has lost are asked for at the
 * control channels of the other members' archives, in that order, which reach this node at {@code host:port}; a peer that
 * does nothing is given up after a time. Of the snapshots the newest are kept, 2 or more; 0 keeps all.
 */
public record StorageConfig(
        List<String> eventPeers, String replyEndpoint, Duration peerTimeout, long acceptLoss, int snapshotsToKeep) {
    public static final long NO_LOSS = -1;

    public static final Duration PEER_TIMEOUT = Duration.ofSeconds(10);

    public StorageConfig {
        if (acceptLoss < NO_LOSS) {
            throw new IllegalArgumentException("acceptLoss " + acceptLoss + ", expected a log position");
        }
    }

    /** For a node that has no peers. */
    public static StorageConfig alone(long acceptLoss, int snapshotsToKeep) {
        return new StorageConfig(List.of(), null, PEER_TIMEOUT, acceptLoss, snapshotsToKeep);
    }
}
