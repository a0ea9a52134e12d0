package org.tallystick.engine.risk;

import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.Orders;

/** A rule that interrupts continuous matching before a trade at a price that is too far away. */
public interface PriceBand {
    /**
     * The worst price at which an aggressor may trade. It is asked once, before the aggressor's first trade.
     *
     * @return {@link Orders#NO_PRICE} where the instrument has no band
     */
    long furthestPrice(int instrumentId, boolean buy);

    /**
     * An aggressor could have traded beyond that price. It stays alive, unless its type or time in force ends it.
     *
     * @param price of the trade that did not happen
     * @return the phase that the instrument enters: a call phase or {@code HALTED}
     */
    TradingPhase interrupt(int instrumentId, long price);
}
