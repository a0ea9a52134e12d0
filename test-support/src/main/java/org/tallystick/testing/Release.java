package org.tallystick.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A built checkout of the last release. */
public record Release(Path folder) {
    private static final String COMMIT = "31c79363";

    /** Builds the release from the history, once, below the folder that {@code TALLYSTICK_RELEASES} names, or else {@code target}. */
    public static Release last() throws IOException, InterruptedException {
        String kept =
                System.getenv().getOrDefault("TALLYSTICK_RELEASES", System.getProperty("tallystick.root") + "/target");
        Release release = new Release(
                Files.createDirectories(Path.of(kept, "checkout-" + COMMIT)).toAbsolutePath());
        assumeTrue(
                release.run("git -C \"$0\" archive " + COMMIT + " | tar -x"), "this checkout lacks commit " + COMMIT);
        assertTrue(release.run("scripts/tally --version"), COMMIT + " builds");
        return release;
    }

    public Path launcher() {
        return folder.resolve("scripts/tally");
    }

    /** The jars of the codecs and the client library. */
    public List<String> clientJars() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("cli/target/lib"))) {
            return files.map(Path::toString)
                    .filter(file -> file.matches(".*tallystick-(codecs|client-api)-[\\d.]+\\.jar"))
                    .toList();
        }
    }

    /** In the command, {@code $0} is the root of this checkout. */
    private boolean run(String command) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("sh", "-c", command, System.getProperty("tallystick.root"))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        shell.getInputStream().transferTo(System.err);
        return shell.waitFor() == 0;
    }
}
