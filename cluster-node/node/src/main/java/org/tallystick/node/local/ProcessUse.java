package org.tallystick.node.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a process of this machine uses, as Linux reports it.
 *
 * @param residentBytes memory that it has in use, what it shares and maps included
 * @param ownBytes      memory that is its own: heap, code, stacks
 * @param threads       that it has
 * @param openFiles     descriptors that it has open: files, sockets and pipes
 */
public record ProcessUse(long residentBytes, long ownBytes, long threads, long openFiles) {
    /**
     * Asks the system.
     *
     * @param pid of the process
     * @return what it uses now
     * @throws IOException where the process is gone, or the system does not tell
     */
    public static ProcessUse of(long pid) throws IOException {
        Path process = Path.of("/proc", Long.toString(pid));
        List<String> status = Files.readAllLines(process.resolve("status"));
        try (Stream<Path> open = Files.list(process.resolve("fd"))) {
            return new ProcessUse(
                    number(status, "VmRSS:") << 10,
                    number(status, "RssAnon:") << 10,
                    number(status, "Threads:"),
                    open.count());
        }
    }

    private static long number(List<String> status, String name) throws IOException {
        for (String line : status) {
            if (line.startsWith(name)) {
                return Long.parseLong(
                        line.substring(name.length()).replace("kB", "").strip());
            }
        }
        // A process that has ended and that nobody has looked at yet has no memory.
        throw new IOException("the system does not report " + name.replace(":", "") + " of the process");
    }
}
