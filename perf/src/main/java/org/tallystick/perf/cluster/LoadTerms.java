package org.tallystick.perf.cluster;

import java.time.Duration;
import org.tallystick.perf.rig.Round;

/**
 * Terms of a benchmark that warms a cluster up once, and then measures rounds of one length.
 *
 * @param mainClass of {@code tally}, which runs gateways and feed processes
 */
public record LoadTerms(ClusterTerms cluster, Duration warmUp, Duration steady, String mainClass) {
    private static final Duration GRACE = Duration.ofSeconds(30);

    /** A round at the rate, of which an extra tenth at the beginning is not measured. */
    public Round round() {
        return new Round(cluster.ratePerSecond(), steady.dividedBy(10), steady, GRACE, 1);
    }
}
