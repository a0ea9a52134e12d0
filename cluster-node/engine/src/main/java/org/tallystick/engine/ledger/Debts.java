package org.tallystick.engine.ledger;

import org.tallystick.codecs.types.DebtCause;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.index.LongHeap;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.Owner;

/** Books and collects what accounts owe the insurance funds for losses that they left unpaid. */
public final class Debts {
    private final Ledger ledger;
    private final AccountBalances accounts;
    private final Balances balances;
    private final LedgerEvents events;
    private final LedgerEvents.Cause cause = new LedgerEvents.Cause();

    /** The indebted balances that have changed, by asset and account. */
    private final LongHeap queue;

    Debts(Ledger ledger, AccountBalances accounts, LedgerEvents events) {
        this.ledger = ledger;
        this.accounts = accounts;
        this.events = events;
        balances = accounts.table;
        queue = new LongHeap(
                0, (first, second) -> Long.compare(balances.cells[(int) first], balances.cells[(int) second]));
    }

    /** 0 if the account owes nothing. */
    public long of(Asset asset, int accountId) {
        return balances.debt(asset.balances().row(accountId));
    }

    /** An account that owes for several derivatives owes the common fund, which backs them all. So a debt takes no extra memory. */
    void add(ClearedInstrument instrument, int accountId, long unpaid) {
        int balance = instrument.quote().balances().row(accountId);
        long before = balances.debt(balance);
        int creditor = before == 0 || balances.creditor(balance) == instrument.id() ? instrument.id() : Owner.NO_ID;
        set(balance, creditor, before + Math.min(unpaid, Long.MAX_VALUE - before), DebtCause.UNPAID);
        accounts.changed(balance);
    }

    private void set(int balance, int creditor, long amount, DebtCause why) {
        balances.owe(balance, creditor, amount);
        events.debtChanged(balances.assetId(balance), balances.accountId(balance), creditor, amount, why);
    }

    /** Restores a debt from a snapshot, after the account's balance. */
    public void restore(Asset asset, int accountId, int creditor, long amount) {
        balances.owe(asset.balances().row(accountId), creditor, amount);
    }

    /** An indebted balance may have more available, or nothing left. */
    void changed(int balance) {
        if (!balances.is(balance, Balances.QUEUED)) {
            balances.flag(balance, Balances.QUEUED, true);
            queue.add(balance);
        }
    }

    void collect() {
        while (!queue.isEmpty()) {
            collect((int) queue.remove());
        }
    }

    private void collect(int balance) {
        long paid = Math.min(balances.debt(balance), balances.free(balance));
        if (paid > 0) {
            Asset asset = accounts.assetOf(balance);
            int creditor = creditorOf(balance);
            Balance fund =
                    creditor == Owner.NO_ID ? asset.commonPool() : asset.pools().get(creditor);
            ledger.transfer(balance, fund.row, paid, TransferKind.DEBT, cause.set(creditor, NewOrder.ABSENT));
            set(balance, creditor, balances.debt(balance) - paid, DebtCause.REPAID);
        }
        if (balances.debt(balance) > 0 && balances.isEmpty(balance)) {
            set(balance, creditorOf(balance), 0, DebtCause.WRITTEN_OFF);
        }
        balances.flag(balance, Balances.QUEUED, false);
    }

    /** The fund of an expired derivative is part of the common one. */
    private int creditorOf(int balance) {
        int id = balances.creditor(balance);
        ClearedInstrument creditor =
                id == Owner.NO_ID ? null : ledger.instruments().get(id);
        return creditor == null || creditor.prices().isExpired ? Owner.NO_ID : id;
    }
}
