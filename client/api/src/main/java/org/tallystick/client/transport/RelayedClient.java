package org.tallystick.client.transport;

import org.tallystick.codecs.InternalApi;

/** The remote client for which a gateway holds an {@link AeronClusterLink}. It has the key, and sets the pace. */
@InternalApi
public interface RelayedClient {
    /** Its credentials. */
    byte[] hello();

    /** Its response channel, derived from the configured one. */
    String egressChannel(String configured);

    /** The leader has sent a challenge or a rejection. */
    void onChallenge(byte[] challenge);

    /** Its answer to the last challenge; null until that has come. */
    byte[] response();

    /** Whether it can take another few messages. The others wait at the leader. */
    boolean hasRoom();
}
