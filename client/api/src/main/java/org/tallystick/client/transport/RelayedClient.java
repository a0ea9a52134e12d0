package org.tallystick.client.transport;

import org.tallystick.codecs.InternalApi;

/**
 * The remote client on whose behalf a gateway holds an {@link AeronClusterLink}. The client, not the gateway, has the
 * key and controls the flow of messages.
 */
@InternalApi
public interface RelayedClient {
    /** Returns the client's encoded credentials, which open the logon. */
    byte[] hello();

    /** Returns the client's Aeron response channel, derived from the configured one. */
    String egressChannel(String configured);

    /** Receives a challenge or a rejection that the leader has sent for the client. */
    void onChallenge(byte[] challenge);

    /** Returns the client's answer to the last challenge; null until the answer has arrived. */
    byte[] response();

    /** Returns whether the client can accept a few more messages. If not, the messages wait at the leader. */
    boolean hasRoom();
}
