package org.tallystick.node.local;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.tallystick.base.InheritedCollector;
import org.tallystick.base.OwnerOnly;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.RunningFile;

/** The process of a node: started so that it outlives whoever starts it, found again by the id that is kept in a file. */
final class NodeProcess {
    /** Longer than any command line of a node. */
    private static final int MAX_COMMAND_LENGTH = 1 << 17;

    /** Tried first, because a feed process reads command lines twice a second, and pauses to collect the garbage. */
    private static final int USUAL_COMMAND_LENGTH = 1 << 12;

    /** As the system calls them: dead, or not there. */
    private static final String ENDED_STATES = "ZX?";

    /** Time that a process takes to become another program, on a busy machine. */
    private static final long BECOMING_NS = TimeUnit.SECONDS.toNanos(1);

    /** Time that the last thread of a process takes to free a large heap. */
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);

    private final String title;
    private final Path folder;
    private final Path settings;
    private final Path log;
    private final Path pidFile;

    NodeProcess(LocalNode node) {
        this(
                "node " + node.id(),
                node.folder(),
                node.settings(),
                node.log(),
                node.settings().resolveSibling("node-" + node.id() + ".pid"));
    }

    /** Another process of a cluster. Its command line must name the file of its settings. */
    NodeProcess(String title, Path folder, Path settings, Path log, Path pidFile) {
        this.title = title;
        this.folder = folder;
        this.settings = settings;
        this.log = log;
        this.pidFile = pidFile;
    }

    /** Starts it, detached from the terminal of the caller and from its process group. */
    void start(List<String> command) {
        start(command, Map.of());
    }

    /** The same with settings in its environment. Older builds ignore those that they do not know. */
    void start(List<String> command, Map<String, String> variables) {
        try {
            OwnerOnly.createDirectory(folder);
            Files.writeString(
                    pidFile,
                    Long.toString(launch(command, variables, settings.getParent(), log)
                            .pid()));
        } catch (IOException e) {
            throw new LocalClusterException("cannot start " + title + ": " + e.getMessage(), e);
        }
    }

    static Process launch(List<String> command, Map<String, String> variables, Path directory, Path log)
            throws IOException {
        if (Files.exists(log) && Files.size(log) > (16L << 20)) {
            OwnerOnly.rotate(log, 1);
        }
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        for (NodeSettings.Key key : NodeSettings.Key.values()) {
            // The caller's environment must not change what the cluster's folder says.
            builder.environment().remove(key.variable());
        }
        builder.environment().keySet().removeIf(variable -> variable.startsWith("TALLY_"));
        builder.environment().putAll(variables);
        return InheritedCollector.removeFrom(builder).start();
    }

    /** The process, where it lives. */
    Optional<ProcessHandle> find() {
        return runningFile().map(RunningFile::pid).flatMap(this::own).or(() -> pid().flatMap(this::own));
    }

    boolean isRunning() {
        return find().isPresent();
    }

    /** What the node says about itself, also after it was killed. */
    Optional<RunningFile> runningFile() {
        return RunningFile.read(folder);
    }

    /** Whether it ran and was not told to stop; whoever finds it dead knows that it ended otherwise. */
    boolean wasStarted() {
        return Files.exists(pidFile);
    }

    void terminate() {
        find().ifPresent(process -> {
            signal(process, "CONT");
            process.destroy();
        });
    }

    void kill() {
        find().ifPresent(ProcessHandle::destroyForcibly);
    }

    /** Sends a signal for which Java has no call. */
    void signal(String name) {
        signal(find().orElseThrow(() -> new LocalClusterException(title + " does not run")), name);
    }

    private void signal(ProcessHandle process, String name) {
        try {
            Process kill = new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                    .redirectErrorStream(true)
                    .start();
            if (!kill.waitFor(10, TimeUnit.SECONDS) || kill.exitValue() != 0 && isRunning()) {
                throw new LocalClusterException("cannot send SIG" + name + " to " + title);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LocalClusterException("interrupted while sending SIG" + name, e);
        }
    }

    /** Whether it is held: lives and is not run by the system. */
    boolean isPaused() {
        return find().map(process -> stateOf(process.pid()) == 'T').orElse(false);
    }

    /** Removes the shared memory that a dead process left; what tells that it was killed stays. */
    void removeSharedMemory() {
        if (!isRunning()) {
            runningFile().ifPresent(RunningFile::removeSharedMemory);
        }
    }

    /** Removes everything that a dead process left but its data and its log. */
    void clean() {
        if (!isRunning()) {
            removeSharedMemory();
            RunningFile.delete(folder);
            try {
                Files.deleteIfExists(pidFile);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private Optional<Long> pid() {
        try {
            return Files.exists(pidFile)
                    ? Optional.of(Long.parseLong(Files.readString(pidFile).strip()))
                    : Optional.empty();
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    /**
     * Numbers of processes come back, and folders are copied: it is the node's only where its command line names this
     * node's settings.
     */
    private Optional<ProcessHandle> own(long pid) {
        return ProcessHandle.of(pid)
                .filter(ProcessHandle::isAlive)
                .filter(process -> arguments(process).stream().anyMatch(argument -> isOwnSettings(process, argument)));
    }

    private boolean isOwnSettings(ProcessHandle process, String argument) {
        if (!argument.endsWith(settings.getFileName().toString())) {
            return false;
        }
        try {
            // The system resolves what is relative to the folder in which the process runs.
            Path current = Path.of("/proc", Long.toString(process.pid()), "cwd");
            return Files.isSameFile(current.resolve(argument), settings);
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * A process that has ended and that its parent has not looked at has none. Nor has one that is just becoming another
     * program, or is about to end: that takes a moment, and is waited for.
     */
    private static List<String> arguments(ProcessHandle process) {
        Path file = Path.of("/proc", Long.toString(process.pid()), "cmdline");
        try {
            if (Files.exists(file)) {
                String line = readAtOnce(file, USUAL_COMMAND_LENGTH);
                long beganNs = System.nanoTime();
                while (line.isEmpty()
                        && ENDED_STATES.indexOf(stateOf(process.pid())) < 0
                        && System.nanoTime() - beganNs < BECOMING_NS) {
                    Thread.yield();
                    line = readAtOnce(file, USUAL_COMMAND_LENGTH);
                }
                if (line.isEmpty()) {
                    Waiting.until(EXIT_TIMEOUT, () -> !hasOtherThreads(process.pid()));
                }
                return List.of(line.split("\0"));
            }
        } catch (IOException e) {
            return List.of();
        }
        List<String> arguments = new ArrayList<>();
        process.info().commandLine().ifPresent(line -> arguments.addAll(List.of(line.split(" "))));
        return arguments;
    }

    /** A process shows as dead once its first thread is, but keeps its locks and ports until the last one exits. */
    private static boolean hasOtherThreads(long pid) {
        String[] threads = new File("/proc/" + pid + "/task").list();
        return threads != null && threads.length > 1;
    }

    /** In several reads, the first could be of one program and the others of the next. */
    private static String readAtOnce(Path file, int capacity) throws IOException {
        byte[] bytes = new byte[capacity];
        try (InputStream in = Files.newInputStream(file)) {
            int length = Math.max(0, in.read(bytes));
            return length == capacity && capacity < MAX_COMMAND_LENGTH
                    ? readAtOnce(file, MAX_COMMAND_LENGTH)
                    : new String(bytes, 0, length, StandardCharsets.UTF_8);
        }
    }

    private static char stateOf(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
            return stat.charAt(stat.lastIndexOf(')') + 2);
        } catch (IOException | IndexOutOfBoundsException e) {
            return '?';
        }
    }
}
