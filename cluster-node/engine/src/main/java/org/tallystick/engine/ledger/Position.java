package org.tallystick.engine.ledger;

import org.tallystick.codecs.clearing.ExactNumber;

/**
 * A view of one row of the {@link Positions}, for lists and tools. That of an account is valid until the next
 * transaction. Each number that it returns is a new copy.
 */
public final class Position {
    final int row;

    private final Positions table;

    Position(Positions table, int row) {
        this.table = table;
        this.row = row;
    }

    /** As a snapshot says: the session that traded last. */
    public void sessionId(int id) {
        table.sessionId(row, id);
    }

    public int accountId() {
        return table.accountId(row);
    }

    /** Negative for a short. */
    public ExactNumber lots() {
        return copyOf(Positions.LOTS);
    }

    /** The same into a given number, which it returns. */
    public ExactNumber lots(ExactNumber into) {
        return table.get(row, Positions.LOTS, into);
    }

    /** The lots of its counted orders of one side. */
    public ExactNumber counted(boolean isBuy) {
        return copyOf(Positions.counted(isBuy ? 0 : 1));
    }

    public ExactNumber settledValue() {
        return copyOf(Positions.SETTLED_VALUE);
    }

    public ExactNumber cost() {
        return copyOf(Positions.COST);
    }

    public ExactNumber initial() {
        return copyOf(Positions.INITIAL);
    }

    public ExactNumber maintenance() {
        return copyOf(Positions.MAINTENANCE);
    }

    public ExactNumber orderLoss() {
        return copyOf(Positions.ORDER_LOSS);
    }

    /** Whether it has neither a quantity nor an unsettled amount. */
    public boolean isFlat() {
        return table.isFlat(row);
    }

    public boolean hasOrders() {
        return table.hasOrders(row);
    }

    private ExactNumber copyOf(int column) {
        return table.get(row, column, new ExactNumber());
    }
}
