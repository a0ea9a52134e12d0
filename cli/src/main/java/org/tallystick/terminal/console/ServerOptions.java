package org.tallystick.terminal.console;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The options of every gateway: where it listens, and where it keeps its files. Each command states its defaults. */
public class ServerOptions extends SharedOptions {
    protected static final int MAX_PORT = 65_535;

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "Address to listen on. Put an IPv6 host in brackets.")
    private String listen;

    @Option(names = "--data", paramLabel = "DIR", description = "Directory for the server's files.")
    private Path data;

    /** The checked value of {@code --listen}, or null. */
    public final String listen() {
        check(
                listen == null || listen.matches("([^\\s:/\\[\\]]+|\\[\\S+]):\\d{1,5}") && portOf(listen) <= MAX_PORT,
                "--listen " + listen + ": expected HOST:PORT, with a port up to " + MAX_PORT);
        return listen;
    }

    protected static int portOf(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    /** The value of {@code --data}, or null. */
    public final Path data() {
        return data;
    }

    /** The same for a command that also accepts it as {@code --folder}. */
    public final Path dataOr(Path folder) {
        return either("--data " + data, data, "--folder", folder);
    }

    /** The value that one or both of two options give, or null. */
    protected final <T> T either(String given, T value, String otherOption, T other) {
        check(
                value == null || other == null || value.equals(other),
                given + " contradicts " + otherOption + " " + other + ": give only one of them");
        return value == null ? other : value;
    }
}
