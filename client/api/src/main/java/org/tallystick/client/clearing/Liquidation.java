package org.tallystick.client.clearing;

import java.math.BigInteger;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.DeleveragedDecoder;
import org.tallystick.codecs.events.PositionExpiredDecoder;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.Side;

/**
 * The exchange has closed a position, or a part of it, without a trade. Numbers are in the smallest unit of the instrument's
 * decimals, or of its quote asset.
 *
 * @param accountId    whose position it is
 * @param instrumentId of the derivative
 * @param symbol       of the derivative
 * @param cause        {@code CLOSE_OUT} for a liquidation, {@code DELEVERAGING}, or {@code EXPIRY}, also for a delisting
 * @param price        at which it was closed
 * @param change       negative where a long was reduced
 * @param position     what is left, negative for a short
 * @param charge       what the account paid to the insurance fund, before any refund; 0 unless it was liquidated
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
     * {@return a copy of a report}
     *
     * @param report of a session or a drop copy
     * @param symbol of its instrument
     */
    public static Liquidation of(LiquidationReportDecoder report, String symbol) {
        return new Liquidation(
                report.accountId(),
                report.instrumentId(),
                symbol,
                report.positionCause(),
                report.price(),
                Position.wide(report, LiquidationReportDecoder.changeEncodingOffset())
                        .toBigInteger(),
                Position.wide(report, LiquidationReportDecoder.positionEncodingOffset())
                        .toBigInteger(),
                report.charge());
    }

    /**
     * {@return a liquidation} Under version 3 of the rules it takes the whole position and all its collateral.
     *
     * @param event  of either version
     * @param symbol of its instrument
     */
    public static Liquidation of(ClosedOutDecoder event, String symbol) {
        boolean isStated = event.actingVersion() >= ClosedOutDecoder.closedSinceVersion();
        BigInteger before =
                Position.wide(event, ClosedOutDecoder.positionEncodingOffset()).toBigInteger();
        BigInteger closed = isStated
                ? Position.wide(event, ClosedOutDecoder.closedEncodingOffset()).toBigInteger()
                : before;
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
     * {@return a deleveraging}
     *
     * @param event  of the event stream
     * @param symbol of its instrument
     */
    public static Liquidation of(DeleveragedDecoder event, String symbol) {
        BigInteger before = Position.wide(event, DeleveragedDecoder.positionEncodingOffset())
                .toBigInteger();
        BigInteger closed =
                Position.wide(event, DeleveragedDecoder.closedEncodingOffset()).toBigInteger();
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
     * {@return an expiry}
     *
     * @param event  of the event stream
     * @param symbol of its instrument
     */
    public static Liquidation of(PositionExpiredDecoder event, String symbol) {
        BigInteger before = Position.wide(event, PositionExpiredDecoder.positionEncodingOffset())
                .toBigInteger();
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

    /** {@return whether it ended at the final price of an expiry or a delisting} */
    public boolean isExpiry() {
        return cause == PositionCause.EXPIRY;
    }

    /** {@return whether it was closed against another account's liquidated position, and not for lack of margin} */
    public boolean isDeleveraging() {
        return cause == PositionCause.DELEVERAGING;
    }

    /** {@return the side of the fill that would change the position alike} */
    public Side side() {
        return change.signum() > 0 ? Side.BUY : Side.SELL;
    }
}
