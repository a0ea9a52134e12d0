package org.tallystick.engine.ledger;

import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.engine.request.Owner;

/** A view of one row of the {@link Balances}, for lists and tools. That of an account is valid until the next transaction. */
public final class Balance {
    final int row;

    private final Balances table;

    Balance(Balances table, int row) {
        this.table = table;
        this.row = row;
    }

    /** Begins a balance of the exchange. */
    static Balance ofExchange(Balances table, int assetId, LedgerAccount kind) {
        return new Balance(table, table.begin(assetId, Owner.NO_ID, kind));
    }

    public int assetId() {
        return table.assetId(row);
    }

    /** {@code CASH} for that of a trader's account. */
    public LedgerAccount kind() {
        return table.kind(row);
    }

    /** {@link Owner#NO_ID} for one of the exchange. */
    public int accountId() {
        return table.accountId(row);
    }

    public long cash() {
        return table.cash(row);
    }

    public long hold() {
        return table.hold(row);
    }

    /** Sets a number to the margin, and returns that number. */
    public ExactNumber margin(ExactNumber into) {
        return table.margin(row, into);
    }

    /** Sets a number to what is available, and returns that number. */
    public ExactNumber available(ExactNumber into) {
        return table.available(row, into);
    }
}
