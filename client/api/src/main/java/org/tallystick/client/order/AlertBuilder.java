package org.tallystick.client.order;

import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.AlertCancelRequestEncoder;
import org.tallystick.codecs.entry.NewAlertEncoder;
import org.tallystick.codecs.types.PriceCondition;

/**
 * Sets and cancels price alerts. The answer is an {@code AlertReport} with the alert's id, or a {@code BusinessMessageReject}.
 *
 * <pre>{@code
 * session.alert().on(ABC).whenAtOrAbove(10_50).note("breakout").send();
 * session.alert().cancel(alertId);
 * }</pre>
 *
 * <p>A session has one builder and allocates nothing for an alert.
 */
public final class AlertBuilder {
    private final MessageSender sender;
    private final NewAlertEncoder alert = new NewAlertEncoder();
    private final AlertCancelRequestEncoder cancel = new AlertCancelRequestEncoder();
    private int accountId;
    private boolean isAccountStated;
    private int instrumentId;
    private PriceCondition condition;
    private long price;
    private CharSequence note;

    /** For the library; a program takes the builder of its session. */
    public AlertBuilder(MessageSender sender) {
        this.sender = sender;
    }

    /** Forgets everything. */
    public AlertBuilder begin(int defaultAccountId) {
        accountId = defaultAccountId;
        isAccountStated = false;
        instrumentId = 0;
        condition = null;
        note = "";
        return this;
    }

    /** The account, in place of the session's default. Without it, a cancel reaches all accounts of the participant. */
    public AlertBuilder account(int accountId) {
        this.accountId = accountId;
        isAccountStated = true;
        return this;
    }

    /** The instrument to watch. */
    public AlertBuilder on(int instrumentId) {
        this.instrumentId = instrumentId;
        return this;
    }

    /** Triggers when the market reaches this price, from the side of the last trade price. */
    public AlertBuilder when(long price) {
        return when(PriceCondition.FROM_LAST_PRICE, price);
    }

    /** Triggers with a trade at this price or a higher one. */
    public AlertBuilder whenAtOrAbove(long price) {
        return when(PriceCondition.AT_OR_ABOVE, price);
    }

    /** Triggers with a trade at this price or a lower one. */
    public AlertBuilder whenAtOrBelow(long price) {
        return when(PriceCondition.AT_OR_BELOW, price);
    }

    /** States condition and price. */
    public AlertBuilder when(PriceCondition condition, long price) {
        this.condition = condition;
        this.price = price;
        return this;
    }

    /** Up to 40 printable ASCII characters that its reports repeat. Anything else is an {@link IllegalArgumentException}. */
    public AlertBuilder note(CharSequence note) {
        boolean fits = note.length() <= MessageLimits.MAX_DESCRIPTION_LENGTH;
        for (int i = 0; fits && i < note.length(); i++) {
            fits = note.charAt(i) >= ' ' && note.charAt(i) <= '~';
        }
        if (!fits) {
            throw new IllegalArgumentException("the note '" + note + "' must be printable ASCII of at most "
                    + MessageLimits.MAX_DESCRIPTION_LENGTH + " characters");
        }
        this.note = note;
        return this;
    }

    /**
     * Sets the alert. After a negative result nothing was sent, and the call can be repeated.
     *
     * @return clientSeq or a negative result
     * @throws IllegalStateException where it has no instrument or no condition
     */
    public long send() {
        if (instrumentId == 0 || condition == null) {
            throw new IllegalStateException("an alert needs on(instrument) and when(price)");
        }
        long result = sender.begin(alert);
        if (result < 0) {
            return result;
        }
        alert.accountId(accountId)
                .price(price)
                .instrumentId(instrumentId)
                .condition(condition)
                .note(note);
        return sender.send(alert);
    }

    /** Cancels an alert; returns the clientSeq or a negative result. */
    public long cancel(long alertId) {
        long result = sender.begin(cancel);
        if (result < 0) {
            return result;
        }
        cancel.accountId(isAccountStated ? accountId : AlertCancelRequestEncoder.accountIdNullValue())
                .alertId(alertId);
        return sender.send(cancel);
    }
}
