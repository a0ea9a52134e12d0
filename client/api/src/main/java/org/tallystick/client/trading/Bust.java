package org.tallystick.client.trading;

import org.tallystick.codecs.types.Side;

/**
 * A trade of an order that an operator has cancelled. The order is unchanged: its {@link OrderDialog} still counts the
 * fill.
 *
 * @param dialogId of the order, which may have ended; 0 where it is forgotten, or was never known to this client
 */
public record Bust(
        String symbol,
        long tradeId,
        Side side,
        long price,
        long quantity,
        int accountId,
        long orderId,
        long dialogId) {}
