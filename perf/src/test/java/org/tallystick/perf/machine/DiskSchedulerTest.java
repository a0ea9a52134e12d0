package org.tallystick.perf.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskSchedulerTest {
    @Test
    void shouldFindTheActiveSchedulerOfADiskAndOfItsPartition(@TempDir Path sys) throws IOException {
        Path disk = sys.resolve("sda");
        Files.writeString(Files.createDirectories(disk.resolve("queue")).resolve("scheduler"), "none [bfq] kyber\n");
        Path partition = Files.createDirectory(disk.resolve("sda1"));
        Files.writeString(partition.resolve("partition"), "1\n");

        assertEquals("bfq", DiskScheduler.ofDevice(disk));
        assertEquals("bfq", DiskScheduler.ofDevice(Files.createSymbolicLink(sys.resolve("8:1"), partition)));
    }
}
