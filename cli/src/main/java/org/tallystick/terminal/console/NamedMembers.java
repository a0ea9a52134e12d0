package org.tallystick.terminal.console;

import java.util.List;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.node.Member;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.status.RemoteCluster;

/** A cluster that a user has named by its members. It is rejected if its genesis has another shard number. */
public final class NamedMembers {
    private final RemoteCluster cluster;
    private final int shard;

    /** The shard may be {@link ExchangeEndpoint#ANY_SHARD}, and the key null. */
    public NamedMembers(List<Member> members, int shard, ClientKey key) {
        this.cluster = new RemoteCluster(members, key);
        this.shard = shard;
    }

    /** As {@link RemoteCluster#status}. */
    public ClusterStatus status() {
        return checked(cluster.status());
    }

    /** As {@link RemoteCluster#look}. */
    public ClusterStatus look() {
        return checked(cluster.look());
    }

    /** Checks the shard number, if one is expected and the members report theirs. */
    public NamedMembers check() {
        if (shard != ExchangeEndpoint.ANY_SHARD) {
            look();
        }
        return this;
    }

    public RemoteCluster cluster() {
        return cluster;
    }

    private ClusterStatus checked(ClusterStatus status) {
        int found = cluster.identity().map(RemoteCluster.Identity::shard).orElse(shard);
        if (shard != ExchangeEndpoint.ANY_SHARD && found != shard) {
            throw AccessRefusedException.ofWrongShard(shard, Integer.toString(found));
        }
        return status;
    }
}
