package org.tallystick.node.driver;

import io.aeron.driver.MediaDriver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.channels.Selector;
import org.agrona.nio.TransportPoller;

/**
 * Waits for a datagram on the sockets from which a media driver receives streams, and leaves it there. It uses the driver's
 * own selector, since a second one would keep closed sockets bound. For the thread that drives the driver.
 */
public final class DatagramWait {
    private final Selector selector;

    public DatagramWait(MediaDriver.Context driver) {
        Field poller = AeronFields.of("driver.MediaDriver$Context", "dataTransportPoller");
        selector = AeronFields.get(AeronFields.of(TransportPoller.class, "selector"), AeronFields.get(poller, driver));
    }

    /** Returns at once where one has come already. */
    public void await(long timeoutMs) {
        try {
            selector.select(key -> {}, timeoutMs);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
