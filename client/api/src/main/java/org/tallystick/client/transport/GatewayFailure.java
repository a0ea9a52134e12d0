package org.tallystick.client.transport;

import java.io.IOException;
import org.tallystick.client.access.AccessRefusedException;

/** The end of a connection to a gateway, where it is known what another attempt would bring. */
final class GatewayFailure extends IOException {
    private static final long serialVersionUID = 1;

    enum Kind {
        /** Another attempt may succeed. */
        PASSING,
        /** The gateway or the exchange is at capacity. */
        FULL,
        /** The exchange runs without a feed process. */
        NO_HISTORY,
        /** The wrong certificate, protocol or cluster, until an operator corrects it. */
        MISCONFIGURED,
        /** The gateway says that the same attempt would fail again. */
        REJECTED
    }

    final Kind kind;

    GatewayFailure(Kind kind, String text, Throwable cause) {
        super(text, cause);
        this.kind = kind;
    }

    static GatewayFailure misconfigured(String text, Throwable cause) {
        return new GatewayFailure(Kind.MISCONFIGURED, text, cause);
    }

    static GatewayFailure of(AccessRefusedException refusal) {
        return new GatewayFailure(Kind.REJECTED, refusal.getMessage(), refusal);
    }

    /** Null unless the logon was rejected. */
    AccessRefusedException refusal() {
        return getCause() instanceof AccessRefusedException refusal ? refusal : null;
    }
}
