package org.tallystick.flow;

import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.FieldKind;

/**
 * A column of a flow file. The usual columns have fields of their own in a row. Every other number or enumeration of the
 * {@link DataDictionary} is a <i>term</i>, which is read, written and sent as its kind says.
 */
public final class FlowColumn {
    private static final List<String> USUAL = List.of(
            "time_ns,action,symbol,account,cl_ord_id,side,type,tif,price,stop_price,qty,display_qty,flags".split(","));

    private static final List<FieldDefinition> TERM_FIELDS = DataDictionary.fields().stream()
            .filter(field -> field.flow() != null && !USUAL.contains(field.flow()) && field.kind() != FieldKind.TEXT)
            .toList();

    private static final List<String> HEADERS = Stream.of(
                    USUAL.stream(),
                    TERM_FIELDS.stream().map(FieldDefinition::flow),
                    Stream.of("cl_ord_text", "contingency"))
            .flatMap(headers -> headers)
            .toList();

    private static final List<FlowColumn> ALL =
            IntStream.range(0, HEADERS.size()).mapToObj(FlowColumn::new).toList();

    /** The columns of the terms. */
    public static final List<FlowColumn> TERMS = ALL.subList(USUAL.size(), USUAL.size() + TERM_FIELDS.size());

    /** Nanoseconds since the Unix epoch. */
    public static final FlowColumn TIME_NS = of("time_ns");

    public static final FlowColumn ACTION = of("action");
    public static final FlowColumn SYMBOL = of("symbol");

    /** Name of the account, empty for the anonymous one. */
    public static final FlowColumn ACCOUNT = of("account");

    public static final FlowColumn CL_ORD_ID = of("cl_ord_id");
    public static final FlowColumn SIDE = of("side");

    /** Order type or trading phase. */
    public static final FlowColumn TYPE = of("type");

    public static final FlowColumn TIF = of("tif");

    /** Limit, or the price of an uncross. */
    public static final FlowColumn PRICE = of("price");

    public static final FlowColumn STOP_PRICE = of("stop_price");
    public static final FlowColumn QTY = of("qty");
    public static final FlowColumn DISPLAY_QTY = of("display_qty");
    public static final FlowColumn FLAGS = of("flags");
    public static final FlowColumn CL_ORD_TEXT = of("cl_ord_text");
    public static final FlowColumn CONTINGENCY = of("contingency");

    // The terms that code names. A new term needs no constant.
    public static final FlowColumn EXPIRE_NS = of("expire_ns");
    public static final FlowColumn MIN_QTY = of("min_qty");
    public static final FlowColumn TRAIL_OFFSET = of("trail_offset");
    public static final FlowColumn TRAIL_UNIT = of("trail_unit");
    public static final FlowColumn PEG_TYPE = of("peg_type");
    public static final FlowColumn PEG_OFFSET = of("peg_offset");
    public static final FlowColumn SELF_TRADE = of("self_trade");
    public static final FlowColumn SELF_TRADE_GROUP = of("self_trade_group");
    public static final FlowColumn CONTINGENCY_TYPE = of("contingency_type");

    /** The columns that every flow file has. */
    public static final List<FlowColumn> REQUIRED = List.of(TIME_NS, ACTION, SYMBOL, CL_ORD_ID, SIDE, TYPE, PRICE, QTY);

    private final int ordinal;
    private final String header;
    private final FieldDefinition term;

    private FlowColumn(int ordinal) {
        this.ordinal = ordinal;
        this.header = HEADERS.get(ordinal);
        int place = ordinal - USUAL.size();
        this.term = place >= 0 && place < TERM_FIELDS.size() ? TERM_FIELDS.get(place) : null;
    }

    /** All columns, in the order in which they are written. */
    public static FlowColumn[] values() {
        return ALL.toArray(FlowColumn[]::new);
    }

    /** The column of this name; an {@link IllegalArgumentException} if there is none. */
    public static FlowColumn of(String header) {
        if (!HEADERS.contains(header)) {
            throw new IllegalArgumentException("a flow has no column " + header);
        }
        return ALL.get(HEADERS.indexOf(header));
    }

    /** The field of a term; null for other columns. */
    public FieldDefinition term() {
        return term;
    }

    /** Its place among the {@link #values}. */
    int ordinal() {
        return ordinal;
    }

    /** The place of a term among the {@link #TERMS}. */
    int termIndex() {
        return ordinal - USUAL.size();
    }

    /** Whether it is one of the columns that few flows have. */
    boolean isExtended() {
        return ordinal >= USUAL.size();
    }

    public String header() {
        return header;
    }

    /** The names of columns as a file's header has them. */
    public static List<String> headers(Collection<FlowColumn> columns) {
        return columns.stream().map(FlowColumn::header).toList();
    }
}
