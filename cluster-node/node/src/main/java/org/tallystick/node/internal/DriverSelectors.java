package org.tallystick.node.internal;

import io.aeron.driver.MediaDriver;
import java.lang.reflect.Field;
import java.nio.channels.Selector;
import org.agrona.nio.TransportPoller;

/** The selectors of a running media driver, in which its thread can sleep until a datagram arrives. Clients use them too. */
public final class DriverSelectors {
    private static final String CONTEXT = "io.aeron.driver.MediaDriver$Context";

    private static final Lookups LOOKUPS = new Lookups();
    private static final Field DATA = LOOKUPS.field(CONTEXT, "dataTransportPoller", TransportPoller.class);
    private static final Field CONTROL = LOOKUPS.field(CONTEXT, "controlTransportPoller", TransportPoller.class);
    private static final Field SELECTOR = LOOKUPS.field("org.agrona.nio.TransportPoller", "selector", Selector.class);

    private DriverSelectors() {}

    public static Selector ofReceiver(MediaDriver.Context driver) {
        return selectorOf(DATA, driver);
    }

    public static Selector ofSender(MediaDriver.Context driver) {
        return selectorOf(CONTROL, driver);
    }

    private static Selector selectorOf(Field poller, MediaDriver.Context driver) {
        LOOKUPS.require();
        return Lookups.get(SELECTOR, Lookups.get(poller, driver));
    }
}
