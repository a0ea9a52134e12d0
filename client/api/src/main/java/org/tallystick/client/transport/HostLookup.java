package org.tallystick.client.transport;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.tallystick.base.Daemons;
import org.tallystick.codecs.InternalApi;

/** Resolves host names on a separate thread, because a name server can take seconds and a poll must not block. */
@InternalApi
public final class HostLookup {
    private HostLookup() {}

    /**
     * Starts resolving {@code host:port}. The result is an unresolved address if the name is unknown. For an IP address
     * or {@code localhost}, the future is already complete.
     */
    public static CompletableFuture<InetSocketAddress> of(String hostAndPort) {
        return lookUp(hostAndPort, () -> FeedAddress.resolve(hostAndPort));
    }

    /** The same for all addresses of the name, which may be none. */
    static CompletableFuture<List<InetSocketAddress>> all(String hostAndPort) {
        return lookUp(hostAndPort, () -> FeedAddress.resolveAll(hostAndPort));
    }

    private static <T> CompletableFuture<T> lookUp(String hostAndPort, Supplier<T> resolver) {
        FeedAddress.check(hostAndPort);
        if (hostAndPort.matches("([0-9.]+|.*:.*|localhost):\\d+")) {
            return CompletableFuture.completedFuture(resolver.get());
        }
        return CompletableFuture.supplyAsync(
                resolver, task -> Daemons.named("host-lookup").newThread(task).start());
    }
}
