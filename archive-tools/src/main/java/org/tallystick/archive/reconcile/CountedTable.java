package org.tallystick.archive.reconcile;

import java.util.List;
import org.tallystick.archive.store.Dialect;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.codecs.schema.WireMessage;

/**
 * A table as the recount knows it: what is added up of its rows.
 *
 * @param inStore        the table
 * @param isByInstrument whether each instrument has sums of its own
 * @param column         the column that is added up
 * @param field          the field of an event that is added up; null for the event's number
 */
record CountedTable(ExportTable inStore, boolean isByInstrument, String column, String field) {
    /** All tables of events, in their order. */
    static final List<CountedTable> ALL =
            ExportTable.OF_EVENTS.stream().sorted().map(CountedTable::of).toList();

    static final CountedTable ORDERS = of(ExportTable.ORDERS);
    static final CountedTable ORDER_EVENTS = of(ExportTable.ORDER_EVENTS);

    /** Of a table without a case, the numbers of its events are added up. */
    private static CountedTable of(ExportTable table) {
        return switch (table) {
            case ORDERS -> new CountedTable(table, true, "qty_units", null);
            case ORDER_EVENTS -> new CountedTable(table, true, "open_change_units", null);
            case TRADES -> new CountedTable(table, true, "qty_units", "quantity");
            case TRADE_BUSTS -> new CountedTable(table, true, "qty_units", "quantity");
            case MASS_CANCEL_JOBS -> new CountedTable(table, false, "cancelled", "cancelled");
            case MASS_CANCELS -> new CountedTable(table, false, "affected_orders", "affectedOrders");
            case AUCTIONS -> new CountedTable(table, true, "volume_units", "volume");
            case TRANSFERS -> new CountedTable(table, false, "amount_units", "amount");
            case RUNS, HAIRCUTS, UNPAID_LOSSES -> new CountedTable(table, true, "paid_units", "paid");
            case MARKS, INDEX_PRICES, POSITION_CHANGES, CLOSE_OUTS, DELEVERAGINGS, HELD_PRICES, EXPIRIES ->
                new CountedTable(table, true, "price_units", "price");
            case LIQUIDATIONS -> new CountedTable(table, true, "spent_units", "spent");
            case LIQUIDATION_BUDGETS -> new CountedTable(table, true, "amount_units", "amount");
            case DEBTS -> new CountedTable(table, false, "debt_units", "debt");
            case BLOCKS -> new CountedTable(table, false, "block", "block");
            default -> new CountedTable(table, false, "seq", null);
        };
    }

    /** The table that has an event's row; null where none does. */
    static CountedTable of(WireMessage event) {
        ExportTable table = event == null ? null : ExportTable.of(event);
        return table == null ? null : of(table);
    }

    String tableName() {
        return inStore.tableName();
    }

    /**
     * A query for rows of instrument, day, count, sum, and sum of prices where the table has trades. It ends before
     * the event {@code endSeq}.
     */
    String query(Dialect dialect, long endSeq) {
        return "SELECT " + (isByInstrument ? "instrument_id" : "0") + " AS instrument, "
                + dialect.quotient("engine_time_ns", "86400000000000")
                + " AS day, count(*), CAST(sum(" + column + ") AS TEXT), CAST("
                + (inStore == ExportTable.TRADES ? "sum(price_units)" : "0") + " AS TEXT) FROM " + tableName()
                + " WHERE seq < " + endSeq + " GROUP BY 1, 2";
    }
}
