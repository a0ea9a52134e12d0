package org.tallystick.client.clearing;

import java.math.BigDecimal;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;

/**
 * The money that a new order would need, computed locally by the rules of the exchange's funds check. Trading blocks,
 * risk limits and capacity limits are not checked.
 *
 * <p>The exchange may still reject an order that passes here. A {@link ListedLedger} has only the sums of an account's
 * orders, and passes a reducing order if the other orders' limit prices or flags would decide; a {@link LedgerReplica}
 * knows those. Neither knows the money that {@linkplain LedgerView#staleLock quotes beyond the band of a future} lock
 * ({@code STALE_PRICE}).
 *
 * @param quantity  the order's quantity; for a reduce-only order, capped at the position
 * @param quote     the asset of the value and the fees
 * @param value     the value of the quantity at the order's price
 * @param takerFee  the fee if the order fills as a taker, at that price
 * @param makerFee  the fee if the order fills as a maker; if negative, the largest possible rebate
 * @param asset     the asset of {@code needed} and {@code available}: the base asset for a spot sell, otherwise the
 *                  quote asset
 * @param needed    the amount that goes on hold (spot), or by which the margin rises (derivative)
 * @param available the account's available balance with the order resting; may be negative
 * @param reason    {@code NONE} if the order would pass; otherwise {@code INSUFFICIENT_FUNDS}, {@code NOT_REDUCING},
 *                  {@code NO_REFERENCE_PRICE}, {@code STALE_PRICE}, {@code EXPIRED} or {@code UNSUPPORTED}
 */
public record OrderCost(
        BigDecimal quantity,
        Asset quote,
        BigDecimal value,
        BigDecimal takerFee,
        BigDecimal makerFee,
        Asset asset,
        BigDecimal needed,
        BigDecimal available,
        RejectReason reason) {
    /**
     * {@return the cost of a new order; null if the instrument is unknown or not cleared} Nothing is sent.
     *
     * @param ledger       a ledger that has the account's balances and positions
     * @param accountId    the account that would enter the order
     * @param instrumentId the order's instrument
     * @param side         buy or sell
     * @param quantity     a positive multiple of the lot size
     * @param price        the limit price; for a market order without a protection price, the best opposite price
     * @param isReduceOnly whether the order is reduce-only
     * @throws IllegalArgumentException if the quantity or price is not a positive multiple of the lot or tick size
     */
    public static OrderCost of(
            LedgerView ledger,
            int accountId,
            int instrumentId,
            Side side,
            BigDecimal quantity,
            BigDecimal price,
            boolean isReduceOnly) {
        ClearedInstrument instrument = ledger.instrumentFor(accountId, instrumentId);
        if (instrument == null) {
            return null;
        }
        if (quantity.signum() <= 0 || price.signum() <= 0) {
            throw new IllegalArgumentException(
                    "quantity and price must be positive, but are " + quantity + " and " + price);
        }
        return new MoneyCheck(ledger, accountId, instrument, side == Side.BUY, instrument.ticks(price))
                .of(instrument.lots(quantity), isReduceOnly);
    }

    /** {@return whether the order would pass the funds check; if not, {@link #reason} says why} */
    public boolean passes() {
        return reason == RejectReason.NONE;
    }

    /** {@return how much of the {@link #asset} the account lacks; 0 unless the reason is {@code INSUFFICIENT_FUNDS}} */
    public BigDecimal shortfall() {
        return reason == RejectReason.INSUFFICIENT_FUNDS ? available.negate() : asset.amount(0);
    }
}
