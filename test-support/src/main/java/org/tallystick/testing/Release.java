package org.tallystick.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The sources of a release, and the jars of its codecs and its client. */
public record Release(Path folder) {
    /**
     * The release in {@code released-COMMIT} below the folder that {@code TALLYSTICK_RELEASES} names, or else below {@code
     * target}. A missing release is built from the history.
     */
    public static Release of(String commit) throws IOException, InterruptedException {
        String kept = System.getenv("TALLYSTICK_RELEASES");
        Release release = new Release(
                Path.of(kept == null ? "target" : kept, "released-" + commit).toAbsolutePath());
        if (release.clientJars().size() < 2) {
            Files.createDirectories(release.folder);
            String export = "git -C \"$0\" archive " + commit + " | tar -x";
            assumeTrue(release.run(export), "this checkout lacks commit " + commit);
            assertTrue(release.run("mvn -B -q -pl client/api -am package -Dmaven.test.skip"), commit + " builds");
        }
        assertEquals(2, release.clientJars().size(), "the jars of the codecs and the client below " + release.folder);
        return release;
    }

    public List<String> clientJars() throws IOException {
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.walk(folder) : Stream.empty()) {
            return files.map(Path::toString)
                    .filter(file -> file.matches(".*(codecs|client-api)(-[\\d.]+(-SNAPSHOT)?)?\\.jar"))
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
