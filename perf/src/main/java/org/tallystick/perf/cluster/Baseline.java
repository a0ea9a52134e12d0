package org.tallystick.perf.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.tallystick.flow.fault.UpgradeTrial;

/** Another build of the exchange, whose nodes take turns with ours. Its jar names the rest of its class path. */
public record Baseline(Path jar) {
    /** The folders from a jar's own to the root of its checkout, at most. */
    private static final int JAR_DEPTH = 3;

    /**
     * Finds the jar in a checkout, or in an unpacked distribution.
     *
     * @throws IllegalArgumentException where there is none, or its path cannot be given to a node
     */
    public static Baseline in(Path checkout) {
        return new Baseline(UpgradeTrial.jarOf(checkout.toAbsolutePath().normalize()));
    }

    /**
     * The build's own {@code tally} script.
     *
     * @throws IllegalArgumentException if it has none
     */
    public Path launcher() {
        return Stream.iterate(jar.getParent(), Objects::nonNull, Path::getParent)
                .limit(JAR_DEPTH)
                .flatMap(root -> Stream.of("scripts/tally", "bin/tally").map(root::resolve))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no scripts/tally or bin/tally belongs to " + jar));
    }

    String jvmFlag() {
        return "-Djava.class.path=" + jar;
    }
}
