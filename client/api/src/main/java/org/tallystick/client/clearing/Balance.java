package org.tallystick.client.clearing;

import java.math.BigDecimal;
import java.util.Comparator;
import org.tallystick.codecs.entry.ListedBalanceDecoder;
import org.tallystick.codecs.types.LedgerAccount;

/**
 * The money of an account, or of the exchange, in one asset. Amounts are exact decimals, such as 100.40 for USD. The
 * exchange's own money has no hold and no margin.
 *
 * @param kind         {@code CASH} for an account; for the exchange {@code FEES}, {@code COMMON_POOL} (an asset's
 *                     common insurance fund) or {@code POOL} (a derivative's insurance fund)
 * @param accountId    the account if the kind is {@code CASH}; otherwise 0
 * @param instrumentId the derivative if the kind is {@code POOL}; otherwise 0
 * @param asset        the asset of all amounts
 * @param balance      cash plus hold
 * @param hold         the amount reserved for open spot orders
 * @param margin       the sum of the initial margins, order losses and unsettled losses in derivatives
 * @param available    cash less margin; may be negative
 * @param debt         the unpaid losses that the account owes to an insurance fund; no other figure includes the debt
 */
public record Balance(
        LedgerAccount kind,
        int accountId,
        int instrumentId,
        Asset asset,
        BigDecimal balance,
        BigDecimal hold,
        BigDecimal margin,
        BigDecimal available,
        BigDecimal debt) {
    /** Accounts by id, then fees, common insurance funds and instruments' insurance funds; within these by asset. */
    static final Comparator<Balance> ORDER = Comparator.comparing(Balance::kind)
            .thenComparingInt(Balance::accountId)
            .thenComparing(each -> each.asset.symbol())
            .thenComparingInt(Balance::instrumentId);

    static Balance unheld(LedgerAccount kind, int accountId, int instrumentId, Asset asset, long units) {
        BigDecimal amount = asset.amount(units);
        return new Balance(
                kind,
                accountId,
                instrumentId,
                asset,
                amount,
                asset.amount(0),
                asset.amount(0),
                amount,
                asset.amount(0));
    }

    /**
     * {@return a copy of an entry of the exchange's list {@code BALANCES}}
     *
     * @param listed the list entry
     * @param asset  the asset that the entry names
     */
    public static Balance of(ListedBalanceDecoder listed, Asset asset) {
        return new Balance(
                listed.ledgerAccount(),
                Math.max(0, listed.accountId()),
                Math.max(0, listed.instrumentId()),
                asset,
                asset.amount(listed.balance()),
                asset.amount(listed.hold()),
                asset.amount(Position.wide(listed, ListedBalanceDecoder.marginEncodingOffset())),
                asset.amount(Position.wide(listed, ListedBalanceDecoder.availableEncodingOffset())),
                asset.amount(Math.max(0, listed.debt())));
    }

    /** {@return whether this balance belongs to an account, and not to the exchange} */
    public boolean isOfAccount() {
        return kind == LedgerAccount.CASH;
    }

    /** {@return the cash: the balance less the amount on hold for spot orders} */
    public BigDecimal cash() {
        return balance.subtract(hold);
    }

    /** {@return whether all amounts of this balance are 0} */
    public boolean isEmpty() {
        return balance.signum() == 0 && margin.signum() == 0 && debt.signum() == 0;
    }
}
