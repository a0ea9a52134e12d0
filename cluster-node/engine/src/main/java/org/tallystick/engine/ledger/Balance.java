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
    }

    // Only the ledger changes these.
    long cash;
    long hold;

    private final int assetId;
    private final LedgerAccount kind;
    private final int accountId;

    /** The margin, saturated, for the check of a spot order. */
    private long margin;

    /** Null until it has had a position. */
    private Needs needs;

    Balance(int assetId, LedgerAccount kind, int accountId) {
        this.assetId = assetId;
        this.kind = kind;
        this.accountId = accountId;
    }

    /** One of the exchange. */
    Balance(int assetId, LedgerAccount kind) {
        this(assetId, kind, Owner.NO_ID);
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
    long spare() {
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
    }
}
