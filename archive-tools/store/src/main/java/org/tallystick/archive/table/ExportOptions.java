package org.tallystick.archive.table;

import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;

/** What is exported, fixed for the life of a store. Books are sampled at an interval, 0 for never. The version is that of the tables. */
public record ExportOptions(Set<ExportTable> tables, long bookIntervalNs, int bookDepth, int version) {
    public static final ExportOptions ALL = new ExportOptions(ExportTable.OF_EVENTS, 0, 0);

    /** Adds the tables of reference, the busts to the trades, and the books if they are sampled. */
    public ExportOptions {
        EnumSet<ExportTable> whole = EnumSet.copyOf(ExportTable.REFERENCE);
        whole.addAll(tables);
        whole.remove(ExportTable.BOOK_LEVELS);
        if (bookIntervalNs > 0) {
            whole.add(ExportTable.BOOK_LEVELS);
        } else {
            bookDepth = 0;
        }
        if (whole.contains(ExportTable.TRADES)) {
            whole.add(ExportTable.TRADE_BUSTS);
        }
        whole.removeIf(table -> table.since() > version);
        tables = Set.copyOf(whole);
    }

    /** For the tables of this release. */
    public ExportOptions(Set<ExportTable> tables, long bookIntervalNs, int bookDepth) {
        this(tables, bookIntervalNs, bookDepth, ExportTable.VERSION);
    }

    /** Without the tables that a store of this version lacks. */
    public ExportOptions ofVersion(int older) {
        return new ExportOptions(tables, bookIntervalNs, bookDepth, older);
    }

    public boolean hasBooks() {
        return bookIntervalNs > 0;
    }

    public boolean has(ExportTable table) {
        return tables.contains(table);
    }

    /** Whether the tables tell the whole life of every order. */
    public boolean hasLedger() {
        return has(ExportTable.ORDERS) && has(ExportTable.ORDER_EVENTS) && has(ExportTable.TRADES);
    }

    /** The text that a store keeps. It leaves out the tables that later versions added by themselves. */
    public String asText() {
        String names = tables.containsAll(ExportTable.OF_EVENTS)
                ? "all"
                : EnumSet.copyOf(tables).stream()
                        .filter(table -> table != ExportTable.TRADE_BUSTS || !has(ExportTable.TRADES))
                        .filter(table -> table.since() == 1 || !ExportTable.REFERENCE.contains(table))
                        .map(ExportTable::tableName)
                        .collect(Collectors.joining(","));
        return "tables=" + names + (hasBooks() ? " books=" + bookIntervalNs + "ns depth=" + bookDepth : "");
    }

    public static ExportOptions parse(String text) {
        Set<ExportTable> tables = EnumSet.noneOf(ExportTable.class);
        long intervalNs = 0;
        int depth = 0;
        try {
            for (String word : text.split(" ")) {
                String value = word.substring(word.indexOf('=') + 1);
                switch (word.substring(0, word.indexOf('='))) {
                    case "tables" ->
                        tables.addAll(value.equals("all") ? ExportTable.OF_EVENTS : ExportTable.named(value));
                    case "books" -> intervalNs = Long.parseLong(value.substring(0, value.length() - 2));
                    case "depth" -> depth = Integer.parseInt(value);
                    default -> throw new IllegalArgumentException(word);
                }
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new ExportException("the store notes options that this release does not know: " + text, e);
        }
        return new ExportOptions(tables, intervalNs, depth);
    }
}
