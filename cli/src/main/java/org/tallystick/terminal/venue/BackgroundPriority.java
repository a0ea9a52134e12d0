package org.tallystick.terminal.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.node.local.Waiting;

/**
 * The priority of the parts that no order depends on. Each has a thirtieth of the CPU weight of another part, and the lowest
 * priority for the disk that is still served. So these parts yield to trading, and advance even on a saturated machine.
 */
final class BackgroundPriority {
    /** With the value {@code off}, {@code venue up} changes no priority. */
    static final String VARIABLE = "TALLYSTICK_PRIORITIES";

    private static final String NICE = "15";
    private static final String DISK_LEVEL = "7";

    /** The same for a unit. systemd gives each service a control group, whose default weights are 100. */
    static final String UNIT_SETTINGS = """
            CPUWeight=3
            IOWeight=10
            Nice=%s
            IOSchedulingClass=best-effort
            IOSchedulingPriority=%s
            """.formatted(NICE, DISK_LEVEL);

    /** Linux lets users other than root change one session's priority in 100 ms. */
    private static final Duration TO_WRITE = Duration.ofMillis(500);

    private BackgroundPriority() {}

    /** Lowers the priority of a process that leads its own session, as far as the system has the means. */
    static void lower(ProcessHandle process) {
        Path folder = Path.of("/proc", Long.toString(process.pid()));
        String[] threads = folder.resolve("task").toFile().list();
        List<String> ids = threads == null ? List.of(Long.toString(process.pid())) : List.of(threads);
        // Linux divides the CPU among sessions before it looks at the nice value of a thread.
        Path session = folder.resolve("autogroup");
        if (Files.isWritable(session)) {
            Waiting.until(TO_WRITE, () -> write(session));
        }
        run(ids, "renice", NICE, "-p");
        run(ids, "ionice", "-c", "2", "-n", DISK_LEVEL, "-p");
    }

    private static boolean write(Path session) {
        try {
            Files.writeString(session, NICE);
            return true;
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
