package org.tallystick.engine.book;

import static org.tallystick.engine.book.SpecialTerms.ABSENT;

import java.util.Arrays;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.Standing;

/** The terms of all live orders, apart from their records: an order without any has no row here. */
public final class OrderTerms {
    // Behind the terms: a column for each tagged term of the dictionary.
    private static final int FIRST_TAGGED = Term.ALL.length;
    private static final OrderField[] TAGS = tags();

    // Behind those: columns that reach neither an event nor a snapshot.
    static final int TEXT = FIRST_TAGGED + TAGS.length;
    static final int PREVIOUS = TEXT + 1;
    static final int NEXT = TEXT + 2;
    private static final int TAKEN = TEXT + 3;
    private static final int MARK = TEXT + 4;

    /** Length of a row in bytes. */
    public static final int ROW_LENGTH = (MARK + 1) * Long.BYTES;

    final TradedValues tradedValues;

    private final Orders orders;
    private final SideTable table = new SideTable(MARK + 1);
    private final TextIds texts;
    private int[] rows = {};
    private int count;
    private int taggedCount;

    OrderTerms(Orders orders, long indexSeed) {
        this.orders = orders;
        tradedValues = new TradedValues(orders::orderId);
        texts = new TextIds(orders, this, indexSeed);
    }

    private static OrderField[] tags() {
        OrderField[] tags = new OrderField[DataDictionary.taggedFields().size()];
        Arrays.setAll(tags, i -> DataDictionary.taggedFields().get(i).tag());
        return tags;
    }

    /** Number of the orders that have terms. */
    public int count() {
        return count;
    }

    public TextIds texts() {
        return texts;
    }

    /** Gives an order a row without terms, unless it has one. It keeps the row to its end. */
    public void open(int order) {
        if (orders.hasTerms(order)) {
            return;
        }
        if (order >= rows.length) {
            rows = Arrays.copyOf(rows, Math.max(order + 1, rows.length * 2));
        }
        rows[order] = table.allocate();
        orders.markTerms(order);
        count++;
        for (int column = 0; column <= MARK; column++) {
            cell(order, column, ABSENT);
        }
        cell(order, TEXT, SideTable.NONE);
        standing(order, Standing.ACTIVE);
    }

    /** Gives a new order its terms; no live order of its account has the text. */
    public void open(int order, SpecialTerms from) {
        open(order);
        for (Term term : Term.ALL) {
            if (from.has(term)) {
                set(order, term, from.get(term));
            }
        }
        if (!from.text.isEmpty()) {
            texts.name(order, from.text);
        }
        tag(order, from.tagged);
    }

    /** Gives an order with a row, and without tagged terms, those that the dictionary knows. */
    public void tag(int order, TaggedTerms from) {
        if (from.isEmpty()) {
            return;
        }
        for (int i = 0; i < TAGS.length; i++) {
            cell(order, FIRST_TAGGED + i, from.get(TAGS[i]));
        }
        taggedCount += isTagged(order) ? 1 : 0;
    }

    /** Whether an order with a row has tagged terms. */
    public boolean isTagged(int order) {
        for (int i = 0; i < TAGS.length; i++) {
            if (cell(order, FIRST_TAGGED + i) != ABSENT) {
                return true;
            }
        }
        return false;
    }

    /** Number of the orders that have tagged terms. */
    public int taggedCount() {
        return taggedCount;
    }

    /** Fills in the tagged terms of any order. */
    public TaggedTerms readTagged(int order, TaggedTerms into) {
        into.clear();
        for (int i = 0; taggedCount > 0 && i < TAGS.length && orders.hasTerms(order); i++) {
            into.set(TAGS[i], cell(order, FIRST_TAGGED + i));
        }
        return into;
    }

    void free(int order) {
        taggedCount -= isTagged(order) ? 1 : 0;
        texts.removeAll(order);
        table.free(rows[order]);
        count--;
    }

    /** Fills in the terms of an order as they stand. */
    public void read(int order, SpecialTerms into) {
        for (Term term : Term.ALL) {
            into.set(term, get(order, term));
        }
        if (into.has(Term.DISPLAY_QTY)) {
            into.set(Term.DISPLAYED_QTY, displayedQty(order));
        }
        texts.read(order, into.text);
        readTagged(order, into.tagged);
    }

    public boolean has(int order, Term term) {
        return get(order, term) != ABSENT;
    }

    public long get(int order, Term term) {
        return orders.hasTerms(order) ? cell(order, term.ordinal()) : ABSENT;
    }

    /** Only for an order with a row. */
    public void set(int order, Term term, long value) {
        cell(order, term.ordinal(), value);
    }

    public Standing standing(int order) {
        return orders.hasTerms(order) ? Standing.get((short) get(order, Term.STANDING)) : Standing.ACTIVE;
    }

    /** An order with a row is to take a new place: there, an iceberg has a whole slice. */
    public void standing(int order, Standing standing) {
        set(order, Term.STANDING, standing.value());
        set(order, Term.DISPLAYED_QTY, get(order, Term.DISPLAY_QTY));
    }

    /** What can trade before the order loses its place. A lower open quantity thus takes from the hidden part first. */
    public long displayedQty(int order) {
        long slice = get(order, Term.DISPLAYED_QTY);
        return slice == ABSENT ? orders.leavesQty(order) : Math.min(slice, orders.leavesQty(order));
    }

    /** Leaves the number of a search on an order with a row. */
    public void mark(int order, long search) {
        cell(order, MARK, search);
    }

    public boolean isMarked(int order, long search) {
        return orders.hasTerms(order) && cell(order, MARK) == search;
    }

    /** What a search would have taken off an order so far. */
    public long taken(int order, long search) {
        return isMarked(order, search) ? cell(order, TAKEN) : 0;
    }

    /** Notes that for an order with a row. */
    public void taken(int order, long search, long quantity) {
        mark(order, search);
        cell(order, TAKEN, quantity);
    }

    /** One tagged term of any order, or {@link SpecialTerms#ABSENT}. */
    public long get(int order, OrderField tag) {
        for (int i = 0; taggedCount > 0 && i < TAGS.length && orders.hasTerms(order); i++) {
            if (TAGS[i] == tag) {
                return cell(order, FIRST_TAGGED + i);
            }
        }
        return ABSENT;
    }

    long cell(int order, int column) {
        return table.get(rows[order], column);
    }

    void cell(int order, int column, long value) {
        table.set(rows[order], column, value);
    }

    long memoryBytes() {
        return table.memoryBytes() + (long) rows.length * Integer.BYTES + texts.memoryBytes();
    }
}
