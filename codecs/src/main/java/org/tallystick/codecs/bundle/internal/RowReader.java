package org.tallystick.codecs.bundle.internal;

import org.agrona.DirectBuffer;

/**
 * Reads rows without expanding them. Whatever the bytes are, nothing is thrown, nothing is allocated, and no byte outside the
 * message is read. One thread at a time.
 */
public final class RowReader extends BundledRows {
    private boolean areFieldsGood;
    private boolean hasMarks;

    /**
     * Reads rows in place of those before.
     *
     * @param buffer holding the message
     * @param offset of its SBE header
     * @param length in bytes
     * @return false if it is another message, or damaged: its length and count disagree, or a row has no shape, or a value
     *     that its kind cannot have, or the version disagrees with the marks. Then there are no rows
     */
    public boolean read(DirectBuffer buffer, int offset, int length) {
        if (readAsSent(buffer, offset, length) && overstatesVersion()) {
            count = 0;
        }
        return count > 0;
    }

    /** As {@link #read}, but also accepts rows that {@linkplain #overstatesVersion overstate their version}. */
    public boolean readAsSent(DirectBuffer buffer, int offset, int length) {
        count = 0;
        int rows = (length - offsetOf(0)) / ROW_LENGTH;
        if (rows < 1 || length > bytes.length || length != offsetOf(rows) || !isRows(buffer, offset, length)) {
            return false;
        }
        buffer.getBytes(offset, bytes, 0, length);
        count = int32(bytes, GROUP) == groupHeader(rows) && check(rows) ? rows : 0;
        return count > 0;
    }

    /** Does not branch on the kind of a row, which the processor could not predict. */
    private boolean check(int rows) {
        long surplus = 0;
        long signs = 0;
        int marks = 0;
        for (int row = 0; row < rows; row++) {
            RowShape shape = shape(row);
            if (shape == null) {
                return false;
            }
            long quantity = quantity(row) ^ RowShape.ABSENT;
            long id = id(row);
            marks |= shape.marks;
            surplus |= (price(row) ^ RowShape.ABSENT) & onesIfZero(shape.priceAt)
                    | quantity & onesIfZero(shape.quantityAt);
            signs |= accountId(row) - 1L
                    | instrumentId(row) - 1
                    | id
                    | id - 1
                    | onesIfZero(quantity) & shape.needsQuantity;
        }
        areFieldsGood = signs >= 0;
        hasMarks = marks > 0;
        return surplus == 0 && (areMarked() || !hasMarks);
    }

    /** {@return whether an order is marked {@code mmp} or {@code keepOnDisconnect}} */
    public boolean hasMarks() {
        return hasMarks;
    }

    /**
     * {@return whether rows without a mark state {@link #MARKED_VERSION}, as generated encoders do} All rules reject such rows in
     * the log, so the leader corrects the version first.
     */
    public boolean overstatesVersion() {
        return areMarked() && !hasMarks;
    }

    private static long onesIfZero(long value) {
        return ~(value | -value) >> Long.SIZE - 1;
    }

    /** {@return whether the fields of all rows are certainly valid; otherwise a validator must judge their messages} */
    public boolean areFieldsGood() {
        return areFieldsGood;
    }
}
