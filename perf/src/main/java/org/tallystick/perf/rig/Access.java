package org.tallystick.perf.rig;

import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.access.ClientKey;

/** How a client reaches nodes; endpoints and key are null over shared memory, and {@code idle} drives an embedded node. */
public record Access(
        String aeronFolder,
        String ingressChannel,
        String ingressEndpoints,
        String egressChannel,
        int egressStreamId,
        IdleStrategy idle,
        ClientKey key) {}
