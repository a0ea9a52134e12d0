package org.tallystick.client.clearing;

import java.math.BigInteger;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.DeleveragedDecoder;
import org.tallystick.codecs.events.PositionExpiredDecoder;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.Side;

/**
 * A position, or part of one, that the exchange has closed without a trade: by liquidation, deleveraging or expiry.
 * Numbers are integers without the decimal point, not ticks and lots: with two price decimals, 1005 means 10.05.
 *
 * @param accountId    the position's account
 * @param instrumentId the derivative's id
 * @param symbol       the derivative's symbol
 * @param cause        {@code CLOSE_OUT} for a liquidation, {@code DELEVERAGING}, or {@code EXPIRY}, which includes a
 *                     delisting
 * @param price        the closing price, without the decimal point
 * @param change       the change in quantity, without the decimal point; negative if a long was reduced
 * @param position     the quantity left, without the decimal point; negative for a short
 * @param charge       what the account paid to the insurance fund before any refund, in the smallest unit of the quote
 *                     asset; 0 unless the cause is {@code CLOSE_OUT}
 */
public record Liquidation(
        int accountId,
        int instrumentId,
        String symbol,
        PositionCause cause,
        long price,
        BigInteger change,
        BigInteger position,
        long charge) {
    /**
     * {@return a copy of a {@code LiquidationReport}}
     *
     * @param report a report from a session or a drop copy
     * @param symbol the derivative's symbol
     */
    public static Liquidation of(LiquidationReportDecoder report, String symbol) {
        return new Liquidation(
                report.accountId(),
                report.instrumentId(),
                symbol,
                report.positionCause(),
                report.price(),
                quantity(report, LiquidationReportDecoder.changeEncodingOffset()),
                quantity(report, LiquidationReportDecoder.positionEncodingOffset()),
                report.charge());
    }

    /**
     * {@return the liquidation that a {@code ClosedOut} event describes} Under version 3 of the rules, a liquidation
     * takes the whole position and all of the collateral.
     *
     * @param event  an event of any schema version
     * @param symbol the derivative's symbol
     */
    public static Liquidation of(ClosedOutDecoder event, String symbol) {
        boolean isStated = event.actingVersion() >= ClosedOutDecoder.closedSinceVersion();
        BigInteger before = quantity(event, ClosedOutDecoder.positionEncodingOffset());
        BigInteger closed = isStated ? quantity(event, ClosedOutDecoder.closedEncodingOffset()) : before;
        long backing =
                Position.wide(event, ClosedOutDecoder.backingEncodingOffset()).saturated();
        return new Liquidation(
                event.accountId(),
                event.instrumentId(),
                symbol,
                PositionCause.CLOSE_OUT,
                event.price(),
                closed.negate(),
                before.subtract(closed),
                isStated ? event.charge() : Math.max(0, backing));
    }

    /**
     * {@return the deleveraging that a {@code Deleveraged} event describes}
     *
     * @param event  the event
     * @param symbol the derivative's symbol
     */
    public static Liquidation of(DeleveragedDecoder event, String symbol) {
        BigInteger before = quantity(event, DeleveragedDecoder.positionEncodingOffset());
        BigInteger closed = quantity(event, DeleveragedDecoder.closedEncodingOffset());
        return new Liquidation(
                event.accountId(),
                event.instrumentId(),
                symbol,
                PositionCause.DELEVERAGING,
                event.price(),
                closed.negate(),
                before.subtract(closed),
                0);
    }

    /**
     * {@return the expiry that a {@code PositionExpired} event describes}
     *
     * @param event  the event
     * @param symbol the derivative's symbol
     */
    public static Liquidation of(PositionExpiredDecoder event, String symbol) {
        BigInteger before = quantity(event, PositionExpiredDecoder.positionEncodingOffset());
        return new Liquidation(
                event.accountId(),
                event.instrumentId(),
                symbol,
                PositionCause.EXPIRY,
                event.price(),
                before.negate(),
                BigInteger.ZERO,
                0);
    }

    /** {@return whether the position ended at the final price of an expiry or a delisting} */
    public boolean isExpiry() {
        return cause == PositionCause.EXPIRY;
    }

    /** {@return whether the position was reduced to absorb another account's liquidation (auto-deleveraging)} */
    public boolean isDeleveraging() {
        return cause == PositionCause.DELEVERAGING;
    }

    /** {@return the side of an equivalent fill: {@code SELL} if a long was reduced, {@code BUY} if a short was} */
    public Side side() {
        return change.signum() > 0 ? Side.BUY : Side.SELL;
    }

    private static BigInteger quantity(MessageDecoderFlyweight message, int fieldOffset) {
        return Position.wide(message, fieldOffset).toBigInteger();
    }
}
