package org.tallystick.client;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.tallystick.client.transport.ClusterLink;

/** Reaches the constructor of a connection that needs no Aeron, no system clock and no entropy. */
public final class SimulatedConnections {
    private SimulatedConnections() {}

    public static ExchangeConnection open(
            ClusterLink.Factory link,
            IdleStrategy idle,
            NanoClock clock,
            EpochNanoClock wallClock,
            LongSupplier tokens,
            ConnectionListener listener) {
        return new ExchangeConnection(link, Duration.ofSeconds(10), idle, clock, wallClock, tokens, listener);
    }
}
