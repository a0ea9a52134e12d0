package org.tallystick.client.clearing;

import java.math.BigDecimal;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.RequestOutcome;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.types.RejectReason;

/** Thrown if the exchange has rejected a money command. Nothing was booked. */
public final class MoneyRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Why. */
    private final RejectReason reason;

    /** Null where the response states none. */
    private final BigDecimal most;

    /**
     * Creates an exception whose message explains a rejection.
     *
     * @param what    the command in words, such as "the withdrawal of 50 USD"
     * @param outcome the command's outcome, with the status {@code REFUSED}
     * @param asset   the asset of the command's amount; null if the command has no amount
     */
    public MoneyRefusedException(String what, RequestOutcome outcome, Asset asset) {
        this(what, outcome, asset, null);
    }

    /** The instrument is that of the command's price; null without one. */
    MoneyRefusedException(String what, RequestOutcome outcome, Asset asset, ClearedInstrument instrument) {
        super("the exchange rejected " + what + " (" + outcome.reason() + ")" + detail(outcome, asset)
                + nearest(outcome, instrument));
        reason = outcome.reason();
        most = most(outcome, asset);
    }

    private static BigDecimal most(RequestOutcome outcome, Asset asset) {
        boolean isStated = asset != null
                && "amount".equals(outcome.badField())
                && outcome.badFieldBound() != ExchangeCommands.ABSENT;
        return isStated ? asset.amount(outcome.badFieldBound()) : null;
    }

    private static String detail(RequestOutcome outcome, Asset asset) {
        BigDecimal most = most(outcome, asset);
        if (outcome.reason() == RejectReason.STALE_PRICE) {
            return ": the price of one of the account's positions is in doubt"
                    + (most == null ? "" : ", so the amount may be at most " + asset.text(most));
        }
        if (most != null) {
            return ": the amount may be at most " + asset.text(most);
        }
        if (outcome.reason() == RejectReason.UNSUPPORTED_RULES) {
            return ": its rules are too old for it; run 'tally cluster upgrade'";
        }
        if (outcome.reason() == RejectReason.REFERENCE_TOO_OLD) {
            return ": a payment with this reference was booked before; the statement shows whether it was this one";
        }
        if (outcome.reason() == RejectReason.PRICE_JUMP) {
            return "rate".equals(outcome.badField())
                    ? ": the rate is beyond the price guard; pay it in parts if it is right"
                    : ": the price guard holds a price; confirm that one if it is right";
        }
        return outcome.badField() == null ? "" : ": check " + outcome.badField();
    }

    private static String nearest(RequestOutcome outcome, ClearedInstrument instrument) {
        long bound = outcome.badFieldBound();
        if (instrument == null || bound == ExchangeCommands.ABSENT || outcome.reason() == RejectReason.PRICE_OFF_TICK) {
            return "";
        }
        BigDecimal value = switch (outcome.badField()) {
            case "price" -> instrument.price(bound);
            case "rate" -> BigDecimal.valueOf(bound, FieldKind.RATE_DECIMALS).stripTrailingZeros();
            case "maxJump" -> Safeguards.percent(bound);
            default -> BigDecimal.valueOf(bound);
        };
        return "; the limit is " + value.toPlainString();
    }

    /** {@return why the exchange rejected the command} */
    public RejectReason reason() {
        return reason;
    }

    /** {@return the largest amount that the exchange would have accepted; null if the rejection states none} */
    public BigDecimal most() {
        return most;
    }
}
