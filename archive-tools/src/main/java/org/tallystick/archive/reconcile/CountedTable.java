package org.tallystick.archive.reconcile;

import java.util.Locale;
import org.tallystick.archive.store.Dialect;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.codecs.schema.WireMessage;

/** The tables as the recount knows them: what is added up of their rows. */
enum CountedTable {
    ORDERS("instrument_id", "qty_units", null),
    ORDER_EVENTS("instrument_id", "open_change_units", null),
    REJECTIONS("0", "seq", null),
    TRADES("instrument_id", "qty_units", "quantity"),
    MASS_CANCELS("0", "affected_orders", "affectedOrders"),
    ALERTS("0", "seq", null),
    AUCTIONS("instrument_id", "volume_units", "volume"),
    INSTRUMENTS("0", "seq", null),
    PHASES("0", "seq", null),
    PARTICIPANTS("0", "seq", null),
    ACCOUNTS("0", "seq", null),
    SESSIONS("0", "seq", null),
    SESSION_EVENTS("0", "seq", null),
    CONTROLS("0", "seq", null),
    BLOCKS("0", "block", "block");

    private final String instrument;
    private final String column;
    /** Field of an event that is added up; null for its number. */
    final String field;

    CountedTable(String instrument, String column, String field) {
        this.instrument = instrument;
        this.column = column;
        this.field = field;
    }

    /** The table that has an event's row; null where none does. */
    static CountedTable of(WireMessage event) {
        ExportTable table = event == null ? null : ExportTable.of(event);
        return table == null ? null : valueOf(table.name());
    }

    boolean isByInstrument() {
        return !instrument.equals("0");
    }

    String tableName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The table as the store knows it. */
    ExportTable inStore() {
        return ExportTable.valueOf(name());
    }

    /**
     * A query for rows of instrument, day, count, sum, and sum of prices where the table has trades; one parameter, the event
     * before which it ends.
     */
    String query(Dialect dialect) {
        return "SELECT " + instrument + " AS instrument, " + dialect.quotient("engine_time_ns", "86400000000000")
                + " AS day, count(*), CAST(sum(" + column + ") AS TEXT), CAST("
                + (this == TRADES ? "sum(price_units)" : "0") + " AS TEXT) FROM " + tableName()
                + " WHERE seq < ? GROUP BY 1, 2";
    }
}
