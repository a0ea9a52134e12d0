package org.tallystick.archive.proof;

/** A seal cannot give what was asked of it. The message names no file, so that a gateway may pass it on. */
public final class NoProofException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /** Why not. */
    public enum Reason {
        NO_SEAL,
        NOT_SEALED_YET,
        UNKNOWN_CHECKPOINT,
        NO_TRADE,
        EVENTS_PURGED,
        SEAL_MISMATCH,
        UNAVAILABLE
    }

    private final Reason reason;

    public NoProofException(Reason reason, String message) {
        this(reason, message, null);
    }

    public NoProofException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
