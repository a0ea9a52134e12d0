package org.tallystick.perf.rig;

/** A peer cannot be reached any more: the round has failed, those of later turns need not. */
public final class PeerLostException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public PeerLostException(String message) {
        super(message);
    }

    public PeerLostException(String message, Throwable cause) {
        super(message, cause);
    }
}
