package org.tallystick.client.access;

import io.aeron.exceptions.TimeoutException;

/**
 * Signals that the exchange has rejected a connection for lack of capacity, or because the participant has used up a
 * quota. As after any other {@link TimeoutException}, a later attempt may succeed.
 */
public final class ExchangeFullException extends TimeoutException {
    private static final long serialVersionUID = 1;

    /** The reason, without the category that Aeron puts before a message. */
    private final String reason;

    /**
     * Creates the exception for a rejected connection.
     *
     * @param reason the exchange's explanation, which becomes the message
     */
    public ExchangeFullException(String reason) {
        super(reason);
        this.reason = reason;
    }

    @Override
    public String getMessage() {
        return reason;
    }
}
