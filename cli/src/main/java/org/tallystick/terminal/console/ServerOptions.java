package org.tallystick.terminal.console;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.tallystick.base.Addresses;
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
        if (listen != null) {
            checked("--listen ", () -> address(listen));
        }
        return listen;
    }

    /** Reads {@code HOST:PORT} without resolving it, and throws an {@link IllegalArgumentException} for any other text. */
    public static InetSocketAddress address(String text) {
        if (!text.matches("([^\\s:/\\[\\]]+|\\[\\S+]):\\d{1,5}") || portOf(text) > MAX_PORT) {
            throw new IllegalArgumentException(
                    text + ": expected HOST:PORT, with a port up to " + MAX_PORT + Addresses.bracketHint(text));
        }
        return InetSocketAddress.createUnresolved(text.substring(0, text.lastIndexOf(':')), portOf(text));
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
