package org.tallystick.client.transport;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.internal.Daemons;

/** Looks a host up on a thread of its own: a name server can take seconds, and a poll never waits. */
@InternalApi
public final class HostLookup {
    private HostLookup() {}

    /** The answer is unresolved where the name has no address. It is there at once where no name server is needed. */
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
