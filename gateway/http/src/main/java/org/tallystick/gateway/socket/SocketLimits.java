package org.tallystick.gateway.socket;

import java.time.Duration;

/**
 * The bounds of the WebSocket.
 *
 * @param pendingBytes  in writes under way, above which snapshots wait and stuck readers are closed
 * @param writeTimeout  after which a write means a slow reader
 * @param pongTimeout   of silence from the client
 * @param resumeTimeout for which a gateway waits for the event that a reader has
 */
public record SocketLimits(
        int connections, long pendingBytes, Duration writeTimeout, Duration pongTimeout, Duration resumeTimeout) {
    public static final SocketLimits DEFAULT =
            new SocketLimits(2_000, 64 << 20, Duration.ofSeconds(30), Duration.ofSeconds(60), Duration.ofSeconds(10));

    static final int SUBSCRIPTIONS = 200;
    static final int REQUEST_BYTES = 4_096;
    static final int UNANSWERED_BYTES = 32_768;
    static final int REQUESTS_A_SECOND = 50;
    static final int REQUEST_BURST = 500;
    /** With so many orders whose answers are not written, a socket is not read. */
    static final int ORDERS_UNDER_WAY = 256;
    /** Left alone, the kernel would hold megabytes of stale updates for each slow reader. */
    static final int SEND_BUFFER_BYTES = 128 << 10;
}
