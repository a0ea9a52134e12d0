package org.tallystick.perf.cluster;

import java.time.Duration;
import java.util.Locale;
import org.tallystick.node.Durability;
import org.tallystick.node.Threading;
import org.tallystick.perf.mix.MixChoice;
import org.tallystick.perf.rig.Round;

/**
 * Terms of a benchmark in which exchange and echo take turns. An empty heartbeat timeout stands for the default of the nodes;
 * the echo gets messages of the same mean length as the mix, and the recorder is an echo that records as much as the exchange.
 * The baseline is null where no other build takes part.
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
        boolean hasBundles,
        Baseline baseline) {

    /** A sentence for the conditions of a run. */
    public String describeRounds() {
        return String.format(
                Locale.ROOT,
                "rounds of %.1f s, each after a warm-up of %.1f s; sessions on a connection: %,d",
                steady.toMillis() / 1e3,
                warmUp.toMillis() / 1e3,
                sessions);
    }

    public Round round() {
        return new Round(ratePerSecond, warmUp, steady, Round.GRACE, sessions);
    }
}
