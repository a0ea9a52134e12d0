package org.tallystick.gateway.fix.message;

import quickfix.Message;
import quickfix.field.MsgType;
import quickfix.field.QuoteResponseLevel;

/** QuoteResponseLevel(301): which acknowledgements a MassQuote or QuoteCancel asks for. The ordinal is the tag's value. */
public enum ResponseLevel {
    NONE,
    ONLY_NEGATIVE,
    EACH,
    /** The request lacks the tag, and is always acknowledged. */
    UNSTATED;

    /** {@link #UNSTATED} for a request of any other type. */
    public static ResponseLevel of(Message request) {
        String type = FixFields.typeOf(request);
        long value = FixFields.number(request, QuoteResponseLevel.FIELD);
        boolean isOfQuotes = MsgType.MASS_QUOTE.equals(type) || MsgType.QUOTE_CANCEL.equals(type);
        return isOfQuotes && value >= 0 && value < UNSTATED.ordinal() ? values()[(int) value] : UNSTATED;
    }

    /** Whether an acknowledgement is sent. A negative one rejects at least one side. */
    public boolean acknowledges(boolean isNegative) {
        return this != NONE && (isNegative || this != ONLY_NEGATIVE);
    }

    /** Adds the tag to an acknowledgement, if the request had it. */
    FixBody echo(FixBody acknowledgement) {
        return this == UNSTATED ? acknowledgement : acknowledgement.add(QuoteResponseLevel.FIELD, ordinal());
    }
}
