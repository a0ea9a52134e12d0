package org.tallystick.archive.segment;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A condition on rows.
 *
 * @param mayMatch rules out files that have no such row
 * @param firstSeq with {@code lastSeq}, the events of all such rows. They rule out a segment even if its index is damaged
 */
public record Where(String sql, Predicate<TableIndex> mayMatch, long firstSeq, long lastSeq) {
    public static final Where ANY = of("true");

    /** DuckDB plans each value of a list as an expression. For more values, joining them is several times faster. */
    private static final int MAX_LISTED = 128;

    private Where(String sql, Predicate<TableIndex> mayMatch) {
        this(sql, mayMatch, 0, Long.MAX_VALUE);
    }

    /** A condition that rules out no file. */
    public static Where of(String sql) {
        return new Where(sql, index -> true);
    }

    private static Where on(String column, String sql, Predicate<TableIndex> mayMatch) {
        return TableIndex.covers(column) ? new Where(sql, mayMatch) : of(sql);
    }

    public static Where equal(String column, long value) {
        return on(column, column + " = " + value, index -> index.mayHave(column, value))
                .within(column, value, value);
    }

    /** The same, except that 0 stands for any id. */
    public static Where id(String column, long id) {
        return id == 0 ? ANY : equal(column, id);
    }

    /** Both ends are included. */
    public static Where between(String column, long least, long most) {
        return on(column, column + " BETWEEN " + least + " AND " + most, index -> index.mayOverlap(column, least, most))
                .within(column, least, most);
    }

    private Where within(String column, long least, long most) {
        return column.equals("seq") ? new Where(sql, mayMatch, least, most) : this;
    }

    /** The bounds let DuckDB pass over whole row groups. */
    public static Where in(String column, Collection<Long> values) {
        if (values.isEmpty()) {
            return new Where("false", index -> false, Long.MAX_VALUE, 0);
        }
        String list = values.stream().map(String::valueOf).collect(Collectors.joining(","));
        String set = values.size() <= MAX_LISTED ? list : "SELECT unnest(CAST('[" + list + "]' AS BIGINT[]))";
        return between(column, Collections.min(values), Collections.max(values))
                .and(on(
                        column,
                        column + " IN (" + set + ")",
                        index -> values.stream().anyMatch(value -> index.mayHave(column, value))));
    }

    /** The words come from the schema, and have no quotes. */
    public static Where kind(String... words) {
        return new Where(
                "kind IN ('" + String.join("', '", words) + "')",
                index -> List.of(words).stream().anyMatch(word -> index.mayHave("kind", word.hashCode())));
    }

    /** A column of text equals the statement's next parameter. */
    public static Where parameter(String column) {
        return on(column, column + " = ?", index -> index.ranges().containsKey(column));
    }

    public Where and(Where other) {
        return new Where(
                sql + " AND " + other.sql,
                mayMatch.and(other.mayMatch),
                Math.max(firstSeq, other.firstSeq),
                Math.min(lastSeq, other.lastSeq));
    }

    public Where and(String otherSql) {
        return and(of(otherSql));
    }

    public Where or(Where other) {
        return new Where("(" + sql + " OR " + other.sql + ")", mayMatch.or(other.mayMatch));
    }
}
