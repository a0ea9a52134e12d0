package org.tallystick.client.trading;

import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.protection.Refusal;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TerminationReason;

/** A request was refused, was not sent, or got no answer. The message says which. */
public final class TradingException extends RuntimeException {
    /** Follows the name of a request that was pending when a wait failed. */
    static final String GIVEN_UP = " was given up after a wait had failed, and will never be applied";

    private static final long serialVersionUID = 1;

    private final RejectReason reason;
    private final transient Refusal refusal;

    TradingException(String message) {
        this(message, null);
    }

    TradingException(String message, RejectReason reason) {
        this(message, reason, null);
    }

    TradingException(String message, RejectReason reason, Refusal refusal) {
        super((reason == null || message.contains(reason.name()) ? message : message + " (" + reason + ")")
                + meaningOf(reason));
        this.reason = reason;
        this.refusal = refusal;
    }

    private static String meaningOf(RejectReason reason) {
        return reason == RejectReason.SITE_CLOSED || reason == RejectReason.SITE_RETIRED
                ? ". " + WireSchema.orderEntry().meaningOf("RejectReason", reason.name())
                : "";
    }

    /** For what a builder returned, where that names no dialog. */
    static TradingException ofResult(long result) {
        if (result >= 0) {
            return new TradingException(
                    result == Trader.IGNORED
                            ? "not sent: the order is not live, or is being cancelled"
                            : "the order (dialog) " + result + " is unknown or forgotten",
                    RejectReason.UNKNOWN_ORDER);
        }
        if (result == ExchangeSession.BACK_PRESSURED) {
            return new TradingException("not sent: maxHeld requests are waiting; poll, and try again");
        }
        return new TradingException(
                result == ExchangeSession.CLOSED
                        ? "not sent: the session has ended"
                        : "not sent: the exchange is not connected; try again when the trader is ready");
    }

    /** Why the exchange refused; null if it did not. */
    public RejectReason reason() {
        return reason;
    }

    /** What the limit, block, collar or check of money says that refused; null for other reasons. */
    public Refusal refusal() {
        return refusal;
    }

    /** What follows the name of a session that could not attach. */
    static String rejected(RejectReason reason) {
        return "was rejected"
                + switch (reason) {
                    case NO_GENESIS -> ": the exchange is empty; add an instrument and a participant first";
                    case UNKNOWN_PARTICIPANT, NOT_AUTHORIZED -> ": check the participant's name and key";
                    default -> "";
                };
    }

    /** The same for one that the exchange has ended. */
    static String ended(TerminationReason reason) {
        return "has ended: " + reason
                + switch (reason) {
                    case SUPERSEDED -> "; another program uses its name";
                    case ACCESS_ENDED -> "; its participant was closed, or this connection may no longer act for it";
                    default -> "";
                };
    }

    /** The same, with what has ended the connection. */
    static String ended(TerminationReason reason, ExchangeConnection connection) {
        RuntimeException cause = connection.isOpen() ? null : connection.lastFailure();
        return ended(reason) + (cause == null ? "" : ": " + cause.getMessage());
    }
}
