package org.tallystick.perf.rig;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Describes this machine, its JVM and the sources that run on it. */
public final class ThisMachine {
    private static final String UNKNOWN = "unknown";
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private ThisMachine() {}

    /** The commit that the program was built from; {@code isDirty} where files differ from it. */
    record Source(String commit, boolean isDirty) {}

    /** Heap that the calling thread has allocated so far. */
    public static long allocatedBytes() {
        return THREADS.getThreadAllocatedBytes(Thread.currentThread().getId());
    }

    static BenchRun.Machine describe() {
        return new BenchRun.Machine(
                field(Path.of("/proc/cpuinfo"), "model name", ':').orElse(System.getProperty("os.arch")),
                Runtime.getRuntime().availableProcessors(),
                bytes(Path.of("/proc/meminfo"), "MemTotal"),
                System.getProperty("os.name") + " " + System.getProperty("os.version"),
                field(Path.of("/etc/os-release"), "PRETTY_NAME", '=')
                        .map(text -> text.replace("\"", ""))
                        .orElse(UNKNOWN));
    }

    static BenchRun.Java java(List<String> flags) {
        return new BenchRun.Java(Runtime.version().toString(), System.getProperty("java.vm.vendor", UNKNOWN), flags);
    }

    /** JVM flags of a process; none where the system does not tell. */
    public static List<String> flagsOf(long pid) {
        List<String> arguments = argumentsOf(pid);
        return arguments.subList(0, Math.max(0, arguments.indexOf("-cp"))).stream()
                .filter(argument -> !argument.endsWith("/java"))
                .toList();
    }

    /** Arguments of a process. The JDK gives none on Linux beyond 4,096 bytes, which a class path soon reaches. */
    public static List<String> argumentsOf(long pid) {
        try {
            byte[] line = Files.readAllBytes(Path.of("/proc", Long.toString(pid), "cmdline"));
            return Arrays.stream(new String(line, StandardCharsets.UTF_8).split("\0"))
                    .skip(1)
                    .toList();
        } catch (IOException e) {
            return ProcessHandle.of(pid)
                    .flatMap(process -> process.info().arguments())
                    .map(List::of)
                    .orElse(List.of());
        }
    }

    /** The CPU time that these processes have taken together; unchecked {@link IOException} if one has ended. */
    public static long processorNs(List<Long> pids) {
        return pids.stream().mapToLong(ThisMachine::processorNs).sum();
    }

    /** The same for one process. */
    public static long processorNs(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow(() -> new UncheckedIOException(
                        new IOException("process " + pid + " has ended, or the system does not report its CPU time")))
                .toNanos();
    }

    /** The CPU time of this process. */
    public static long ownProcessorNs() {
        return processorNs(ProcessHandle.current().pid());
    }

    /** The resident set size of a process; 0 if the system does not report it. */
    public static long residentBytes(long pid) {
        return bytes(Path.of("/proc", Long.toString(pid), "status"), "VmRSS");
    }

    private static long bytes(Path file, String name) {
        return field(file, name, ':')
                .map(text -> Long.parseLong(text.replace("kB", "").strip()) << 10)
                .orElse(0L);
    }

    private static Optional<String> field(Path file, String name, char separator) {
        try {
            return Files.readAllLines(file).stream()
                    .filter(line -> line.startsWith(name))
                    .map(line -> line.substring(line.indexOf(separator) + 1).strip())
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The commit of the checkout that holds a file, for the conditions of a run. */
    public static String commitOf(Path file) {
        Source source = source(file);
        return source.commit + (source.isDirty ? " with changes" : "");
    }

    /** Asks git about the folder from which this class was loaded. */
    static Source source() {
        try {
            return source(Path.of(ThisMachine.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI()));
        } catch (URISyntaxException e) {
            return new Source(UNKNOWN, false);
        }
    }

    private static Source source(Path file) {
        Path folder = file;
        while (folder != null && !Files.exists(folder.resolve(".git"))) {
            folder = folder.getParent();
        }
        try {
            if (folder != null) {
                boolean isDirty = !git(folder, "status", "--porcelain", "--untracked-files=no")
                        .isEmpty();
                return new Source(git(folder, "rev-parse", "HEAD"), isDirty);
            }
        } catch (IOException e) {
            return new Source(UNKNOWN, false);
        }
        return new Source(UNKNOWN, false);
    }

    private static String git(Path folder, String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("git", "-C", folder.toString());
        builder.command().addAll(List.of(arguments));
        return new ChildProcess(builder.redirectError(ProcessBuilder.Redirect.DISCARD))
                .finish("git", Duration.ofSeconds(10))
                .strip();
    }
}
