package org.tallystick.node.internal;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.protocol.DataHeaderFlyweight;
import java.lang.reflect.Field;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.function.Consumer;
import org.agrona.nio.TransportPoller;

/**
 * The sockets of a media driver that one thread runs. Aeron has one selector for data and one for status messages. This joins
 * them, so that the thread can sleep until either kind arrives, and then read only the sockets that are ready.
 */
public final class DriverSockets implements AutoCloseable {
    private static final String CONTEXT = "io.aeron.driver.MediaDriver$Context";
    private static final String DATA_POLLER = "io.aeron.driver.media.DataTransportPoller";
    private static final String CONTROL_POLLER = "io.aeron.driver.media.ControlTransportPoller";

    private static final Lookups LOOKUPS = new Lookups();
    private static final Field DATA = LOOKUPS.field(CONTEXT, "dataTransportPoller", TransportPoller.class);
    private static final Field DATA_READER = LOOKUPS.field(DATA_POLLER, "selectorPoller", Consumer.class);
    private static final Field DATA_BYTES = LOOKUPS.field(DATA_POLLER, "totalBytesReceived", int.class);
    private static final Field DATAGRAM = LOOKUPS.field(DATA_POLLER, "dataMessage", DataHeaderFlyweight.class);
    private static final Field CONTROL = LOOKUPS.field(CONTEXT, "controlTransportPoller", TransportPoller.class);
    private static final Field CONTROL_READER = LOOKUPS.field(CONTROL_POLLER, "selectorPoller", Consumer.class);
    private static final Field CONTROL_BYTES = LOOKUPS.field(CONTROL_POLLER, "totalBytesReceived", int.class);
    private static final Field SELECTOR = LOOKUPS.field("org.agrona.nio.TransportPoller", "selector", Selector.class);

    public final Selector selector;

    /** What was last read from a socket that receives data. Nothing in it is checked. */
    public final DataHeaderFlyweight datagram;

    private final Poller data;
    private final Poller control;
    private final Selector replaced;

    /** Call it before the driver's first duty cycle. */
    public DriverSockets(MediaDriver.Context driver) {
        LOOKUPS.require();
        data = new Poller(Lookups.get(DATA, driver), DATA_READER, DATA_BYTES, true);
        control = new Poller(Lookups.get(CONTROL, driver), CONTROL_READER, CONTROL_BYTES, false);
        selector = Lookups.get(SELECTOR, data.aeron);
        datagram = Lookups.get(DATAGRAM, data.aeron);
        replaced = Lookups.get(SELECTOR, control.aeron);
        Lookups.set(SELECTOR, control.aeron, selector);
    }

    /** Whether a socket receives streams. The others send them, and receive status messages. */
    public static boolean receivesData(SelectionKey socket) {
        return !(socket.attachment() instanceof SendChannelEndpoint);
    }

    /** Passes one datagram to the driver and returns its length, or 0 if there was none. */
    public int read(SelectionKey socket) {
        return socket.isValid() ? (receivesData(socket) ? data : control).read(socket) : 0;
    }

    /** Call it before the driver closes, because each poller closes its selector. */
    @Override
    public void close() {
        Lookups.set(SELECTOR, control.aeron, replaced);
    }

    private static final class Poller {
        private final Object aeron;
        private final Consumer<SelectionKey> reader;
        private final Field bytes;

        Poller(Object aeron, Field readerField, Field bytes, boolean isOfData) {
            this.aeron = aeron;
            this.bytes = bytes;
            reader = Lookups.get(readerField, aeron);
            Consumer<SelectionKey> ownSocketsOnly = socket -> {
                if (receivesData(socket) == isOfData) {
                    reader.accept(socket);
                }
            };
            Lookups.set(readerField, aeron, ownSocketsOnly);
        }

        int read(SelectionKey socket) {
            long before = Lookups.getLong(bytes, aeron);
            reader.accept(socket);
            return (int) (Lookups.getLong(bytes, aeron) - before);
        }
    }
}
