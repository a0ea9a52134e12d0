package org.tallystick.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.tallystick.node.driver.SharedMemory;

/** What a running node says of itself in its data folder: a file that goes when it stops, but not when it is killed. */
public record RunningFile(long pid, int memberId, Path aeronFolder) {
    private static final String NAME = "running.properties";

    /** Reads it; empty where no node runs or was killed here. */
    public static Optional<RunningFile> read(Path folder) {
        Path file = folder.resolve(NAME);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            Map<String, String> properties = SettingsNote.parse(Files.readAllBytes(file));
            return Optional.of(new RunningFile(
                    Long.parseLong(properties.get("pid")),
                    Integer.parseInt(properties.get("member")),
                    Path.of(properties.get("aeron"))));
        } catch (IOException | RuntimeException e) {
            // Being written, or by another release: as good as none.
            return Optional.empty();
        }
    }

    public boolean isAlive() {
        return ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
    }

    /** Removes the shared memory of a node that was killed; where it has none, nothing. */
    public void removeSharedMemory() {
        SharedMemory.remove(aeronFolder);
    }

    /** Removes what a node said about itself, which a node that was killed could not. */
    public static void delete(Path folder) {
        try {
            Files.deleteIfExists(folder.resolve(NAME));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void write(Path folder) {
        Map<String, String> properties = Map.of(
                "pid", Long.toString(pid), "member", Integer.toString(memberId), "aeron", aeronFolder.toString());
        try {
            Files.write(folder.resolve(NAME), SettingsNote.bytes(properties));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + folder.resolve(NAME) + ": " + e.getMessage(), e);
        }
    }
}
