package org.tallystick.client.trading;

import org.tallystick.codecs.types.Side;

/**
 * A fill that an operator has cancelled (a trade bust). The order is unchanged, and the order's {@link Dialog} still
 * counts the fill, so a program that keeps a position must reverse the fill itself. Price and quantity are in the
 * instrument's smallest units.
 *
 * @param dialogId the {@link Dialog#id} of the order, which may have ended; 0 if the trader does not know the order
 * @param fee      the fill's fee, which is refunded, in the smallest unit of the quote asset; negative for a rebate that is
 *                 taken back. {@link Dialog#ABSENT} before version 7 of the rules
 */
public record Bust(
        String symbol,
        long tradeId,
        Side side,
        long price,
        long quantity,
        int accountId,
        long orderId,
        long dialogId,
        long fee) {}
