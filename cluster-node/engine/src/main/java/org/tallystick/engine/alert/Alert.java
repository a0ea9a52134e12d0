package org.tallystick.engine.alert;

import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.PriceCondition;
import org.tallystick.engine.market.Instrument;

/** A price alert, or the request for one; {@code alertState} in the schema says what each field means. */
public final class Alert {
    public final byte[] note = new byte[MessageLimits.MAX_DESCRIPTION_LENGTH];
    public long id;
    public long price;
    public long lastPrice;
    public int participantId;
    public int accountId;
    public int sessionId;
    public int instrumentId;
    public PriceCondition condition;

    /** Its place in the pool; reaches neither an event nor a snapshot. */
    int handle;

    boolean isReached() {
        return lastPrice != Instrument.NO_PRICE;
    }

    void copy(Alert from) {
        System.arraycopy(from.note, 0, note, 0, note.length);
        id = from.id;
        price = from.price;
        lastPrice = from.lastPrice;
        participantId = from.participantId;
        accountId = from.accountId;
        sessionId = from.sessionId;
        instrumentId = from.instrumentId;
        condition = from.condition;
    }
}
