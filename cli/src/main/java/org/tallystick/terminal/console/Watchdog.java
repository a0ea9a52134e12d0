package org.tallystick.terminal.console;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.codecs.internal.Daemons;
import org.tallystick.codecs.internal.Pulse;

/**
 * Sends keep-alives to systemd's watchdog while no working thread hangs; see sd_notify(3). Java has no Unix datagram sockets, so
 * {@code systemd-notify} sends them.
 */
public final class Watchdog {
    /** A wait for a disk is recognized at the second look, which must leave time. */
    private static final int LOOKS_PER_TIMEOUT = 6;

    private final HangDetector detector = new HangDetector(Path.of("/proc/self/task"));
    private final long pauseUs;
    private int missed;
    private boolean hasFailed;

    private Watchdog(long timeoutUs) {
        pauseUs = timeoutUs / LOOKS_PER_TIMEOUT;
    }

    /** Starts it if this environment asks this process for keep-alives. */
    public static void startIfAsked(Map<String, String> environment) {
        String timeoutUs = environment.get("WATCHDOG_USEC");
        if (timeoutUs == null || !timeoutUs.matches("[1-9]\\d{0,17}") || !environment.containsKey("NOTIFY_SOCKET")) {
            return;
        }
        String pid = Long.toString(ProcessHandle.current().pid());
        if (pid.equals(environment.getOrDefault("WATCHDOG_PID", pid))) {
            Daemons.named("tally-watchdog")
                    .newThread(new Watchdog(Long.parseLong(timeoutUs))::run)
                    .start();
        }
    }

    private void run() {
        try {
            while (true) {
                List<Thread> stalled = detector.stalled(Pulse.all());
                missed = stalled.isEmpty() ? 0 : missed + 1;
                if (missed == 0) {
                    keepAlive();
                } else if (missed == LOOKS_PER_TIMEOUT / 2) {
                    stalled.forEach(Watchdog::report);
                }
                TimeUnit.MICROSECONDS.sleep(pauseUs);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void report(Thread thread) {
        System.err.println("tally: the thread " + thread.getName() + " hangs, so systemd's watchdog gets no keep-alives"
                + Stream.of(thread.getStackTrace())
                        .map(frame -> "\n    at " + frame)
                        .collect(Collectors.joining()));
    }

    /** The command waits up to 5 s for systemd to read the message, and reports its own errors. */
    private void keepAlive() {
        try {
            new ProcessBuilder("systemd-notify", "WATCHDOG=1").inheritIO().start();
            hasFailed = false;
        } catch (IOException e) {
            if (!hasFailed) {
                System.err.println("tally: cannot send keep-alives to systemd's watchdog: " + e.getMessage());
            }
            hasFailed = true;
        }
    }
}
