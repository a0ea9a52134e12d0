package org.tallystick.node.local;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.tallystick.base.InheritedCollector;
import org.tallystick.base.JvmFlags;
import org.tallystick.node.driver.KnownSenders;

/**
 * The command that runs a node in a JVM like this one's, in a session of its own. The launcher, {@code scripts/tally},
 * gives {@code node run} the same flags, and a test compares the two.
 */
final class NodeCommandLine {
    /** One thread that collects, on a machine whose cores the nodes need themselves. */
    private static final String COLLECTOR = "-XX:+UseSerialGC";

    private static final List<String> STOP_THE_WORLD = List.of(COLLECTOR, "-XX:+UseParallelGC");

    /**
     * Nearly all that a growing state allocates survives, so with the serial or the parallel collector, the size of the
     * young generation bounds a pause.
     */
    private static final List<String> YOUNG_GENERATION = List.of("-XX:NewRatio=4", "-XX:MaxNewSize=16m");

    /**
     * No stop of all threads once a second
     * for want of a reason. No pause by a write of statistics to a file, which would also stay after a kill. Less
     * inlining, since every election makes the compiler begin again. Large arrays where no young collection copies them.
     * No full collection only because more classes were loaded. No allocation when a selector boxes the number of a socket.
     */
    private static final List<String> FLAGS = List.of(
            "-XX:+PerfDisableSharedMem",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:GuaranteedSafepointInterval=0",
            "-XX:FreqInlineSize=80",
            "-XX:PretenureSizeThreshold=1m",
            "-XX:MetaspaceSize=128m",
            "-XX:AutoBoxCacheMax=8192");

    private static final Path HUGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

    /** Heap of a node when it starts, where it may have that much. */
    private static final long FIRST_HEAP_BYTES = 256L << 20;

    private static final Path SETSID = Path.of("/usr/bin/setsid");

    private static final String CLASS_PATH_FLAG = "-Djava.class.path=";

    private NodeCommandLine() {}

    /** Of flags for the JVM that contradict one another the later counts; last come those of the host. */
    static List<String> of(NodeHost host, String program, String heap, List<String> flags, Path settings) {
        List<String> command = new ArrayList<>(detached());
        command.addAll(host.launcher());
        List<String> all = new ArrayList<>(flags);
        all.addAll(host.jvmFlags());
        // The other servers that name a collector keep its usual young generation.
        if (all.stream().anyMatch(STOP_THE_WORLD::contains)) {
            all.addAll(0, YOUNG_GENERATION);
        }
        command.addAll(java(program, heap, all, List.of(settings.toString())));
        return command;
    }

    /** The part of it that runs a class in a JVM. */
    static List<String> java(String program, String heap, List<String> flags, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JvmFlags.REQUIRED);
        command.add(KnownSenders.FLAG);
        if (flags.stream().noneMatch(InheritedCollector::isCollector)) {
            String collector = InheritedCollector.in(System.getenv()).orElse(COLLECTOR);
            command.add(collector);
            command.addAll(STOP_THE_WORLD.contains(collector) ? YOUNG_GENERATION : List.of());
        }
        command.addAll(FLAGS);
        if (hasHugePagesOnRequest()) {
            command.add("-XX:+UseTransparentHugePages");
        }
        command.add("-Xms" + Math.min(FIRST_HEAP_BYTES, bytes(heap)));
        command.add("-Xmx" + heap);
        command.addAll(flags);
        command.add("-cp");
        command.add(classPath(flags));
        command.add(program);
        command.addAll(arguments);
        return command;
    }

    /** Ctrl-C and the end of the caller's terminal must not reach the node. */
    static List<String> detached() {
        // Without setsid: signals that are ignored stay so in what is executed.
        return Files.isExecutable(SETSID)
                ? List.of(SETSID.toString())
                : List.of("/bin/sh", "-c", "trap '' INT HUP; exec \"$@\"", "sh");
    }

    /** A large book is read all over. Elsewhere the flag is needless, or the JVM complains of it. */
    private static boolean hasHugePagesOnRequest() {
        try {
            return Files.readString(HUGE_PAGES).contains("[madvise]");
        } catch (IOException e) {
            return false;
        }
    }

    private static long bytes(String heap) {
        String text = heap.toLowerCase(Locale.ROOT);
        int shift = 10 * (" kmg".indexOf(text.charAt(text.length() - 1)));
        return shift < 0 ? Long.parseLong(text) : Long.parseLong(text.substring(0, text.length() - 1)) << shift;
    }

    /** The last that the flags name. Otherwise the caller's, with every entry such that it holds in another folder, too. */
    private static String classPath(List<String> flags) {
        for (int i = flags.size() - 1; i >= 0; i--) {
            if (flags.get(i).startsWith(CLASS_PATH_FLAG)) {
                return flags.get(i).substring(CLASS_PATH_FLAG.length());
            }
        }
        List<String> entries = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (!entry.isEmpty()) {
                entries.add(Path.of(entry).toAbsolutePath().toString());
            }
        }
        return String.join(File.pathSeparator, entries);
    }
}
