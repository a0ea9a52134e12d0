package org.tallystick.archive.backup;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.tallystick.testing.TestFiles;

/** Fails from one step on, and can then lose what was not forced. Forcing is only recorded, which makes it fast. */
class CrashingDisk extends Disk {
    private final Deque<Change> unforced = new ArrayDeque<>();
    private final Set<Path> unfinished = new HashSet<>();
    private final boolean isOnlyFull;
    private int left;

    private record Change(Path folder, TestFiles.FileAction undo) {}

    /** One that never fails. */
    CrashingDisk() {
        this(Integer.MAX_VALUE, false);
    }

    /** A disk that is only full can still delete. */
    CrashingDisk(int steps, boolean isOnlyFull) {
        this.left = steps;
        this.isOnlyFull = isOnlyFull;
    }

    boolean hasFailed() {
        return left < 0;
    }

    void losePower(Random random) {
        unfinished.stream().filter(Files::exists).forEach(file -> TestFiles.setLength(file, 0));
        unforced.stream().filter(change -> random.nextBoolean()).forEach(change -> TestFiles.io(change.undo));
    }

    void step() throws IOException {
        if (left-- <= 0) {
            throw new IOException("No space left on device");
        }
    }

    @Override
    WritableByteChannel create(Path file) throws IOException {
        step();
        unfinished.add(file);
        return super.create(file);
    }

    @Override
    void finish(Path file, long length) throws IOException {
        step();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(length);
        }
        unfinished.remove(file);
    }

    @Override
    void rename(Path draft, Path file) throws IOException {
        step();
        assertFalse(Files.exists(file), () -> file + " is written twice");
        unforced.push(new Change(file.getParent(), () -> Files.deleteIfExists(file)));
        if (unfinished.remove(draft)) {
            unfinished.add(file);
        }
        super.rename(draft, file);
    }

    @Override
    void force(Path folder) throws IOException {
        step();
        unforced.removeIf(change -> change.folder.equals(folder));
    }

    @Override
    void delete(Path file) throws IOException {
        if (!isOnlyFull) {
            step();
        }
        if (Files.isRegularFile(file)) {
            byte[] bytes = Files.readAllBytes(file);
            unforced.push(new Change(file.getParent(), () -> Files.write(file, bytes)));
        }
        super.delete(file);
    }
}
