package org.tallystick.archive.table;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import org.tallystick.codecs.schema.FieldKind;

/** Rows of one table, kept and filled by column: texts as such, all else as numbers. The arrays are reused. */
public final class TableRows {
    public static final long ABSENT = Long.MIN_VALUE;

    private static final int FIRST_CAPACITY = 256;

    private final ExportTable table;
    private final List<Column> columns;
    private final long[][] numbers;
    private final String[][] texts;
    private int capacity = FIRST_CAPACITY;
    private int count;
    private int committed;
    private int at;

    TableRows(ExportTable table) {
        this.table = table;
        this.columns = table.columns();
        this.numbers = new long[columns.size()][];
        this.texts = new String[columns.size()][];
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).kind().isText()) {
                texts[i] = new String[capacity];
            } else {
                numbers[i] = new long[capacity];
            }
        }
    }

    public ExportTable table() {
        return table;
    }

    public int count() {
        return count;
    }

    /** Value of a column that holds no text: a word by its number, 1 for yes, {@link #ABSENT} for NULL. */
    public long number(int row, int column) {
        return numbers[column][row];
    }

    /** Value of a column of text; null for NULL. */
    public String text(int row, int column) {
        return texts[column][row];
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

    boolean hasGrown() {
        return capacity > FIRST_CAPACITY;
    }

    void truncate(int rows) {
        count = rows;
    }

    void commit() {
        committed = count;
    }

    void rollback() {
        count = committed;
    }

    public TableRows begin() {
        if (count == capacity) {
            capacity *= 2;
            for (int i = 0; i < columns.size(); i++) {
                if (texts[i] == null) {
                    numbers[i] = Arrays.copyOf(numbers[i], capacity);
                } else {
                    texts[i] = Arrays.copyOf(texts[i], capacity);
                }
            }
        }
        at = 0;
        return this;
    }

    /** Sets the next column to a number, a word's number, or {@link #ABSENT}. */
    public TableRows number(long value) {
        numbers[at++][count] = value;
        return this;
    }

    /** Sets the next column to a text; null is NULL. */
    public TableRows text(String value) {
        texts[at++][count] = value;
        return this;
    }

    /** Ends the row, which must have all columns. */
    public void end() {
        if (at != columns.size()) {
            throw new IllegalStateException(
                    "a row of " + table.tableName() + " has " + at + " columns of " + columns.size());
        }
        count++;
    }
}
