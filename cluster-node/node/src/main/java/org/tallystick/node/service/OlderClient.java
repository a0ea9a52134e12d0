package org.tallystick.node.service;

import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.internal.MessageVersions;
import org.tallystick.codecs.internal.StatedSchema;
import org.tallystick.codecs.keys.KeyPrincipal;

/**
 * The range of schema versions that a connection's client may have, if that is not the newest. The releases that state none
 * connect and attach with the same bytes, so only a key or a newer message rules the older ones out. No replicated state.
 */
final class OlderClient {
    /** The schema version that brought keys. */
    private static final int KEYS = 1;

    private int least;
    private final int greatest;

    private OlderClient(int least, int greatest) {
        this.least = least;
        this.greatest = greatest;
    }

    /** Null for a node, and for a client that reads all that this release sends. */
    static OlderClient of(String responseChannel, byte[] principal) {
        int stated = StatedSchema.of(responseChannel);
        if (stated >= Rules.NEWEST.schemaVersion()
                || NodePrincipal.isReserved(new String(principal, StandardCharsets.US_ASCII))) {
            return null;
        }
        if (stated != StatedSchema.NONE) {
            return new OlderClient(stated, stated);
        }
        boolean hasKey = KeyPrincipal.decode(new UnsafeBuffer(principal), 0, principal.length) != null;
        return new OlderClient(hasKey ? KEYS : 0, MessageVersions.LAST_UNSTATED);
    }

    int least() {
        return least;
    }

    int greatest() {
        return greatest;
    }

    /** A client knows the template and the values of what it sends. The bytes are not validated yet. */
    void onSent(DirectBuffer message) {
        if (least < greatest) {
            MessageVersions versions = MessageVersions.orderEntry();
            int length = message.capacity();
            int shown = Math.max(versions.ofTemplate(message, 0, length), versions.ofValues(message, 0, length));
            if (shown != MessageVersions.UNKNOWN) {
                least = Math.max(least, Math.min(shown, greatest));
            }
        }
    }

    /**
     * Takes a kept report in place of what the client sent before a snapshot. The templates of version 1 go only to a session
     * that has sent a request of that version.
     */
    void onKeptReport(DirectBuffer report) {
        if (least < greatest && MessageVersions.orderEntry().ofTemplate(report, 0, report.capacity()) == 1) {
            least = Math.max(least, 1);
        }
    }
}
