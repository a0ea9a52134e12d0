package org.tallystick.node.driver;

import io.aeron.Aeron;

/**
 * A media driver sends each of its Aeron clients the notices for all, about ten for each connection. Aeron reads one in a
 * round, and ends a client that falls too far behind.
 */
public final class DriverNotices {
    private static final int MOST = 16_384;

    private DriverNotices() {}

    /** Reads those that wait, on the client's own thread; returns the work done. */
    public static int readAll(Aeron client) {
        int work = 0;
        while (work < MOST && client.conductorAgentInvoker().invoke() > 0) {
            work++;
        }
        return work;
    }
}
