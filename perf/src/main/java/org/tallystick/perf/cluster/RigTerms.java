package org.tallystick.perf.cluster;

import java.time.Duration;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.perf.rig.Round;

/**
 * Terms of a benchmark in which exchange and echo take turns. An empty heartbeat timeout stands for the default of the nodes;
 * the echo gets messages of the same mean length as the mix, and the recorder is an echo that records as much as the exchange.
 */
public record RigTerms(
        Topology topology,
        Durability durability,
        Threading threading,
        String heartbeatTimeout,
        MixChoice mix,
        int sessions,
        long ratePerSecond,
        int rounds,
        Duration warmUp,
        Duration steady,
        boolean hasEcho,
        boolean hasRecorder,
        boolean hasBundles) {
    Round round() {
        return new Round(ratePerSecond, warmUp, steady, Round.GRACE, sessions);
    }
}
