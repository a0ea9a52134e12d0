package org.tallystick.client.seal;

/** Thrown if a seal's key, checkpoint or proof is malformed, or fails verification. */
public final class SealException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception with a message for the user.
     *
     * @param message what is wrong
     */
    public SealException(String message) {
        super(message);
    }

    SealException(String message, Throwable cause) {
        super(message, cause);
    }
}
