package org.tallystick.engine.ledger;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.function.IntToLongFunction;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.engine.index.SortedRows;

/**
 * Rows of exact numbers in one array. The rare number beyond 63 bits stands in a map, and its cell only says so. A row is
 * named by the index of its first cell, which holds its ids. Freed rows are used again.
 */
public class ExactTable {
    /** No row. All its numbers read as 0, and none may be written. */
    public static final int NONE = 0;

    /** In the cell of a number that stands in the map. */
    static final long WIDE = Long.MIN_VALUE;

    long[] cells;

    private final int columns;
    /** By cell; looked up, and never walked through. */
    private final Int2ObjectHashMap<BigInteger> wide = new Int2ObjectHashMap<>();

    private final ExactNumber operand = new ExactNumber();
    private final ExactNumber wideResult = new ExactNumber();
    private int end;

    /** The first cell of a free row has the complement of the next. */
    private int firstFree = NONE;

    /** Keeps the first cells of an array for a snapshot. */
    @FunctionalInterface
    public interface Copier {
        IntToLongFunction keep(long[] cells, int count);
    }

    /** A table as it was at one moment, read once in the order of its ids. */
    public static final class Copy {
        private final IntToLongFunction cells;
        private final Int2ObjectHashMap<BigInteger> wide;
        private final int columns;
        private final int rows;
        private SortedRows sorted;

        private Copy(ExactTable table, Copier copier) {
            cells = copier.keep(table.cells, table.end);
            wide = new Int2ObjectHashMap<>(table.wide);
            columns = table.columns;
            rows = table.end / columns;
        }

        /** Sorts a little; false once {@link #next} may be called. */
        public boolean sort() {
            if (sorted == null) {
                sorted = new SortedRows(rows, number -> cells.applyAsLong(number * columns));
            }
            return sorted.scan();
        }

        /** The row of the next account in an asset or instrument, or {@link #NONE}. Read those by ascending id. */
        public int next(int groupId) {
            int number = sorted.next(groupId);
            return number == SortedRows.NONE ? NONE : number * columns;
        }

        public int accountId(int row) {
            return (int) cells.applyAsLong(row);
        }

        /** For a number that may be wide, the result shows only whether it is 0. */
        public long cell(int row, int column) {
            return cells.applyAsLong(row + column);
        }

        public ExactNumber get(int row, int column, ExactNumber into) {
            long cell = cell(row, column);
            return cell == WIDE ? into.set(wide.get(row + column)) : into.set(cell);
        }
    }

    ExactTable(int columns) {
        this.columns = columns;
        cells = new long[2 * columns];
        cells[NONE] = ~NONE;
        end = columns;
    }

    /** A row of zeros for an owner in an asset or instrument. */
    final int allocate(int groupId, int ownerId) {
        int row = firstFree;
        if (row == NONE) {
            row = end;
            end += columns;
            if (end > cells.length) {
                cells = Arrays.copyOf(cells, end + end / 2);
            }
        } else {
            firstFree = (int) ~cells[row];
        }
        cells[row] = SortedRows.key(groupId, ownerId);
        return row;
    }

    final void remove(int row) {
        for (int column = 1; column < columns; column++) {
            clear(row, column);
        }
        cells[row] = ~firstFree;
        firstFree = row;
    }

    final boolean isInUse(int row) {
        return cells[row] >= 0;
    }

    /** Sets a number to that of a cell, and returns that number. */
    public final ExactNumber get(int row, int column, ExactNumber into) {
        long cell = cells[row + column];
        return cell == WIDE ? getWide(row + column, into) : into.set(cell);
    }

    private ExactNumber getWide(int at, ExactNumber into) {
        return into.set(wide.get(at));
    }

    /** A copy of a number, which the next call overwrites. Use it only as the argument of one operation. */
    final ExactNumber operand(int row, int column) {
        return get(row, column, operand);
    }

    final int signum(int row, int column) {
        return Long.signum(saturated(row, column));
    }

    final long saturated(int row, int column) {
        long cell = cells[row + column];
        return cell == WIDE ? wide.get(row + column).signum() * Long.MAX_VALUE : cell;
    }

    final void clear(int row, int column) {
        if (cells[row + column] == WIDE) {
            wide.remove(row + column);
        }
        cells[row + column] = 0;
    }

    final void set(int row, int column, ExactNumber value) {
        long cell = value.orElse(WIDE);
        if (cell == WIDE || cells[row + column] == WIDE) {
            setWide(row + column, value);
        } else {
            cells[row + column] = cell;
        }
    }

    private void setWide(int at, ExactNumber value) {
        cells[at] = value.orElse(WIDE);
        if (cells[at] == WIDE) {
            wide.put(at, value.toBigInteger());
        } else {
            wide.remove(at);
        }
    }

    final void add(int row, int column, ExactNumber value) {
        long sum = sum(cells[row + column], value.orElse(WIDE));
        if (sum == WIDE) {
            setWide(row + column, get(row, column, wideResult).add(value));
        } else {
            cells[row + column] = sum;
        }
    }

    /** Sets a number that is part of a sum in a cell of another table, and keeps that sum. Neither is negative. */
    final void setPart(int at, ExactNumber value, ExactTable sums, int sumAt) {
        long cell = value.orElse(WIDE);
        long before = sums.cells[sumAt];
        long sum = before - cells[at] + cell;
        // A part is wide only if its sum is, and an overflow is negative.
        if ((cell | before | sum) < 0) {
            setWidePart(at, value, sums, sumAt);
        } else {
            cells[at] = cell;
            sums.cells[sumAt] = sum;
        }
    }

    private void setWidePart(int at, ExactNumber value, ExactTable sums, int sumAt) {
        sums.add(sumAt, 0, get(at, 0, wideResult).negate().add(value));
        setWide(at, value);
    }

    /** {@link #WIDE} if a cell is, or if the sum would be. */
    static long sum(long first, long second) {
        long sum = first + second;
        return first == WIDE || second == WIDE || ((first ^ sum) & (second ^ sum)) < 0 ? WIDE : sum;
    }

    public final Copy copy(Copier copier) {
        return new Copy(this, copier);
    }

    /** Bytes that a copy takes. */
    public final long copyLength() {
        return (long) end * Long.BYTES;
    }
}
