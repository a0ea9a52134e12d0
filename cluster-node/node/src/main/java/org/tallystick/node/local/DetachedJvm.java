package org.tallystick.node.local;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A server beside a local cluster. Like a node, it runs on the caller's JDK and class path, and outlives the caller.
 *
 * @param folder its working directory
 * @param log    the file to which its output is appended
 */
public record DetachedJvm(Path folder, Path log) {
    /** An export needs a private umask, because DuckDB creates its write-ahead log and spill files by itself. */
    private static final List<String> EXPORT = List.of("log", "export");

    /**
     * Starts it, without the caller's {@code TALLY_} variables.
     *
     * @param program   its main class
     * @param heap      as {@code -Xmx} takes it
     * @param flags     more flags for the JVM
     * @param arguments of the program
     * @param variables added to its environment
     * @return the process
     * @throws IOException if it cannot be started
     */
    public Process start(
            String program, String heap, List<String> flags, List<String> arguments, Map<String, String> variables)
            throws IOException {
        List<String> command = new ArrayList<>(NodeCommandLine.detached());
        if (arguments.size() > 1 && EXPORT.equals(arguments.subList(0, 2))) {
            command.addAll(List.of("/bin/sh", "-c", "umask 077; exec \"$@\"", "sh"));
        }
        command.addAll(NodeCommandLine.java(program, heap, flags, arguments));
        return NodeProcess.launch(command, variables, folder, log);
    }

    /**
     * {@return the end of its log, oldest line first}
     *
     * @param lines how many at most
     */
    public List<String> lastLines(int lines) {
        return ClusterWatch.lastLines(log, lines);
    }
}
