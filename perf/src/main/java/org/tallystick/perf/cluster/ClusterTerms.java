package org.tallystick.perf.cluster;

import java.nio.file.Path;
import java.util.Locale;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.ThisMachine;

/** Terms of a benchmark with a single cluster; an empty heartbeat timeout stands for the default of the nodes. */
public record ClusterTerms(
        Topology topology, Durability durability, long ratePerSecond, int rounds, String heartbeatTimeout) {
    /** The same terms with another number of rounds. */
    public ClusterTerms rounds(int count) {
        return new ClusterTerms(topology, durability, ratePerSecond, count, heartbeatTimeout);
    }

    public LocalClusterConfig.Builder config(Path folder) {
        return LocalClusterConfig.builder(folder)
                .nodes(topology.nodes())
                .durability(durability)
                .setting("heartbeatTimeout", heartbeatTimeout)
                .setting("snapshotLogLength", "0");
    }

    /** Notes the terms and the JVM flags of the nodes. */
    public void describe(BenchNotes notes, LocalCluster cluster) {
        Threading profile = Threading.AUTO;
        String timeout = heartbeatTimeout.isEmpty() ? "the default" : heartbeatTimeout;
        String conditions = String.format(
                Locale.ROOT,
                "nodes %s, durability %s, profile %s, heartbeat timeout %s%s",
                topology,
                durability.name().toLowerCase(Locale.ROOT),
                profile.name().toLowerCase(Locale.ROOT),
                timeout,
                ratePerSecond == 0 ? "" : String.format(Locale.ROOT, ", %,d orders a second", ratePerSecond));
        notes.nodes(topology.toString(), durability, profile)
                .flags(ThisMachine.flagsOf(cluster.glance().nodes().get(0).pid()))
                .remark(conditions);
        notes.details().put("conditions", conditions);
    }
}
