package org.tallystick.node.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.CncFileDescriptor;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.testing.TestJvm;

/** What is removed of the shared memory of other processes: nothing while they live, all when they are dead. */
@Timeout(60)
@Tag("process")
class SharedMemoryTest {
    private final List<Process> processes = new ArrayList<>();
    private final List<Path> folders = new ArrayList<>();

    /** Takes a folder, begins a driver's file in it, and says where; then it stands still. */
    static final class Owner {
        private Owner() {}

        public static void main(String[] arguments) throws IOException {
            String folder = SharedMemory.newFolder();
            SharedMemory memory = SharedMemory.take(folder);
            Files.createDirectories(Path.of(folder));
            Files.write(Path.of(folder).resolve(CncFileDescriptor.CNC_FILE), new byte[1 << 10]);
            System.out.println(folder);
            System.in.read();
            memory.close();
        }
    }

    @Test
    void shouldKeepADriversFolderPrivateAndReportItsRemoval() throws Exception {
        Path folder = Files.createDirectories(Path.of(SharedMemory.newFolder()));
        Path cnc = Files.createFile(folder.resolve(CncFileDescriptor.CNC_FILE));
        CompletableFuture<RuntimeException> removal = new CompletableFuture<>();
        try (SharedMemory memory = SharedMemory.take(folder.toString())) {
            memory.guard(removal::complete);
            assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)));
            assertFalse(removal.isDone());

            Files.delete(cnc);

            String message = removal.get(60, TimeUnit.SECONDS).getMessage();
            assertTrue(message.contains(folder + " was removed"), message);
        }
    }

    private Path ownerStarts() throws IOException {
        Process process = TestJvm.of(List.of(), Owner.class)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        processes.add(process);
        BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
        folders.add(Path.of(out.readLine()));
        return folders.get(folders.size() - 1);
    }

    private void ownerDies() throws InterruptedException {
        Process process = processes.get(processes.size() - 1).destroyForcibly();
        assertTrue(process.waitFor(30, TimeUnit.SECONDS));
    }

    @AfterEach
    void clean() throws Exception {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
        SharedMemory.removeOrphans();
        for (Path folder : folders) {
            IoUtil.delete(folder.toFile(), true);
        }
    }

    @Test
    void shouldLeaveADriverAloneWhoseProcessLivesAndStandsStill() throws Exception {
        Path folder = ownerStarts();

        SharedMemory.removeOrphans();
        SharedMemory.remove(folder);

        assertTrue(Files.exists(folder.resolve(CncFileDescriptor.CNC_FILE)));
    }

    @Test
    void shouldRemoveWhatAKilledProcessLeft() throws Exception {
        Path folder = ownerStarts();
        ownerDies();

        SharedMemory.removeOrphans();

        assertFalse(Files.exists(folder));
        assertEquals(List.of(), leftOf(folder));
    }

    @Test
    void shouldRemoveItWhereTheNodeStartsAgain() throws Exception {
        Path folder = ownerStarts();
        ownerDies();

        SharedMemory.remove(folder);

        assertEquals(List.of(), leftOf(folder));
    }

    @Test
    void shouldRemoveTheSameAtTheSameTimeAsOthers() throws Exception {
        String own = SharedMemory.newFolder();
        for (int i = 0; i < 200; i++) {
            Path folder = Path.of(own.substring(0, own.lastIndexOf('-') + 1) + String.format("%016x", i));
            folders.add(folder);
            Files.createDirectories(folder);
            Files.write(folder.resolve(CncFileDescriptor.CNC_FILE), new byte[1 << 10]);
            Files.createFile(folder.resolveSibling(folder.getFileName() + ".lock"));
        }

        List<CompletableFuture<Void>> starting = Stream.generate(
                        () -> CompletableFuture.runAsync(SharedMemory::removeOrphans))
                .limit(4)
                .toList();
        starting.forEach(CompletableFuture::join);

        assertEquals(List.of(), folders.stream().filter(Files::exists).toList());
    }

    @Test
    void shouldLeaveNothingBehindItself() throws Exception {
        Path folder = Path.of(SharedMemory.newFolder());
        SharedMemory memory = SharedMemory.take(folder.toString());
        Files.createDirectories(folder);

        SharedMemory.removeOrphans();
        assertTrue(Files.exists(folder), "its own");

        memory.close();
        assertEquals(List.of(), leftOf(folder));
    }

    private static List<Path> leftOf(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder.getParent())) {
            return files.filter(file -> file.getFileName()
                            .toString()
                            .startsWith(folder.getFileName().toString()))
                    .toList();
        }
    }
}
