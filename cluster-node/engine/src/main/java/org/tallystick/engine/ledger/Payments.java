package org.tallystick.engine.ledger;

import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Problem;

/** Money that moves on request. A method that can reject returns the problem, or null on success. A reference may be absent. */
public final class Payments {
    private static final String AMOUNT = "amount";
    private static final Problem NOT_POSITIVE = new Problem(RejectReason.BAD_VALUE, AMOUNT);

    private final Ledger ledger;
    private final LedgerEvents.Cause cause = new LedgerEvents.Cause();

    public Payments(Ledger ledger) {
        this.ledger = ledger;
    }

    public Problem deposit(Asset asset, int accountId, long amount, long reference) {
        Problem problem = checkIncoming(asset, amount);
        if (problem != null || !ledger.hasRoom(accountId, asset, null)) {
            return problem == null ? Problem.of(RejectReason.BOUND_REACHED) : problem;
        }
        ledger.transfer(
                asset.outside.row,
                ledger.open(asset, accountId),
                amount,
                TransferKind.DEPOSIT,
                cause.set(Owner.NO_ID, reference));
        return null;
    }

    /** A lost payment has happened already, and a closed site takes no prices, so stale ones do not stop it. */
    public Problem withdraw(Asset asset, int accountId, long amount, long reference, boolean isLost) {
        int from = asset.balances().row(accountId);
        Problem problem = isLost
                ? checkOutgoing(ledger.balances().free(from), amount)
                : checkOutgoing(ledger, asset, accountId, amount);
        if (problem == null) {
            ledger.transfer(
                    from, asset.outside.row, amount, TransferKind.WITHDRAWAL, cause.set(Owner.NO_ID, reference));
        }
        return problem;
    }

    public Problem transfer(Asset asset, int accountId, int toAccountId, long amount, long reference, boolean isLost) {
        int from = asset.balances().row(accountId);
        Problem problem = isLost
                ? checkOutgoing(ledger.balances().free(from), amount)
                : checkOutgoing(ledger, asset, accountId, amount);
        if (problem != null || !ledger.hasRoom(toAccountId, asset, null)) {
            return problem == null ? Problem.of(RejectReason.BOUND_REACHED) : problem;
        }
        ledger.transfer(
                from,
                ledger.open(asset, toAccountId),
                amount,
                TransferKind.TRANSFER,
                cause.set(Owner.NO_ID, reference));
        return null;
    }

    /** The instrument names the insurance fund, and is absent for the common fund. */
    public Problem insure(Asset asset, Balance pool, int instrumentId, long amount, long reference) {
        Problem problem = checkIncoming(asset, amount);
        if (problem == null) {
            ledger.transfer(
                    asset.outside.row, pool.row, amount, TransferKind.INSURANCE, cause.set(instrumentId, reference));
        }
        return problem;
    }

    /** The instrument names the insurance fund, and is absent for the fees and the common fund. */
    public Problem payOut(Asset asset, Balance from, int instrumentId, long amount, long reference) {
        ClearedInstrument insured = ledger.instruments().get(instrumentId);
        long owed = insured != null && insured.keepsCover() ? insured.houseLoss() : 0;
        Problem problem = checkOutgoing(Math.max(0, from.cash() - owed), amount);
        if (problem == null) {
            ledger.transfer(
                    from.row, asset.outside.row, amount, TransferKind.PAYOUT, cause.set(instrumentId, reference));
        }
        return problem;
    }

    static Problem checkIncoming(Asset asset, long amount) {
        long room = Long.MAX_VALUE - asset.total() - asset.underWay;
        if (amount <= 0) {
            return NOT_POSITIVE;
        }
        return amount > room ? new Problem(RejectReason.BOUND_REACHED, AMOUNT, room) : null;
    }

    /** Whether an account may pay an amount away. */
    static Problem checkOutgoing(Ledger ledger, Asset asset, int accountId, long amount) {
        int balance = asset.balances().row(accountId);
        long free = ledger.balances().free(balance);
        Problem problem = checkOutgoing(free, amount);
        if (problem != null || !ledger.isFair() || !ledger.balances().hasUsers(balance)) {
            return problem;
        }
        long locked = ledger.locked(asset, accountId);
        if (locked == 0 && !ledger.measuresGuards()) {
            locked = asset.doubtfulPrices.lossAtBestQuotes(accountId);
        }
        long most = Math.max(0, free - locked);
        return amount > most ? new Problem(RejectReason.STALE_PRICE, AMOUNT, most) : null;
    }

    private static Problem checkOutgoing(long spare, long amount) {
        if (amount <= 0) {
            return NOT_POSITIVE;
        }
        return amount > spare ? new Problem(RejectReason.INSUFFICIENT_FUNDS, AMOUNT, spare) : null;
    }
}
