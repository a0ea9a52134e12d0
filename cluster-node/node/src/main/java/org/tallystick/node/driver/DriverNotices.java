package org.tallystick.node.driver;

import io.aeron.Aeron;

/**
 * Drains the notices that a media driver broadcasts to all Aeron clients, about ten for each connection. Aeron reads
 * one notice in a duty cycle, and closes a client that falls too far behind.
 */
public final class DriverNotices {
    private static final int MOST = 16_384;

    private DriverNotices() {}

    /** Reads the pending notices, on the thread that runs the client. Returns the work count. */
    public static int readAll(Aeron client) {
        int work = 0;
        while (work < MOST && client.conductorAgentInvoker().invoke() > 0) {
            work++;
        }
        return work;
    }
}
