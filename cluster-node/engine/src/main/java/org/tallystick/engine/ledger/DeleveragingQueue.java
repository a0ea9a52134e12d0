package org.tallystick.engine.ledger;

import static org.tallystick.engine.ledger.Positions.LOTS;

import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.engine.index.LongHeap;

/**
 * The positions of one side of a derivative, by least spare cash per lot and then by account id. An entry has the whole
 * units of that ratio above the account id, so a comparison reads the ledger only if those are equal. A position and its
 * account's spare cash must not change while the position is queued.
 */
final class DeleveragingQueue {
    private static final int ID_BITS = Integer.SIZE - Integer.numberOfLeadingZeros(MessageLimits.MAX_ACCOUNTS);
    private static final long MOST_PER_LOT = Long.MAX_VALUE >> ID_BITS;

    private final Positions positions;
    private final LongHeap entries = new LongHeap(0, this::compare);
    private final ExactNumber scratch = new ExactNumber();
    private final ExactNumber other = new ExactNumber();
    private RowIndex index;

    DeleveragingQueue(Positions positions) {
        this.positions = positions;
    }

    /** Replaces the content with the longs (1) or the shorts (-1) of a derivative. */
    void fill(RowIndex ofInstrument, int direction) {
        index = ofInstrument;
        entries.clear();
        for (int id = index.nextId(0); id != 0; id = index.nextId(id)) {
            addIf(id, direction);
        }
    }

    private void addIf(int accountId, int direction) {
        int position = index.row(accountId);
        if (positions.direction(position) == direction) {
            long perLot = positions
                    .spare(position, scratch)
                    .divide(positions.get(position, LOTS, other).abs())
                    .saturated();
            entries.add(Math.max(0, Math.min(perLot, MOST_PER_LOT)) << ID_BITS | accountId);
        }
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Takes the first position of a queue that is not empty. */
    int remove() {
        return positionOf(entries.remove());
    }

    private int positionOf(long entry) {
        return index.row((int) entry & (1 << ID_BITS) - 1);
    }

    private long compare(long first, long second) {
        int order = (first ^ second) >> ID_BITS == 0 ? compareSparePerLot(positionOf(first), positionOf(second)) : 0;
        return order == 0 ? first - second : order;
    }

    private int compareSparePerLot(int first, int second) {
        return positions
                        .spare(first, scratch)
                        .multiply(positions.operand(second, LOTS))
                        .subtract(positions.spare(second, other).multiply(positions.operand(first, LOTS)))
                        .signum()
                * positions.direction(first);
    }
}
