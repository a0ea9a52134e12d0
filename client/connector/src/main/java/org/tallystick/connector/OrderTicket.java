package org.tallystick.connector;

import java.util.Objects;
import org.tallystick.client.trading.Dialog;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;

/**
 * An order to be placed. Price and quantity are in the smallest unit of the instrument's decimals.
 *
 * @param price the limit; {@link Dialog#ABSENT} for a market order
 */
public record OrderTicket(
        String symbol,
        Side side,
        long quantity,
        long price,
        TimeInForce timeInForce,
        boolean isPostOnly,
        boolean isReduceOnly) {
    public OrderTicket {
        Objects.requireNonNull(symbol, "symbol");
        Objects.requireNonNull(side, "side");
        Objects.requireNonNull(timeInForce, "timeInForce");
    }

    /** A limit order for the day. */
    public static OrderTicket limit(String symbol, Side side, long quantity, long price) {
        return new OrderTicket(symbol, side, quantity, price, TimeInForce.DAY, false, false);
    }

    public static OrderTicket market(String symbol, Side side, long quantity) {
        return new OrderTicket(symbol, side, quantity, Dialog.ABSENT, TimeInForce.IOC, false, false);
    }

    public OrderTicket timeInForce(TimeInForce value) {
        return new OrderTicket(symbol, side, quantity, price, value, isPostOnly, isReduceOnly);
    }

    public OrderTicket postOnly() {
        return new OrderTicket(symbol, side, quantity, price, timeInForce, true, isReduceOnly);
    }

    /** It shrinks and ends with the opposite position in a derivative. One that can rest needs version 4 of the rules. */
    public OrderTicket reduceOnly() {
        return new OrderTicket(symbol, side, quantity, price, timeInForce, isPostOnly, true);
    }
}
