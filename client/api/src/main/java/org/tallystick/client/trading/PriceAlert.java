package org.tallystick.client.trading;

import org.tallystick.codecs.types.AlertStatus;
import org.tallystick.codecs.types.PriceCondition;

/** An alert as the exchange last reported it. The trade price is the one that triggered it, and absent before. */
public record PriceAlert(
        long alertId,
        String symbol,
        int accountId,
        PriceCondition condition,
        long price,
        String note,
        AlertStatus status,
        long tradePrice) {}
