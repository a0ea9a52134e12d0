package org.tallystick.perf.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Another build of the exchange, whose nodes take turns with ours. Its jar names the rest of its class path. */
public record Baseline(Path jar) {
    /**
     * Finds the jar in a checkout of any release, or in an unpacked distribution.
     *
     * @throws IllegalArgumentException where there is none, or its path cannot be given to a node
     */
    public static Baseline in(Path checkout) {
        Path folder = checkout.toAbsolutePath().normalize();
        if (folder.toString().chars().anyMatch(Character::isWhitespace)) {
            throw new IllegalArgumentException("'" + folder + "' has a blank; name a link to it that has none");
        }
        return Stream.of("cli/target", "client/terminal/target", "")
                .map(place -> folder.resolve(place).resolve("tally.jar"))
                .filter(Files::isRegularFile)
                .findFirst()
                .map(Baseline::new)
                .orElseThrow(() -> new IllegalArgumentException(
                        folder + " has no tally.jar; to build a checkout, run its scripts/tally --version"));
    }

    String jvmFlag() {
        return "-Djava.class.path=" + jar;
    }
}
