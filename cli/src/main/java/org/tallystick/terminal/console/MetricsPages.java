package org.tallystick.terminal.console;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Supplier;
import org.tallystick.node.metrics.MetricsServer;
import org.tallystick.node.metrics.PageServer;

/** The page of a command's {@code --metrics HOST:PORT}. */
public final class MetricsPages {
    private MetricsPages() {}

    /** Reads {@code host:port}; an {@link IllegalArgumentException} says what was expected. */
    public static InetSocketAddress address(String text, boolean isOpenNetwork) {
        InetSocketAddress address;
        try {
            address = MetricsServer.socketAddress(text, true);
        } catch (IllegalStateException e) {
            throw new IllegalArgumentException(e.getMessage().replaceFirst("^metrics=", ""), e);
        }
        if (!isOpenNetwork && !address.getAddress().isLoopbackAddress()) {
            throw new IllegalArgumentException(
                    text
                            + " is no loopback address: whoever reaches it can read it. On a private network, add --open-network");
        }
        return address;
    }

    /** Null for no address. */
    public static PageServer serve(InetSocketAddress address, Supplier<String> metrics) {
        try {
            return address == null
                    ? null
                    : new PageServer(address, "metrics").metrics(metrics).start();
        } catch (IOException e) {
            throw new IllegalStateException(
                    "--metrics cannot bind " + address.getHostString() + ":" + address.getPort() + ": "
                            + e.getMessage(),
                    e);
        }
    }
}
