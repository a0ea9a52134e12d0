package org.tallystick.engine.ledger;

/** A row for what all accounts of one participant have in one derivative, for its quotas and its position limit. */
final class Holdings extends ExactTable {
    /** The sum of the exposures of its positions. */
    static final int EXPOSURES = 1;

    private static final int POSITIONS = 2;
    private static final int UNCOUNTED_ORDERS = 3;

    Holdings() {
        super(UNCOUNTED_ORDERS + 1);
    }

    int participantId(int holding) {
        return (int) cells[holding];
    }

    int positions(int holding) {
        return (int) cells[holding + POSITIONS];
    }

    /** Its live orders that do not count. */
    int uncountedOrders(int holding) {
        return (int) cells[holding + UNCOUNTED_ORDERS];
    }

    void addPositions(int holding, int change) {
        cells[holding + POSITIONS] += change;
    }

    void addUncountedOrders(int holding, int change) {
        cells[holding + UNCOUNTED_ORDERS] += change;
    }
}
