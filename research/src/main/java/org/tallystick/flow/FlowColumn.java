package org.tallystick.flow;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;

/**
 * A column of a flow file, in the order in which they are written. Those between {@link #FLAGS} and {@link #CL_ORD_TEXT} are
 * <i>terms</i>: order attributes that are read, written and sent as their kind in the {@link DataDictionary} says.
 */
public enum FlowColumn {
    /** Nanoseconds since the Unix epoch. */
    TIME_NS,
    ACTION,
    SYMBOL,
    /** Name of the account, empty for the anonymous one. */
    ACCOUNT,
    CL_ORD_ID,
    SIDE,
    /** Order type or trading phase. */
    TYPE,
    TIF,
    /** Limit, or the price of an uncross. */
    PRICE,
    STOP_PRICE,
    QTY,
    DISPLAY_QTY,
    FLAGS,
    EXPIRE_NS,
    MIN_QTY,
    TRAIL_OFFSET,
    TRAIL_UNIT,
    PEG_TYPE,
    PEG_OFFSET,
    SELF_TRADE,
    SELF_TRADE_GROUP,
    ALGO_ID,
    CONTINGENCY_TYPE,
    CL_ORD_TEXT,
    CONTINGENCY;

    /** The columns of the terms. */
    public static final List<FlowColumn> TERMS = List.of(values()).subList(EXPIRE_NS.ordinal(), CL_ORD_TEXT.ordinal());

    /** The columns that every flow file has. */
    public static final List<FlowColumn> REQUIRED = List.of(TIME_NS, ACTION, SYMBOL, CL_ORD_ID, SIDE, TYPE, PRICE, QTY);

    private final String header = name().toLowerCase(Locale.ROOT);
    private final FieldDefinition field = DataDictionary.fields().stream()
            .filter(each -> header.equals(each.flow()))
            .findFirst()
            .orElse(null);

    /** The column of this name; an {@link IllegalArgumentException} if there is none. */
    public static FlowColumn of(String header) {
        return Stream.of(values())
                .filter(column -> column.header.equals(header))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("a flow has no column " + header));
    }

    /** The field of a term; null for other columns. */
    public FieldDefinition term() {
        return isExtended() && termIndex() < TERMS.size() ? field : null;
    }

    /** The place of a term among the {@link #TERMS}. */
    int termIndex() {
        return ordinal() - EXPIRE_NS.ordinal();
    }

    /** Whether it is one of the columns that few flows have. */
    boolean isExtended() {
        return termIndex() >= 0;
    }

    public String header() {
        return header;
    }

    /** The names of columns as a file's header has them. */
    public static List<String> headers(Collection<FlowColumn> columns) {
        return columns.stream().map(FlowColumn::header).toList();
    }
}
