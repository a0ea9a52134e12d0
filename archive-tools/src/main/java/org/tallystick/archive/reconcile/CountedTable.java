package org.tallystick.archive.reconcile;

import java.util.Locale;
import org.tallystick.archive.store.Dialect;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.codecs.schema.WireMessage;

/** The tables as the recount knows them: which events are their rows, and what is added up of them. */
enum CountedTable {
    ORDERS("", "instrument_id", "qty_units", null),
    ORDER_EVENTS("", "instrument_id", "open_change_units", null),
    REJECTIONS(".*(Rejected|Refused)", "0", "seq", null),
    TRADES("Trade", "instrument_id", "qty_units", "quantity"),
    MASS_CANCELS("MassCancelCompleted", "0", "affected_orders", "affectedOrders"),
    ALERTS("Alert.*", "0", "seq", null),
    AUCTIONS("Auction.*", "instrument_id", "volume_units", "volume"),
    INSTRUMENTS("InstrumentDefined", "0", "seq", null),
    PHASES("PhaseChanged", "0", "seq", null),
    PARTICIPANTS("ParticipantDefined", "0", "seq", null),
    ACCOUNTS("AccountDefined", "0", "seq", null),
    SESSIONS("SessionCreated", "0", "seq", null),
    SESSION_EVENTS("(Session|Sequence|CancelWindow).*", "0", "seq", null),
    CONTROLS("GenesisApplied|HashReported|RulesUpgraded|SelfTradeDefaultSet", "0", "seq", null),
    BLOCKS("(Block|Node).*", "0", "block", "block");

    /** Names of the events; none where the order decides with which they begin. */
    private final String events;

    private final String instrument;
    private final String column;
    /** Field of an event that is added up; null for its number. */
    final String field;

    CountedTable(String events, String instrument, String column, String field) {
        this.events = events;
        this.instrument = instrument;
        this.column = column;
        this.field = field;
    }

    /** The table that has an event's row; null where none does. */
    static CountedTable of(WireMessage event) {
        for (CountedTable table : values()) {
            if (event != null && event.name().matches(table.events)) {
                return table;
            }
        }
        return null;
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
