package org.tallystick.client.transport;

import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.internal.Daemons;

/** Looks a host up on a thread of its own: a name server can take seconds, and a poll never waits. */
@InternalApi
public final class HostLookup {
    private HostLookup() {}

    /** The answer is unresolved where the name has no address. It is there at once where no name server is needed. */
    public static CompletableFuture<InetSocketAddress> of(String hostAndPort) {
        FeedAddress.check(hostAndPort);
        if (hostAndPort.matches("([0-9.]+|.*:.*|localhost):\\d+")) {
            return CompletableFuture.completedFuture(FeedAddress.resolve(hostAndPort));
        }
        return CompletableFuture.supplyAsync(
                () -> FeedAddress.resolve(hostAndPort),
                task -> Daemons.named("host-lookup").newThread(task).start());
    }
}
