package org.tallystick.archive.table;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import org.tallystick.codecs.schema.FieldKind;

/** Rows of one table, kept and filled by column: texts as such, all else as numbers. The arrays are reused. A NULL is only a missing bit, so it costs next to nothing. */
public final class TableRows {
    public static final long ABSENT = Long.MIN_VALUE;

    private static final int FIRST_CAPACITY = 256;

    private final ExportTable table;
    private final List<Column> columns;
    private final long[][] numbers;
    private final String[][] texts;
    private final List<TableRows> changedTables;
    private boolean isChanged;
    private int capacity = FIRST_CAPACITY;
    /** For each row, a bit for each column that is not NULL. */
    private long[] filled = new long[FIRST_CAPACITY];

    private long filledInRow;
    private long textColumns;
    private int count;
    private int committed;
    private int at;

    /** The table adds itself to {@code changedTables} with its first row after a commit. */
    TableRows(ExportTable table, List<TableRows> changedTables) {
        this.table = table;
        this.changedTables = changedTables;
        this.columns = table.columns();
        this.numbers = new long[columns.size()][];
        this.texts = new String[columns.size()][];
    }

    public ExportTable table() {
        return table;
    }

    public int count() {
        return count;
    }

    /** Value of a column that holds no text: a word by its number, 1 for yes, {@link #ABSENT} for NULL. */
    public long number(int row, int column) {
        return isFilled(row, column) && numbers[column] != null ? numbers[column][row] : ABSENT;
    }

    /** Value of a column of text; null for NULL. */
    public String text(int row, int column) {
        return isFilled(row, column) && texts[column] != null ? texts[column][row] : null;
    }

    private boolean isFilled(int row, int column) {
        return (filled[row] >>> column & 1) != 0;
    }

    /** A bit for each column that is not NULL. */
    long filled(int row) {
        return filled[row];
    }

    /** A bit for each column that has ever had a text. */
    long textColumns() {
        return textColumns;
    }

    /** Value of any column as text; null for NULL. */
    public String shown(int row, int column) {
        Column of = columns.get(column);
        if (of.kind().isText()) {
            return text(row, column);
        }
        long value = number(row, column);
        return value == ABSENT
                ? null
                : switch (of.kind()) {
                    case WORD -> of.words().get((int) value);
                    case DECIMAL -> decimal(value).toPlainString();
                    case FLAG -> Boolean.toString(value != 0);
                    default -> Long.toString(value);
                };
    }

    /** Whether a column has more than one value; NULL counts as a value. */
    public boolean varies(int column) {
        for (int row = 1; row < count; row++) {
            if (isFilled(row, column) != isFilled(0, column)) {
                return true;
            }
        }
        if (count < 2 || !isFilled(0, column)) {
            return false;
        }
        return numbers[column] == null
                ? !Arrays.equals(texts[column], 0, count - 1, texts[column], 1, count)
                : !Arrays.equals(numbers[column], 0, count - 1, numbers[column], 1, count);
    }

    /** The number that a value of {@link ColumnKind#DECIMAL} stands for. */
    public static BigDecimal decimal(long value) {
        return BigDecimal.valueOf(value, FieldKind.DECIMALS);
    }

    /** The reverse of {@link #decimal}; {@link #ABSENT} for null. */
    public static long units(BigDecimal decimal) {
        return decimal == null
                ? ABSENT
                : decimal.movePointRight(FieldKind.DECIMALS).longValue();
    }

    /** Whether the arrays were made for far more rows than they hold. */
    boolean isOversized() {
        return capacity > Math.max(FIRST_CAPACITY, 8 * count);
    }

    void clear() {
        count = 0;
        committed = 0;
    }

    void commit() {
        committed = count;
        isChanged = false;
    }

    void rollback() {
        count = committed;
    }

    public TableRows begin() {
        if (count == capacity) {
            capacity *= 2;
            filled = Arrays.copyOf(filled, capacity);
            for (int i = 0; i < columns.size(); i++) {
                if (numbers[i] != null) {
                    numbers[i] = Arrays.copyOf(numbers[i], capacity);
                } else if (texts[i] != null) {
                    texts[i] = Arrays.copyOf(texts[i], capacity);
                }
            }
        }
        if (!isChanged) {
            isChanged = true;
            changedTables.add(this);
        }
        at = 0;
        filledInRow = 0;
        return this;
    }

    /** Sets the next column to a number, a word's number, or {@link #ABSENT}. */
    public TableRows number(long value) {
        if (value != ABSENT) {
            if (numbers[at] == null) {
                numbers[at] = new long[capacity];
            }
            numbers[at][count] = value;
            filledInRow |= 1L << at;
        }
        at++;
        return this;
    }

    /** Sets the next column to a text; null is NULL. */
    public TableRows text(String value) {
        if (value != null) {
            if (texts[at] == null) {
                texts[at] = new String[capacity];
                textColumns |= 1L << at;
            }
            texts[at][count] = value;
            filledInRow |= 1L << at;
        }
        at++;
        return this;
    }

    /** Ends the row, which must have all columns. */
    public void end() {
        if (at != columns.size()) {
            throw new IllegalStateException(
                    "a row of " + table.tableName() + " has " + at + " columns of " + columns.size());
        }
        filled[count] = filledInRow;
        count++;
    }
}
