package org.tallystick.perf.floor;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.perf.rig.ChildProcess;

/** Starts a {@link FloorNode}, which ends with this process at the latest. */
final class FloorProcess implements AutoCloseable {
    /** Linux schedules sessions as groups, and each node of an exchange has its own. */
    private static final Path SETSID = Path.of("/usr/bin/setsid");

    /** Code is compiled once and early, so the compiler adds nothing to the tail. Standard output is for the ports. */
    private static final List<String> JVM_FLAGS = List.of(
            "-XX:-TieredCompilation",
            "-XX:CompileThreshold=1000",
            "-XX:+UseSerialGC",
            "-Xmx32m",
            "-XX:-UsePerfData",
            "-XX:+DisplayVMOutputToStderr",
            "-Xlog:disable");

    /** With so few sockets, a round trip is shorter with {@code poll} than with {@code epoll}. */
    private static final String POLL_PROVIDER = "sun.nio.ch.PollSelectorProvider";

    private final ChildProcess child;

    FloorProcess(Path log, boolean isSynced, int followers) throws IOException {
        List<String> flags = new ArrayList<>(JVM_FLAGS);
        if (Class.forName(Selector.class.getModule(), POLL_PROVIDER) != null) {
            flags.add("-Djava.nio.channels.spi.SelectorProvider=" + POLL_PROVIDER);
        }
        List<String> command = ChildProcess.java(
                flags,
                FloorNode.class.getName(),
                List.of(log.toString(), Boolean.toString(isSynced), Integer.toString(followers)));
        if (Files.isExecutable(SETSID)) {
            command.add(0, SETSID.toString());
        }
        child = new ChildProcess(ChildProcess.command(command));
    }

    long pid() {
        return child.process().pid();
    }

    /** The port of its next link. */
    int nextPort() throws IOException {
        try {
            return new DataInputStream(child.process().getInputStream()).readInt();
        } catch (EOFException e) {
            throw new IOException(failure(), e);
        }
    }

    /** Connects that link. */
    void connect(int port) throws IOException {
        new DataOutputStream(child.process().getOutputStream()).writeInt(port);
        child.process().getOutputStream().flush();
    }

    void awaitReady() throws IOException {
        if (child.process().getInputStream().read() < 0) {
            throw new IOException(failure());
        }
    }

    private String failure() throws IOException {
        return "a process of the floor did not start: "
                + new String(child.process().getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    @Override
    public void close() {
        child.kill();
    }
}
