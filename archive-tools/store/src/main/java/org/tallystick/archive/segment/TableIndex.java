package org.tallystick.archive.segment;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.tallystick.archive.table.Column;

/**
 * What a query can learn of a table's file without opening it. It covers the columns that queries search by.
 *
 * @param ranges the least and the greatest value of each such column that is not all NULL
 * @param sets   for ids and words, a bit for the hash of each value that occurs
 */
public record TableIndex(Map<String, long[]> ranges, Map<String, byte[]> sets) {
    private static final Pattern SEARCHED = Pattern.compile("seq|log_position|engine_time_ns|kind|cl_ord_text"
            + "|(buy_|sell_|from_|to_)?(order|trade|participant|account|instrument|asset)_id");

    private static final int SET_BITS = 1024;

    TableIndex() {
        this(new TreeMap<>(), new TreeMap<>());
    }

    static boolean covers(String column) {
        return SEARCHED.matcher(column).matches();
    }

    void addRange(Column column, long least, long most) {
        if (covers(column.name())) {
            ranges.merge(column.name(), new long[] {least, most}, (a, b) ->
                    new long[] {Math.min(a[0], b[0]), Math.max(a[1], b[1])});
        }
    }

    void addIds(Column column, long[] ids, int count) {
        if (covers(column.name())) {
            byte[] set = Arrays.copyOf(sets.getOrDefault(column.name(), new byte[0]), SET_BITS / Byte.SIZE);
            for (int i = 0; i < count; i++) {
                int bit = (int) ids[i] & SET_BITS - 1;
                if ((set[bit >>> 3] & 1 << (bit & 7)) == 0) {
                    set[bit >>> 3] |= (byte) (1 << (bit & 7));
                }
            }
            sets.put(column.name(), BitSet.valueOf(set).toByteArray());
        }
    }

    void addWord(Column column, String word) {
        addRange(column, Integer.MIN_VALUE, Integer.MAX_VALUE);
        addIds(column, new long[] {word.hashCode()}, 1);
    }

    boolean mayOverlap(String column, long least, long most) {
        long[] range = ranges.get(column);
        return range != null && range[0] <= most && range[1] >= least;
    }

    /** A word counts as its hash code. */
    boolean mayHave(String column, long value) {
        byte[] set = sets.get(column);
        int bit = (int) value & SET_BITS - 1;
        return mayOverlap(column, value, value)
                && (set == null || bit >>> 3 < set.length && (set[bit >>> 3] & 1 << (bit & 7)) != 0);
    }
}
