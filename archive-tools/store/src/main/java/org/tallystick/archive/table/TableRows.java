package org.tallystick.archive.table;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.tallystick.codecs.schema.FieldKind;

/** Rows of one table, kept and filled by column: texts as such, all else as numbers. The arrays are reused. A NULL is only a missing bit, so it costs next to nothing. */
public final class TableRows {
    public static final long ABSENT = Long.MIN_VALUE;

    private static final int FIRST_CAPACITY = 256;
    private static final int KEPT_CAPACITY = 2_048;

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

    /** Rows outside a batch. */
    public TableRows(ExportTable table) {
        this(table, new ArrayList<>());
    }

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

    public boolean isFilled(int row, int column) {
        return (filled[row] >>> column & 1) != 0;
    }

    /** A bit for each column that is not NULL. */
    public long filled(int row) {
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
        return capacity > Math.max(KEPT_CAPACITY, 8 * count);
    }

    public void clear() {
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

    private void grow(int rows) {
        capacity = rows;
        filled = Arrays.copyOf(filled, capacity);
        for (int i = 0; i < columns.size(); i++) {
            if (numbers[i] != null) {
                numbers[i] = Arrays.copyOf(numbers[i], capacity);
            } else if (texts[i] != null) {
                texts[i] = Arrays.copyOf(texts[i], capacity);
            }
        }
    }

    /** Appends the rows from {@code first} up to, but without, {@code end}. */
    public void addAll(TableRows from, int first, int end) {
        int length = end - first;
        if (count + length > capacity) {
            grow(Integer.highestOneBit(count + length - 1) << 1);
        }
        long used = 0;
        for (int row = first; row < end; row++) {
            used |= from.filled[row];
        }
        System.arraycopy(from.filled, first, filled, count, length);
        for (; used != 0; used &= used - 1) {
            int i = Long.numberOfTrailingZeros(used);
            if (from.numbers[i] == null) {
                System.arraycopy(from.texts[i], first, texts(i), count, length);
            } else {
                System.arraycopy(from.numbers[i], first, numbers(i), count, length);
            }
        }
        count += length;
    }

    /** The array behind a column of numbers. It holds leftovers where the column is NULL. */
    public long[] numbers(int column) {
        if (numbers[column] == null) {
            numbers[column] = new long[capacity];
        }
        return numbers[column];
    }

    private String[] texts(int column) {
        if (texts[column] == null) {
            texts[column] = new String[capacity];
            textColumns |= 1L << column;
        }
        return texts[column];
    }

    public TableRows begin() {
        if (count == capacity) {
            grow(2 * capacity);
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
            numbers(at)[count] = value;
            filledInRow |= 1L << at;
        }
        at++;
        return this;
    }

    /** Sets the next column to a text; null is NULL. */
    public TableRows text(String value) {
        if (value != null) {
            texts(at)[count] = value;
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
