package org.tallystick.engine.ledger;

import org.tallystick.codecs.types.DebtCause;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.index.LongHeap;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.Owner;

/** A row for each balance that owes an insurance fund for losses that it left unpaid. */
public final class Debts extends ExactTable {
    /** It stops growing at 2^63 - 1, which is more than any account can have. */
    public static final int AMOUNT = 1;

    /** The derivative whose fund is owed; {@link Owner#NO_ID} for the common fund. */
    public static final int CREDITOR = 2;

    /** 1 while it is queued for collection. */
    private static final int QUEUED = 3;

    /** Bytes of one debt. */
    public static final int ROW_LENGTH = (QUEUED + 1) * Long.BYTES;

    private final Ledger ledger;
    private final AccountBalances accounts;
    private final Balances balances;
    private final LedgerEvents events;
    private final LedgerEvents.Cause cause = new LedgerEvents.Cause();

    /** Rows of balances, by asset and account. */
    private final LongHeap queue;

    Debts(Ledger ledger, AccountBalances accounts, LedgerEvents events) {
        super(QUEUED + 1);
        this.ledger = ledger;
        this.accounts = accounts;
        this.events = events;
        balances = accounts.table;
        queue = new LongHeap(
                0, (first, second) -> Long.compare(balances.cells[(int) first], balances.cells[(int) second]));
    }

    /** 0 if the account owes nothing. */
    public long of(Asset asset, int accountId) {
        return cells[asset.debts.row(accountId) + AMOUNT];
    }

    /** An account that owes for several derivatives owes the common fund, which backs them all. So it needs only one row. */
    void add(ClearedInstrument instrument, int accountId, long unpaid) {
        Asset asset = instrument.quote();
        long before = of(asset, accountId);
        int creditor = before == 0 || cells[asset.debts.row(accountId) + CREDITOR] == instrument.id()
                ? instrument.id()
                : Owner.NO_ID;
        restore(asset, accountId, creditor, before + Math.min(unpaid, Long.MAX_VALUE - before));
        events.debtChanged(asset.id(), accountId, creditor, of(asset, accountId), DebtCause.UNPAID);
        accounts.changed(asset.balances().row(accountId));
    }

    /** Sets the debt of an account that has a balance, without an event. */
    public void restore(Asset asset, int accountId, int creditor, long amount) {
        if (!asset.debts.has(accountId)) {
            asset.debts.add(accountId, allocate(asset.id(), accountId));
            balances.flag(asset.balances().row(accountId), Balances.INDEBTED, true);
        }
        int debt = asset.debts.row(accountId);
        cells[debt + AMOUNT] = amount;
        cells[debt + CREDITOR] = creditor;
    }

    /** An indebted balance may have more available, or nothing left. */
    void changed(int balance) {
        int debt = accounts.assetOf(balance).debts.row(balances.accountId(balance));
        if (cells[debt + QUEUED] == 0) {
            cells[debt + QUEUED] = 1;
            queue.add(balance);
        }
    }

    void collect() {
        while (!queue.isEmpty()) {
            collect((int) queue.remove());
        }
    }

    private void collect(int balance) {
        Asset asset = accounts.assetOf(balance);
        int accountId = balances.accountId(balance);
        int debt = asset.debts.row(accountId);
        long paid = Math.min(cells[debt + AMOUNT], balances.free(balance));
        if (paid > 0) {
            int creditor = creditorOf(debt);
            Balance fund =
                    creditor == Owner.NO_ID ? asset.commonPool() : asset.pools().get(creditor);
            cells[debt + AMOUNT] -= paid;
            ledger.transfer(balance, fund.row, paid, TransferKind.DEBT, cause.set(creditor, NewOrder.ABSENT));
            events.debtChanged(asset.id(), accountId, creditor, cells[debt + AMOUNT], DebtCause.REPAID);
        }
        if (cells[debt + AMOUNT] > 0 && balances.isEmpty(balance)) {
            cells[debt + AMOUNT] = 0;
            events.debtChanged(asset.id(), accountId, creditorOf(debt), 0, DebtCause.WRITTEN_OFF);
        }
        cells[debt + QUEUED] = 0;
        if (cells[debt + AMOUNT] == 0) {
            balances.flag(balance, Balances.INDEBTED, false);
            asset.debts.remove(accountId);
            remove(debt);
        }
    }

    /** The fund of an expired derivative is part of the common one. */
    private int creditorOf(int debt) {
        ClearedInstrument creditor = ledger.instruments().get((int) cells[debt + CREDITOR]);
        return creditor == null || creditor.prices().isExpired ? Owner.NO_ID : creditor.id();
    }
}
