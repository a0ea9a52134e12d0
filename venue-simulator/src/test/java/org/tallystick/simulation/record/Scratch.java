package org.tallystick.simulation.record;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.IoUtil;

/** The files of one run, in memory where the system has a place for that. */
public final class Scratch implements AutoCloseable {
    private static final Path MEMORY = Path.of("/dev/shm");

    /** Containers often have far less, and a long run's backup would not fit. */
    private static final long LEAST_BYTES = 2L << 30;

    private Path root;

    /** Work with files. */
    @FunctionalInterface
    public interface Work<T> {
        T run() throws IOException;
    }

    public static <T> T io(Work<T> work) {
        try {
            return work.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void delete(Path path) {
        IoUtil.delete(path.toFile(), false);
    }

    Path resolve(String name) {
        if (root == null) {
            Path parent = MEMORY.toFile().getUsableSpace() > LEAST_BYTES
                    ? MEMORY
                    : Path.of(System.getProperty("java.io.tmpdir"));
            root = io(() -> Files.createTempDirectory(parent, "venue-simulator"));
        }
        return root.resolve(name);
    }

    @Override
    public void close() {
        if (root != null) {
            delete(root);
        }
    }
}
