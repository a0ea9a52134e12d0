package org.tallystick.engine.risk;

import org.tallystick.codecs.types.AggressorSide;

/** What follows from a trade besides the fills, such as a booking in a ledger. It cannot reject the trade. */
public interface TradeEffect {
    /**
     * Two orders traded, in continuous matching or in an uncross. The trade's event follows this call.
     *
     * @param buy       handle of an order, as it stands after the trade
     * @param sell      handle of the other
     * @param aggressor the side that took liquidity; {@code NONE} in an uncross
     */
    void onTrade(long tradeId, long price, long quantity, int buy, int sell, AggressorSide aggressor);
}
