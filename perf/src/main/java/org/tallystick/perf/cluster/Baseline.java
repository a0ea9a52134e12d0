package org.tallystick.perf.cluster;

import java.nio.file.Path;
import org.tallystick.flow.fault.UpgradeTrial;

/** Another build of the exchange, whose nodes take turns with ours. Its jar names the rest of its class path. */
public record Baseline(Path jar) {
    /**
     * Finds the jar in a checkout of any release, or in an unpacked distribution.
     *
     * @throws IllegalArgumentException where there is none, or its path cannot be given to a node
     */
    public static Baseline in(Path checkout) {
        return new Baseline(UpgradeTrial.jarOf(checkout.toAbsolutePath().normalize()));
    }

    String jvmFlag() {
        return "-Djava.class.path=" + jar;
    }
}
