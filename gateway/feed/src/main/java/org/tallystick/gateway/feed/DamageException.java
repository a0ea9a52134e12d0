package org.tallystick.gateway.feed;

import java.io.IOException;

/** Files of the history are not as they were written. */
final class DamageException extends IOException {
    private static final long serialVersionUID = 1;

    /** The newest segment that is in doubt; null for all. */
    final transient Segment segment;

    DamageException(Segment segment, String what) {
        this(segment, what, null);
    }

    DamageException(Segment segment, String what, Throwable cause) {
        super("the history is damaged: " + what, cause);
        this.segment = segment;
    }
}
