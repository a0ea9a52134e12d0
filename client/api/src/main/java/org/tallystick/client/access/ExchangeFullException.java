package org.tallystick.client.access;

import io.aeron.exceptions.TimeoutException;

/**
 * The leader has rejected a connection because it does not fit, or because its participant has used up its quota. As after
 * any other {@link TimeoutException}, a later attempt may succeed.
 */
public final class ExchangeFullException extends TimeoutException {
    private static final long serialVersionUID = 1;

    /** The reason, without the category that Aeron puts before a message. */
    private final String reason;

    /**
     * A rejection.
     *
     * @param reason in the leader's words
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
