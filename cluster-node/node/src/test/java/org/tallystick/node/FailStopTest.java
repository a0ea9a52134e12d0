package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.aeron.archive.client.ArchiveException;
import io.aeron.driver.exceptions.InvalidChannelException;
import io.aeron.exceptions.AeronEvent;
import io.aeron.exceptions.AeronException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.node.capacity.DriverGuard;

/** What endangers the node's own data stops it; what the network does, does not. */
class FailStopTest {
    private static final String PART = "a part";

    private final List<Throwable> warnings = new ArrayList<>();
    private final FailStop failStop = new FailStop((part, error) -> warnings.add(error), cause -> "");

    static Stream<Throwable> ofTheNetwork() {
        return Stream.of(
                new InvalidChannelException(new UnknownHostException("node-2.test")),
                new NoRouteToHostException("Host is administratively prohibited"),
                new IOException("Message too long: fragmentation needed"),
                new AeronEvent("failed to send datagram"));
    }

    static Stream<Throwable> ofTheDisk() {
        return Stream.of(
                new ArchiveException("java.io.IOException - No space left on device", ArchiveException.STORAGE_SPACE),
                new ArchiveException("java.io.IOException - Input/output error", new IOException(), 0),
                new UncheckedIOException(new IOException("Read-only file system")));
    }

    static Stream<Throwable> ofAnything() {
        return Stream.of(
                new InternalError("a fault occurred in an unsafe memory access"), new AgentTerminationException());
    }

    @Test
    void shouldGoOnWhereOnlyTheBufferOfAClientHasGone() {
        Throwable gone = new NoSuchFileException("images/1.logbuffer");
        failStop.consensus(PART).onError(new AeronException("channel=aeron:udp?" + DriverGuard.OF_CLIENT, gone));
        assertNull(failStop.failure());

        failStop.consensus(PART).onError(new AeronException("channel=aeron:udp?alias=log", gone));
        assertSame(gone, failStop.failure().getCause().getCause());
    }

    @ParameterizedTest
    @MethodSource("ofTheNetwork")
    void shouldGoOnWhateverTheNetworkDoes(Throwable error) {
        failStop.network(PART).onError(error);

        assertNull(failStop.failure());
        assertEquals(List.of(error), warnings);
    }

    @ParameterizedTest
    @MethodSource({"ofTheDisk", "ofAnything"})
    void shouldStopWhereTheDiskFails(Throwable error) {
        failStop.tolerant(PART).onError(error);

        assertSame(error, failStop.failure().getCause());
    }

    @ParameterizedTest
    @MethodSource("ofAnything")
    void shouldStopWhereTheDriverCannotGoOn(Throwable error) {
        failStop.network(PART).onError(error);

        assertSame(error, failStop.failure().getCause());
    }

    @Test
    void shouldKeepTheFirstFailure() {
        IOException first = new IOException("first");

        failStop.fail(PART, first);
        failStop.fail(PART, new IOException("second"));

        assertSame(first, failStop.failure().getCause());
    }
}
