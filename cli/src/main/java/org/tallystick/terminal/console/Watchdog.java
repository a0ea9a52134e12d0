package org.tallystick.terminal.console;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.tallystick.base.Daemons;
import org.tallystick.base.Pulse;

/**
 * Keeps systemd's watchdog alive while no working thread hangs; see sd_notify(3). A child process sends the keep-alives: Java has no
 * Unix datagram sockets, and a stalled disk can hold the whole JVM at a safepoint.
 */
public final class Watchdog {
    private static final int LOOKS_PER_TIMEOUT = 6;

    /**
     * Sends one for each line that it reads. Without lines, it sends them while a thread stays in an uninterruptible wait, since a
     * restart brings no disk back. Otherwise it asks the JVM for a thread dump.
     */
    private static final String SENDER = """
            missed=0 waiting=
            while true; do
                before=$waiting waiting= missed=$((missed + 1))
                if read -r -t "$2"; then
                    missed=0
                elif (($? <= 128)); then
                    exit
                else
                    for task in "$1"/task/*; do
                        read -r stat 2>/dev/null <"$task/stat" && [[ ${stat##*) } == D* ]] || continue
                        waiting+="<$task>"
                        [[ $before != *"<$task>"* ]] || missed=0
                    done
                fi
                case $missed in
                    0) systemd-notify WATCHDOG=1 & ;;
                    4) kill -QUIT "${1##*/}" ;;
                esac
            done
            """;

    private Map<Pulse, Long> seen = Map.of();
    private int missed;

    Watchdog() {
        // Other packages only start it.
    }

    /** Starts it if this environment asks this process for keep-alives. */
    public static void startIfAsked(Map<String, String> environment) {
        String timeoutUs = environment.get("WATCHDOG_USEC");
        if (timeoutUs == null || !timeoutUs.matches("[1-9]\\d{2,17}") || !environment.containsKey("NOTIFY_SOCKET")) {
            return;
        }
        String pid = Long.toString(ProcessHandle.current().pid());
        if (pid.equals(environment.getOrDefault("WATCHDOG_PID", pid))) {
            Daemons.named("tally-watchdog")
                    .newThread(() -> new Watchdog().run(Path.of("/proc", pid), Long.parseLong(timeoutUs)))
                    .start();
        }
    }

    /** The sender for the process that has this directory in {@code /proc}. It ends with its standard input. */
    static ProcessBuilder sender(Path process, long timeoutUs) {
        String seconds =
                BigDecimal.valueOf(timeoutUs / (LOOKS_PER_TIMEOUT - 1), 6).toPlainString();
        return new ProcessBuilder("bash", "-c", SENDER, "tally-watchdog", process.toString(), seconds)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
    }

    private void run(Path process, long timeoutUs) {
        Process sender = null;
        try {
            while (true) {
                try {
                    sender = sender != null && sender.isAlive()
                            ? sender
                            : sender(process, timeoutUs).start();
                    look(sender.getOutputStream());
                } catch (IOException e) {
                    System.err.println("tally: cannot send a keep-alive to systemd's watchdog: " + e.getMessage());
                }
                TimeUnit.MICROSECONDS.sleep(timeoutUs / LOOKS_PER_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void look(OutputStream sender) throws IOException {
        List<Thread> stalled = stalled(Pulse.all());
        missed = stalled.isEmpty() ? 0 : missed + 1;
        if (missed == 0) {
            sender.write('\n');
            sender.flush();
        } else if (missed == LOOKS_PER_TIMEOUT / 2) {
            stalled.forEach(thread -> System.err.println("tally: the thread " + thread.getName()
                    + " hangs. Unless a disk is the cause, systemd's watchdog gets no keep-alives"));
        }
    }

    /** The threads that have not advanced since all last had. Slow ones need not advance at the same time. */
    List<Thread> stalled(List<Pulse> pulses) {
        Map<Pulse, Long> now = new HashMap<>();
        pulses.forEach(pulse -> now.put(pulse, pulse.progress(Watchdog::cpuTime)));
        List<Thread> stalled = pulses.stream()
                .filter(pulse -> now.get(pulse).equals(seen.get(pulse)))
                .map(Pulse::thread)
                .toList();
        seen = stalled.isEmpty() ? now : seen;
        return stalled;
    }

    @SuppressWarnings("deprecation") // Java 17 has no Thread.threadId.
    private static long cpuTime(Thread thread) {
        return ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.getId());
    }
}
