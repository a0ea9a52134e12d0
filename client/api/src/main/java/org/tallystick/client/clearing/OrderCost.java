package org.tallystick.client.clearing;

import java.math.BigDecimal;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;

/**
 * What a new order would need, by the exchange's own funds check. Trading blocks, risk limits and capacity limits are
 * not checked. A {@link ListedLedger} has only the sums of an account's orders. Where their limits or flags decide
 * whether an order may reduce a position, it lets the order pass; a {@link LedgerReplica} knows them. Neither knows the
 * money that {@linkplain LedgerView#staleLock quotes beyond the band of a future} lock, so the exchange may reject with {@code
 * STALE_PRICE} an order that passes here.
 *
 * @param quantity  of the order; that of a reduce-only order is cut to the position
 * @param quote     the asset of value and fees
 * @param value     of the quantity at the price
 * @param takerFee  if it takes everything in one trade at that price
 * @param makerFee  if it is taken in one trade; negative for the most that a rebate can be
 * @param asset     of the next two figures: the base asset for a spot sell, else the quote asset
 * @param needed    what goes on hold, or what the margin rises by
 * @param available the account's available money with the order resting; it may be negative
 * @param reason    {@code NONE} if it would pass; else {@code INSUFFICIENT_FUNDS}, {@code NOT_REDUCING}, {@code
 *                  NO_REFERENCE_PRICE}, {@code STALE_PRICE}, {@code EXPIRED} or {@code UNSUPPORTED}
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
     * {@return the cost of an order; null where the instrument is not cleared}
     *
     * @param ledger       that has the account
     * @param accountId    the account
     * @param instrumentId the instrument
     * @param side         buy or sell
     * @param quantity     positive, and on the lot
     * @param price        its limit; for a market order without protection, the best opposite price
     * @param isReduceOnly whether it has that flag
     * @throws IllegalArgumentException where quantity or price are not positive, or off their step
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

    /** {@return whether the exchange would find enough money for it now} */
    public boolean passes() {
        return reason == RejectReason.NONE;
    }

    /** {@return how much of the {@link #asset} is missing; 0 unless the reason is {@code INSUFFICIENT_FUNDS}} */
    public BigDecimal shortfall() {
        return reason == RejectReason.INSUFFICIENT_FUNDS ? available.negate() : asset.amount(0);
    }
}
