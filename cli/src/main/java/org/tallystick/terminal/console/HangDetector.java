package org.tallystick.terminal.console;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.tallystick.codecs.internal.Pulse;

/** Finds the working threads that make no progress for a reason that a restart could remove. */
final class HangDetector {
    private final Path tasks;
    private Map<Pulse, Long> seen = Map.of();
    private List<String> inDiskWait = List.of();

    /** The directory is like {@code /proc/self/task}. */
    HangDetector(Path tasks) {
        this.tasks = tasks;
    }

    /** Those that have not advanced since all last had; none while a disk holds up a thread, which they may wait for. */
    List<Thread> stalled(List<Pulse> pulses) {
        Map<Pulse, Long> now = new HashMap<>();
        pulses.forEach(pulse -> now.put(pulse, pulse.progress(HangDetector::cpuTime)));
        List<Thread> stalled = pulses.stream()
                .filter(pulse -> now.get(pulse).equals(seen.get(pulse)))
                .map(Pulse::thread)
                .toList();
        // Threads whose rounds are slow need not advance at the same time.
        seen = stalled.isEmpty() ? now : seen;
        List<String> before = inDiskWait;
        inDiskWait = Stream.ofNullable(stalled.isEmpty() ? null : tasks.toFile().list())
                .flatMap(Stream::of)
                .filter(this::waitsForDisk)
                .toList();
        return Collections.disjoint(before, inDiskWait) ? stalled : List.of();
    }

    @SuppressWarnings("deprecation") // Java 17 has no Thread.threadId.
    private static long cpuTime(Thread thread) {
        return ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.getId());
    }

    private boolean waitsForDisk(String task) {
        try {
            String stat = Files.readString(tasks.resolve(task).resolve("stat"), StandardCharsets.ISO_8859_1);
            return stat.startsWith(") D", stat.lastIndexOf(')'));
        } catch (IOException e) {
            // The thread has ended.
            return false;
        }
    }
}
