package org.tallystick.venue;

import java.io.IOException;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.node.local.Waiting;

/**
 * The priorities of a venue's parts. A part that no order depends on has the lowest priority for the disk that is still
 * served. Only an export also has a tenth of a node's CPU weight. Nodes fill shared cores with small batches long before
 * they reach their highest rate, so with that weight the sealer and the backup would fall behind for good.
 *
 * <p>An HTTP gateway has twice a node's weight. Its live market costs about as much as the leader does, so with
 * an equal share of a saturated machine it could fall behind, and stop trading.
 */
public final class Priorities {
    /** With the value {@code off}, {@code venue up} changes no priority. */
    static final String VARIABLE = "TALLYSTICK_PRIORITIES";

    private static final String NICE = "10";
    private static final String HTTP_NICE = "-3";
    private static final String DISK_LEVEL = "7";

    /** systemd gives each service a control group, whose default weights are 100. */
    private static final String LOW_CPU_UNIT = "CPUWeight=10\nNice=" + NICE + "\n";

    private static final String LOW_DISK_UNIT =
            "IOWeight=10\nIOSchedulingClass=best-effort\nIOSchedulingPriority=" + DISK_LEVEL + "\n";

    /** Linux lets users other than root change one session's priority in 100 ms. */
    private static final Duration TO_WRITE = Duration.ofMillis(500);

    private Priorities() {}

    /** The lines of a part's unit. */
    public static String unitSettings(PartKind kind) {
        if (kind == PartKind.HTTP) {
            return "CPUWeight=200\n";
        }
        return (kind == PartKind.EXPORT ? LOW_CPU_UNIT : "") + (kind.isBackground() ? LOW_DISK_UNIT : "");
    }

    /** Sets the priority of a process that leads its own session, as far as the system and the user have the means. */
    public static void set(PartKind kind, ProcessHandle process) {
        Path folder = Path.of("/proc", Long.toString(process.pid()));
        String[] threads = folder.resolve("task").toFile().list();
        List<String> ids = threads == null ? List.of(Long.toString(process.pid())) : List.of(threads);
        // Linux divides the CPU among sessions before it looks at the nice value of a thread.
        Path session = folder.resolve("autogroup");
        if (kind == PartKind.HTTP) {
            write(session, HTTP_NICE);
            run(ids, "renice", HTTP_NICE, "-p");
        } else if (kind == PartKind.EXPORT) {
            Waiting.until(TO_WRITE, () -> !Files.isWritable(session) || write(session, NICE));
            run(ids, "renice", NICE, "-p");
        }
        if (kind.isBackground()) {
            run(ids, "ionice", "-c", "2", "-n", DISK_LEVEL, "-p");
        }
    }

    /** Linux rejects a change that comes too soon with EAGAIN, on which {@code Files.write} throws an unchecked exception. */
    private static boolean write(Path session, String nice) {
        try (ByteChannel channel = Files.newByteChannel(session, StandardOpenOption.WRITE)) {
            return channel.write(StandardCharsets.US_ASCII.encode(nice)) > 0;
        } catch (IOException e) {
            return false;
        }
    }

    private static void run(List<String> ids, String... command) {
        List<String> words = new ArrayList<>(List.of(command));
        words.addAll(ids);
        try {
            new ProcessBuilder(words)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .onExit()
                    .join();
        } catch (IOException ignored) {
            // The part runs without the program, at its usual priority.
        }
    }
}
