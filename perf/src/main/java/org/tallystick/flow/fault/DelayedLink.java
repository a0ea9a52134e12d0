package org.tallystick.flow.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.tallystick.flow.fault.SystemProgram.RefusedException;
import org.tallystick.node.local.Waiting;
import org.tallystick.perf.rig.ChildProcess;

/**
 * Two interfaces in a network namespace, joined by a cable that delays each packet. The kernel's netem does that where
 * it exists. Elsewhere {@code wirefilter} copies packets between two tap devices, to the nearest millisecond.
 */
final class DelayedLink implements AutoCloseable {
    private static final String QUEUE_PACKETS = "10000";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<String> launcher;
    private final List<String> ends;
    private ChildProcess wirefilter;

    private DelayedLink(List<String> launcher, String name) {
        this.launcher = launcher;
        this.ends = List.of(name + "a", name + "b");
    }

    /**
     * Creates both interfaces, which are down.
     *
     * @param launcher the prefix that runs a command in the namespace
     * @throws RefusedException if this machine cannot delay packets
     */
    static DelayedLink create(List<String> launcher, String name, int oneWayMs) {
        DelayedLink link = new DelayedLink(launcher, name);
        if (!link.tryNetem(oneWayMs)) {
            try {
                link.startWirefilter(oneWayMs);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return link;
    }

    /** The names of the two interfaces. */
    List<String> ends() {
        return ends;
    }

    private boolean tryNetem(int oneWayMs) {
        SystemProgram.run(command("ip link add " + ends.get(0) + " type veth peer name " + ends.get(1)));
        String netem = " root netem delay " + oneWayMs + "ms limit " + QUEUE_PACKETS;
        if (oneWayMs == 0 || ends.stream().allMatch(end -> succeeds("tc qdisc add dev " + end + netem))) {
            return true;
        }
        close();
        return false;
    }

    /** The process exits when its standard input closes, so it does not outlive a killed parent. */
    private void startWirefilter(int oneWayMs) throws IOException {
        Path directory = Files.createTempDirectory("wirefilter");
        try {
            // It splits its argument at the first colon, so it has to read each URL from a file.
            for (String end : ends) {
                Files.writeString(directory.resolve(end), "tap://" + end + "\n");
            }
            Path log = directory.resolve("log");
            wirefilter = new ChildProcess(
                    new ProcessBuilder(command("wirefilter -d " + oneWayMs + " -v " + String.join(":", ends)))
                            .directory(directory.toFile())
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .redirectError(log.toFile()));
            if (!Waiting.until(TIMEOUT, () -> !wirefilter.process().isAlive() || enlargeQueues())
                    || !wirefilter.process().isAlive()) {
                close();
                throw new RefusedException(
                        "this kernel has no netem, and wirefilter (Debian's vde-wirefilter) does not start: "
                                + Files.readString(log).lines().findFirst().orElse("it prints nothing"),
                        null);
            }
        } finally {
            IoUtil.delete(directory.toFile(), true);
        }
    }

    /** False until both tap devices exist. */
    private boolean enlargeQueues() {
        return ends.stream().allMatch(end -> succeeds("ip link set " + end + " txqueuelen " + QUEUE_PACKETS));
    }

    private boolean succeeds(String line) {
        try {
            SystemProgram.run(command(line));
            return true;
        } catch (RefusedException e) {
            return false;
        }
    }

    private List<String> command(String line) {
        return Stream.concat(launcher.stream(), Stream.of(line.split(" "))).toList();
    }

    /** Removes both interfaces. Packets in flight are lost. */
    @Override
    public void close() {
        if (wirefilter == null) {
            SystemProgram.run(command("ip link del " + ends.get(0)));
        } else {
            wirefilter.kill();
        }
    }
}
