package org.tallystick.engine.ledger;

import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.engine.request.Owner;

/** The money of one ledger account in one asset. That of a trader's account has cash, a hold, and what its positions need. */
public final class Balance {
    /** The sums over an account's positions in the asset. */
    static final class Needs {
        final ExactNumber initial = new ExactNumber();
        final ExactNumber maintenance = new ExactNumber();
        final ExactNumber orderLosses = new ExactNumber();
        final ExactNumber unsettledLosses = new ExactNumber();
        final ExactNumber stresses = new ExactNumber();
    }

    // Only the ledger changes these.
    long cash;
    long hold;

    /** The sum of its stresses, saturated. */
    long stress;
    /** Its positions, and its transfers in flight to other shards. */
    int users;
    /** Of the same account, in any order. */
    Balance next;
    /** Whether the end of the transaction will look at it. */
    boolean isNoted;
    /** Whether empty balances of its account wait for the end of its hold. */
    boolean isAwaited;

    private final LedgerAccount kind;
    private int assetId;
    private int accountId;

    /** The margin, saturated, for the check of a spot order. */
    private long margin;

    /** Null until it has had a position. */
    private Needs needs;

    Balance(int assetId, LedgerAccount kind) {
        this.assetId = assetId;
        this.kind = kind;
        accountId = Owner.NO_ID;
    }

    /** Lets an empty one become that of an account. */
    void assign(int asset, int account) {
        assetId = asset;
        accountId = account;
    }

    boolean isEmpty() {
        return (cash | hold | users) == 0;
    }

    boolean isCovered() {
        return needs == null || !needs.stresses.isAbove(cash);
    }

    public int assetId() {
        return assetId;
    }

    /** {@code CASH} for that of a trader's account. */
    public LedgerAccount kind() {
        return kind;
    }

    /** {@link Owner#NO_ID} for one of the exchange. */
    public int accountId() {
        return accountId;
    }

    public long cash() {
        return cash;
    }

    public long hold() {
        return hold;
    }

    /** Sets a number to the margin, and answers that number. */
    public ExactNumber margin(ExactNumber into) {
        return needs == null
                ? into.set(0)
                : into.set(needs.initial).add(needs.orderLosses).add(needs.unsettledLosses);
    }

    /** Sets a number to what is available, and answers that number. */
    public ExactNumber available(ExactNumber into) {
        return margin(into).negate().add(cash);
    }

    /** What can be held or paid out: the available money, or 0 if that is negative. */
    long free() {
        return Math.max(0, cash - margin);
    }

    Needs needs() {
        if (needs == null) {
            needs = new Needs();
        }
        return needs;
    }

    /** To be called after the needs have changed. */
    void update(ExactNumber scratch) {
        margin = margin(scratch).saturated();
        stress = needs.stresses.saturated();
    }
}
