package org.tallystick.gateway.binary;

import org.tallystick.codecs.gateway.GoodbyeReason;
import org.tallystick.codecs.types.RejectReason;

/** Why the gateway ends a connection. */
record Goodbye(GoodbyeReason reason, RejectReason rejectReason, String text) {
    private static final int MAX_TEXT_LENGTH = 400;

    Goodbye {
        text = text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH)).replaceAll("[^ -~]", "?");
    }

    Goodbye(GoodbyeReason reason, String text) {
        this(reason, RejectReason.NONE, text);
    }

    static Goodbye rejected(RejectReason reason, String text) {
        return new Goodbye(GoodbyeReason.LOGON_REJECTED, reason, text);
    }

    /** False where the client is at fault, and would be again. */
    boolean invitesRetry() {
        return switch (reason) {
            case NOT_TLS, FRAME_TOO_LONG, BAD_FRAME, UNEXPECTED_MESSAGE, LOGON_REJECTED, WRONG_CERTIFICATE -> false;
            default -> true;
        };
    }
}
