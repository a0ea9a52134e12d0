package org.tallystick.client.seal;

/** A key, checkpoint or proof is malformed, or does not prove what it claims. */
public final class SealException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /**
     * Describes the failure.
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
