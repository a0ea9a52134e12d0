package org.tallystick.archive.table;

/** The columns of the tables that define instruments and customers, and of those that change them. */
final class DefinitionColumns {
    private static final String INSTRUMENT = "instrument (FIX 48)";
    private static final String PARTICIPANT = "participant (FIX 453)";

    private DefinitionColumns() {}

    static Columns instruments() {
        Columns columns = Columns.of("instruments")
                .column("instrument_id", INSTRUMENT)
                .column("symbol", "symbol (FIX 55)")
                .column("description", "free text, may be empty")
                .column("instrument_kind", "kind (FIX 167)", "kind")
                .column("price_decimals", "decimals of its prices: 1 unit is 10^-price_decimals")
                .column("qty_decimals", "decimals of its quantities");
        return sizes(columns).foundBy("instrument_id");
    }

    static Columns amendments() {
        Columns columns = Columns.of("amendments")
                .column("instrument_id", INSTRUMENT)
                .column("symbol", "symbol from now on (FIX 55)")
                .column("previous_symbol", "symbol before; the same unless it was renamed")
                .column("description", "free text, may be empty");
        return sizes(columns)
                .optional("maker_fee_ppm", "maker rate, parts per million; none unless it is cleared")
                .optional("taker_fee_ppm", "taker rate, parts per million")
                .optional("mark_price", "mark price of a derivative, rounded to the tick")
                .optional("index_price", "its index price, likewise")
                .optional("anchor_price", "its anchor price, likewise")
                .optional("held_price", "the price that its price guard holds, likewise")
                .searchedBy("instrument_id, seq");
    }

    private static Columns sizes(Columns columns) {
        return columns.column("tick_size", "prices are multiples of it (FIX 969)")
                .column("lot_size", "quantities are multiples of it (FIX 561)")
                .column("min_qty", "minimum quantity of an order (FIX 562)")
                .column("max_qty", "maximum quantity of an order (FIX 1140)");
    }

    static Columns delistings() {
        return Columns.of("delistings")
                .column("instrument_id", INSTRUMENT)
                .column("symbol", "its last symbol, which is free from now on")
                .foundBy("instrument_id");
    }

    static Columns participants() {
        return ofParticipant("participants").foundBy("participant_id").searchedBy("name");
    }

    static Columns participantChanges() {
        return ofParticipant("participant_changes").searchedBy("participant_id, seq");
    }

    private static Columns ofParticipant(String table) {
        return Columns.of(table)
                .column("participant_id", PARTICIPANT)
                .column("name", "its name")
                .optional("roles", "what it may do, separated by spaces")
                .optional("represents", "participants that a gateway acts for, their numbers separated by spaces");
    }

    static Columns accounts() {
        return Columns.of("accounts")
                .column("account_id", "account (FIX 1)")
                .column("participant_id", "participant whose account it is")
                .column("name", "its name; empty for the anonymous one")
                .foundBy("account_id")
                .searchedBy("participant_id, name");
    }

    static Columns freezes() {
        return Columns.of("freezes")
                .column("participant_id", PARTICIPANT)
                .optional("account_id", "only this account of it")
                .flag("frozen", "true for a freeze, false for a release");
    }

    static Columns closures() {
        return Columns.of("closures")
                .kind("ACCOUNT_CLOSED or PARTICIPANT_CLOSED")
                .column("participant_id", PARTICIPANT)
                .optional("account_id", "account that was closed; none where the participant was")
                .optional("name", "name of a closed participant")
                .searchedBy("participant_id")
                .searchedBy("account_id");
    }
}
