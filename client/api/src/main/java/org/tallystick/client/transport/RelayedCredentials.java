package org.tallystick.client.transport;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.security.CredentialsSupplier;
import java.lang.reflect.Method;

/**
 * Lets a challenge be answered later, without a waiting thread. Aeron wants the answer at once, but sends it only in its
 * next poll. So it gets an empty one, which is replaced before that poll.
 */
final class RelayedCredentials implements CredentialsSupplier {
    private final RelayedClient client;
    private boolean isChallenged;

    RelayedCredentials(RelayedClient client) {
        this.client = client;
    }

    @Override
    public byte[] encodedCredentials() {
        return client.hello();
    }

    @Override
    public byte[] onChallenge(byte[] challenge) {
        isChallenged = true;
        client.onChallenge(challenge);
        return new byte[0];
    }

    /** Hands over the response if it has come. Returns whether the attempt may be polled. */
    @SuppressWarnings("PMD.AvoidAccessibilityAlteration") // Aeron has no public way.
    boolean prepare(AeronCluster.AsyncConnect connect) {
        byte[] response = isChallenged ? client.response() : null;
        if (response != null) {
            isChallenged = false;
            try {
                Method replace =
                        AeronCluster.AsyncConnect.class.getDeclaredMethod("prepareChallengeResponse", byte[].class);
                replace.setAccessible(true);
                replace.invoke(connect, (Object) response);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("this version of Aeron cannot relay a logon", e);
            }
        }
        return !isChallenged;
    }
}
