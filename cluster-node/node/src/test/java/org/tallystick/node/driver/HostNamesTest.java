package org.tallystick.node.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.testing.Polling;

/** A name server that answers when the test says so. */
@Timeout(30)
class HostNamesTest {
    private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

    private static final InetAddress OTHER = new InetSocketAddress("127.0.0.2", 0).getAddress();

    private volatile CompletableFuture<List<InetAddress>> server = CompletableFuture.completedFuture(List.of(ADDRESS));
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final HostNames names =
            new HostNames(Duration.ofMillis(100), warnings::add, name -> server.join()).withOwn("own.test", ADDRESS);

    @AfterEach
    void close() {
        names.onClose();
    }

    private InetAddress resolve(String name) {
        return names.resolve(name, "endpoint", false);
    }

    @Test
    void shouldNotWaitForANameServerThatDoesNotAnswer() {
        server = new CompletableFuture<>();

        assertNull(resolve("peer.test"));

        server.complete(List.of(ADDRESS));
        while (resolve("peer.test") == null) {
            Thread.onSpinWait();
        }
    }

    @Test
    void shouldKeepAnAddressWhileTheNameServerDoesNotAnswer() {
        Polling.await(() -> ADDRESS.equals(resolve("peer.test")));
        server = new CompletableFuture<>();

        assertEquals(ADDRESS, resolve("peer.test"));
        assertEquals(ADDRESS, resolve("own.test"));
    }

    @Test
    void shouldKeepTheAddressOfANameThatIsGoneUntilItHasAnother() {
        Polling.await(() -> ADDRESS.equals(resolve("peer.test")));
        server = CompletableFuture.completedFuture(List.of());

        Polling.await(() -> !warnings.isEmpty(), () -> assertEquals(ADDRESS, resolve("peer.test")));
        assertEquals(ADDRESS, resolve("peer.test"));

        server = CompletableFuture.completedFuture(List.of(OTHER));
        Polling.await(() -> OTHER.equals(names.poll("peer.test")));
        assertEquals(
                List.of(
                        "the name peer.test does not resolve; its last address is 127.0.0.1",
                        "the name peer.test has the new address 127.0.0.2"),
                warnings);
        assertEquals(ADDRESS, resolve("own.test"));
    }
}
