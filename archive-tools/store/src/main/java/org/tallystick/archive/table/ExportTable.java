package org.tallystick.archive.table;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.WireMessage;

/**
 * The tables of an export. Definitions in SQL, headings of files, names in JSON and the tables in the documentation follow
 * from them. Every event of the stream is one row in one of these tables, except {@link #BOOK_LEVELS}.
 */
public enum ExportTable {
    ORDERS(
            "every order that was accepted, as it was entered",
            Columns.of("orders")
                    .column("order_id", "order id of the exchange (FIX 37)")
                    .column("cl_ord_id", "client order id (FIX 11)")
                    .column("instrument_id", "instrument (FIX 48)")
                    .column("account_id", "account (FIX 1)")
                    .owner("participant_id", "participant whose account it is", "accountId")
                    .column("session_id", "session that entered it")
                    .column("side", "side (FIX 54)")
                    .column("ord_type", "order type (FIX 40)")
                    .column("time_in_force", "time in force (FIX 59)")
                    .optional("flags", "execution instructions, separated by spaces")
                    .optional("price", "limit (FIX 44); none for a market order")
                    .column("qty", "quantity entered (FIX 38)", "leavesQty")
                    .terms()
                    .fields("displayQty")
                    .liveTerms()
                    .taggedTerms()
                    .foundBy("order_id")
                    .searchedBy("account_id, cl_ord_id")
                    .searchedByTimeAnd("session_id", "instrument_id", "participant_id")),
    ORDER_EVENTS(
            "every change of an order that is not a trade, its end included, and the order as it is afterwards",
            Columns.of("order_events")
                    .column("order_id", "order id of the exchange (FIX 37)")
                    .kind("what happened")
                    .optional("reason", "why it was cancelled; none for other kinds", "OrderCancelled.reason")
                    .column("cl_ord_id", "client order id that names it now (FIX 11)")
                    .column("instrument_id", "instrument (FIX 48)")
                    .column("account_id", "account (FIX 1)")
                    .owner("participant_id", "participant whose account it is", "accountId")
                    .column("session_id", "session that entered the order")
                    .column("side", "side (FIX 54)")
                    .optional("price", "limit now (FIX 44); none for a market order")
                    .openChange("open_change", "what the event added to the open quantity; negative where it took off")
                    .column("leaves_qty", "open quantity now (FIX 151); 0 where the order has ended")
                    .column("cum_qty", "filled quantity (FIX 14)")
                    .optional("previous_cl_ord_id", "name before a replace")
                    .optional("previous_price", "limit before a replace")
                    .optionalFlag("priority_kept", "whether a replace kept its queue priority")
                    .optional("restate_reason", "why the exchange changed it (kind RESTATED)", "OrderRestated.reason")
                    .optional("cl_ord_text", "text id that names it now")
                    .optional("previous_cl_ord_text", "text id before a replace that gave a new one")
                    .liveTerms()
                    .searchedBy("order_id")
                    .searchedByTimeAnd("session_id", "instrument_id", "participant_id")),
    REJECTIONS(
            "everything that was rejected",
            Columns.of("rejections")
                    .kind("what was rejected")
                    .column("reason", "why (FIX 103, 102)")
                    .optional("session_id", "session that asked for it")
                    .owner("participant_id", "participant of that session", "sessionId")
                    .optional("account_id", "account that was named")
                    .optional("instrument_id", "instrument that was named")
                    .optional("order_id", "order that was named by its id")
                    .optional(
                            "cl_ord_id",
                            "client order id of the request; of a mass cancel, its id",
                            "clOrdId",
                            "massCancelId")
                    .optional("orig_cl_ord_id", "client order id of the order that was named (FIX 41)")
                    .optional("side", "side that was asked for")
                    .optional("ord_type", "order type that was asked for")
                    .optional("time_in_force", "time in force that was asked for")
                    .optional("flags", "execution instructions that were asked for")
                    .optional("price", "limit that was asked for")
                    .optional("qty", "quantity that was asked for", "orderQty")
                    .optional("stop_price", "stop price that was asked for", "stopPx")
                    .optional("display_qty", "display quantity that was asked for")
                    .optional("ref_template_id", "template of the rejected message (FIX 372)")
                    .optional("entity_id", "participant, account or instrument that a rejected command was about")
                    .optional("connection_id", "connection that a rejected message came from")
                    .optional("client_seq", "sequence number that a rejected message stated")
                    .optional("attach_id", "attach id of a rejected attachment")
                    .optional("reject_field", "field for which it was rejected")
                    .optional("orig_cl_ord_text", "text id of the order that was named")
                    .terms()
                    .fields("algoId")
                    .optional("limit_kind", "limit that rejected it")
                    .optional("limit_scope", "whose limit or block rejected it")
                    .optional("limit_value", "what that limit allows")
                    .optional("limit_asked", "what the order would have made of it")
                    .optional("collar_price", "furthest price that the collar allowed")
                    .optional("bad_field", "field for which a command was rejected, by its name in the schema")
                    .fields("contingencyType")
                    .optional(
                            "bad_field_bound",
                            "the most that this field may be, its tick, or the tier that it must exceed; in the field's smallest unit")
                    .optional("asset_id", "asset that was missing")
                    .optional("shortfall", "money that was missing")
                    .taggedTerms()
                    .searchedByTimeAnd("session_id", "participant_id")),
    TRADES(
            "every trade, with both orders as they are afterwards; a busted one is also in trade_busts",
            Columns.of("trades")
                    .column("trade_id", "trade id (FIX 1003), without gaps")
                    .column("instrument_id", "instrument (FIX 48)")
                    .column("price", "price (FIX 31)")
                    .column("qty", "quantity (FIX 32)", "quantity")
                    .column("aggressor", "side that took liquidity; NONE in an auction")
                    .side("buy")
                    .side("sell")
                    .optional("buy_cl_ord_text", "text id of the buy")
                    .optional("sell_cl_ord_text", "text id of the sell")
                    .optionalFlag("self_trade", "true if both orders have one owner; otherwise false or none")
                    .optional("buy_fee", "fee of the buy, negative for a rebate; none where both fees are 0")
                    .optional("sell_fee", "fee of the sell")
                    .foundBy("trade_id")
                    .searchedBy("buy_order_id")
                    .searchedBy("sell_order_id")
                    .searchedByTimeAnd(
                            "buy_session_id",
                            "sell_session_id",
                            "instrument_id",
                            "buy_participant_id",
                            "sell_participant_id")),
    TRADE_BUSTS(
            "trades that an operator cancelled; it is exported whenever trades is",
            Columns.of("trade_busts")
                    .column("trade_id", "trade id (FIX 1003)")
                    .column("instrument_id", "instrument (FIX 48)")
                    .column("price", "price of the trade")
                    .column("qty", "quantity of the trade", "quantity")
                    .bustedSide("buy")
                    .bustedSide("sell")
                    .foundBy("trade_id")),
    MASS_CANCELS(
            "every mass cancel of one account that has ended; the orders that it ended are in order_events",
            Columns.of("mass_cancels")
                    .optional("mass_cancel_id", "client order id of the request (FIX 11)")
                    .column("account_id", "account (FIX 1)")
                    .owner("participant_id", "participant whose account it is", "accountId")
                    .column("session_id", "session that asked for it")
                    .optional("instrument_id", "instrument; none for all")
                    .optional("side", "side; none for both")
                    .column("affected_orders", "orders that it ended (FIX 533)")),
    MASS_CANCEL_JOBS(
            "every mass cancel by conditions, and every kill, that has reached all its orders",
            Columns.of("mass_cancel_jobs")
                    .column("reason", "MASS_CANCEL or KILLED, as in order_events")
                    .optional("mass_cancel_id", "client order id of the request (FIX 11)")
                    .column("session_id", "session that asked for it")
                    .optional("participant_id", "participant whose orders it reached; none for all")
                    .optional("account_id", "only orders of this account")
                    .optional("target_session_id", "only orders that this session entered")
                    .optional("instrument_id", "instrument; none for all")
                    .optional("side", "side; none for both")
                    .column("found", "orders that met the conditions")
                    .column("cancelled", "orders that it ended")
                    .column("too_late", "orders that had ended before their turn, and listed ids of no live order")),
    ALERTS(
            "price alerts that were set, cancelled or triggered",
            Columns.of("alerts")
                    .column("alert_id", "alert id of the exchange")
                    .kind("what happened")
                    .column("instrument_id", "instrument (FIX 48)")
                    .column("account_id", "account (FIX 1)")
                    .owner("participant_id", "participant whose account it is", "accountId")
                    .column("session_id", "session that set it")
                    .column("condition", "what it waits for")
                    .column("price", "price of the condition")
                    .optional("last_price", "trade price that triggered it", "lastPx")
                    .column("note", "free text, may be empty")
                    .searchedBy("alert_id")),

    AUCTIONS(
            "indicative prices, and uncrosses that were carried out",
            Columns.of("auctions")
                    .kind("what happened")
                    .column("instrument_id", "instrument (FIX 48)")
                    .optional("price", "price; none where nothing would trade, or the book was not crossed")
                    .column("volume", "quantity that would trade, or traded")
                    .optional("surplus", "what buys have more than sells at the price; indicative only")
                    .optional("trade_count", "trades of an uncross")
                    .searchedByTimeAnd("instrument_id")),
    INSTRUMENTS("every instrument as it was listed; later terms are in amendments", DefinitionColumns.instruments()),
    PHASES(
            "every change of an instrument's trading phase",
            Columns.of("phases")
                    .column("instrument_id", "instrument (FIX 48)")
                    .column("phase", "phase from now on (FIX 625)")
                    .column("previous_phase", "phase before")
                    .optional("phase_reason", "why the exchange itself changed it; none where an operator did")
                    .optional("trigger_price", "price outside the band that started a volatility auction")),
    PROTECTIONS(
            "every change of an instrument's collar and price bands, and reference prices that an operator, an anchor or a band's edge set",
            Columns.of("protections")
                    .kind("what was set")
                    .column("instrument_id", "instrument (FIX 48)")
                    .optional("collar", "width of the collar, percent")
                    .optional("dynamic_band", "width of the dynamic band, percent")
                    .optional("static_band", "width of the static band, percent")
                    .optional("min_ticks", "minimum width of all three")
                    .optional("auction_seconds", "length of a volatility auction")
                    .optional("random_end_seconds", "maximum random delay of its end")
                    .optional("reference_price", "reference price at that moment", "referencePrice", "price")
                    .optional(
                            "static_reference_price",
                            "static reference price at that moment",
                            "staticReferencePrice",
                            "price")
                    .optionalFlag("anchored", "true if trades no longer move both; otherwise false or none")),
    SCHEDULES(
            "changes of calendars, who follows them, overridden steps, and what each instrument will do next",
            Columns.of("schedules")
                    .kind("what happened")
                    .optional("instrument_id", "instrument; none where a calendar was set")
                    .optional("calendar", "name of the calendar; none where the instrument no longer follows one")
                    .optional("from_time_ns", "steps from this time on were replaced; none for all", "fromTime")
                    .optional("steps", "the new steps, as a JSON array")
                    .optional("phase", "phase of the overridden step, or the next phase", "phase", "nextPhase")
                    .optional("step_time_ns", "time that the overridden step has in the calendar", "stepTime")
                    .optional("moved_to_ns", "its new time; none where it is skipped", "movedTo")
                    .optional("next_time_ns", "when the next phase begins", "nextTime")
                    .optional("latest_time_ns", "the same with the maximum random delay", "latestTime")
                    .optional("phase_reason", "why it will begin")),
    LIMITS(
            "every change of a limit; without a value and a permission, it was removed",
            Columns.of("limits")
                    .trader()
                    .optional("instrument_id", "instrument; none for all together")
                    .column("limit_kind", "what is limited")
                    .optional("limit_value", "maximum number, quantity or value; of SHORT_SALES, the holding")
                    .optional("permission", "setting of MARKET and SHORT_SALES")
                    .optional("day_start_hour", "hour in UTC at which a day begins, where the request stated one")
                    .searchedByTimeAnd("participant_id")),
    TRADER_STATUSES(
            "every block, kill and release",
            Columns.of("trader_statuses").trader().column("status", "status from now on; ACTIVE after a release")),
    PARTICIPANTS("every participant as it was defined", DefinitionColumns.participants()),
    ACCOUNTS("every account", DefinitionColumns.accounts()),
    SESSIONS(
            "every session",
            Columns.of("sessions")
                    .column("session_id", "session")
                    .column("participant_id", "participant whose session it is")
                    .column("name", "its name")
                    .foundBy("session_id")),
    SESSION_EVENTS(
            "attachments and removals of sessions, gaps in their sequences, counts of their reports, cancels on disconnect",
            Columns.of("session_events")
                    .kind("what happened")
                    .optional("session_id", "session; none where all were meant")
                    .owner("participant_id", "participant of that session", "sessionId")
                    .optional("connection_id", "connection")
                    .optional("attach_id", "attach id")
                    .optional("next_client_seq", "number of the next message that is expected")
                    .optional("next_report_seq", "number of the next report")
                    .optional("from_client_seq", "first message that is missing or was given up")
                    .optional("message_count", "messages that are missing", "SequenceGap.count")
                    .optional("reason", "why it was detached")
                    .optional("cancel_window_ns", "length of the window of a cancel on disconnect, ns")
                    .optional("window_count", "windows that restart with a new leader", "CancelWindowsRestarted.count")
                    .searchedByTimeAnd("session_id")),
    CONTROLS(
            "the genesis, upgrades, self-trade defaults, own fee rates, keys, API tokens, logouts,"
                    + " quotas, capacity limits, and hashes of the state that were asked for",
            Columns.of("controls")
                    .kind("what happened")
                    .optional("cluster_id", "id of the cluster, hexadecimal")
                    .optional("shard", "number in the high bits of its ids")
                    .optional("rules_version", "version of the matching rules")
                    .optional("clock_mode", "where engine time comes from")
                    .optional("operator", "name of the first operator")
                    .optionalRest(
                            "bounds",
                            "the capacity limits that the genesis set, name=value, separated by spaces",
                            "GenesisApplied")
                    .optional("market_hash", "hash of the market, hexadecimal")
                    .optional("state_hash", "hash of the whole state, hexadecimal")
                    .optional("hashed_seq", "last event before the hashes", "eventSeq")
                    .optional("previous_rules_version", "version before an upgrade")
                    .optional("participant_id", "participant whose default, fee rates, key or token it is")
                    .optional("self_trade_prevention", "that default")
                    .optional("key_id", "number of a key")
                    .optional("client", "which client of the participant has it")
                    .optional("roles", "what the key or token may do, separated by spaces")
                    .optional("public_key", "the key, hexadecimal")
                    .futureId("instrument_id", "instrument that the event is about")
                    .futureId("account_id", "account that the event is about")
                    .futureId("session_id", "session that the event is about")
                    .details("details", "fields without a column, as a JSON object; none for events of rules 1 and 2")),
    BLOCKS(
            "blocks of the stream, and what the comparison of their hashes between nodes found",
            Columns.of("blocks")
                    .kind("what happened")
                    .column("block", "number of the block, from 1")
                    .optional(
                            "hash",
                            "running hash before the block's end, or what a member stated; hexadecimal",
                            "runningHash",
                            "hash")
                    .optional("majority_hash", "what the majority stated")
                    .optional("member_id", "member that differed or agrees again")
                    .optional("reported", "members that stated a hash")
                    .optional("hashes", "different hashes that they stated")
                    .optional("member_count", "members of the cluster")),
    ASSETS("every asset; its definition never changes", ClearingColumns.assets()),
    CLEARING_TERMS(
            "the terms that every cleared instrument was defined with; later ones are in margin_terms and amendments",
            ClearingColumns.terms()),
    TRANSFERS("every movement of money, with both balances after it", ClearingColumns.transfers()),
    MARKS("every mark, funding and final price; each starts a settlement cycle", ClearingColumns.marks()),
    INDEX_PRICES("every index price", ClearingColumns.indexPrices()),
    POSITION_CHANGES("every change of a position's quantity", ClearingColumns.positionChanges()),
    RUNS("the totals of every settlement cycle", ClearingColumns.runs()),
    UNPAID_LOSSES("losers of a settlement cycle that paid less than they owed", ClearingColumns.unpaidLosses()),
    HAIRCUTS("winners of a settlement cycle that got less than they were due", ClearingColumns.haircuts()),
    CLOSE_OUTS(
            "liquidations: positions, or parts of them, that went to the liquidation account",
            ClearingColumns.closeOuts()),
    MARGIN_CALLS(
            "accounts that lost orders because a settlement cycle left too little money",
            ClearingColumns.marginCalls()),
    DELEVERAGINGS(
            "positions, or parts of them, that were closed against the liquidation account",
            ClearingColumns.deleveragings()),
    LIQUIDATIONS(
            "the totals of every settlement cycle in which the liquidation account closed a position",
            ClearingColumns.liquidations()),
    MARGIN_TERMS(
            "every change of a derivative's tiers, liquidation (house) range and price age",
            ClearingColumns.marginTerms()),
    LIQUIDATION_BUDGETS("every change of a derivative's liquidation budget", ClearingColumns.budgets()),
    PRICE_GUARDS("every change of a derivative's price guard", ClearingColumns.priceGuards()),
    HELD_PRICES("index, mark and final prices that the price guard rejected", ClearingColumns.heldPrices()),
    FORGOTTEN_REFERENCES("payment references that would be booked again", ClearingColumns.forgottenReferences()),
    AMENDMENTS(
            "every amendment and rename of an instrument, with all its terms afterwards",
            DefinitionColumns.amendments()),
    DELISTINGS("every instrument that was delisted", DefinitionColumns.delistings()),
    PARTICIPANT_CHANGES(
            "every change of a participant's roles, or of whom it represents", DefinitionColumns.participantChanges()),
    FREEZES("every freeze and release of money", DefinitionColumns.freezes()),
    CLOSURES("every account and participant that was closed", DefinitionColumns.closures()),
    SETTLEMENT_TERMS(
            "a derivative's liquidation fee, funding terms and basis, as defined and after every change",
            ClearingColumns.settlementTerms()),
    FUNDING_FORECASTS(
            "every change of the time or the expected rate of the next scheduled funding",
            ClearingColumns.fundingForecasts()),
    DEBTS("every change of what an account owes to an insurance fund", ClearingColumns.debts()),
    EXPIRIES("positions that an expiry or a delisting ended", ClearingColumns.expiries()),
    MMP_EVENTS("settings, groups, triggers and resets of market maker protection", MakerColumns.protections()),
    CURRENT_PRICES(
            "prices with which a bust, an operator or a band's edge replaced the last trade price",
            MakerColumns.currentPrices()),
    BOOK_LEVELS(
            "levels of the books at intervals, only of books that changed; seq is the last event before the sample",
            Columns.of("book_levels")
                    .plain(
                            ColumnKind.TIME,
                            "sample_time_ns",
                            false,
                            "time of the sample, ns since the epoch: a multiple of the interval")
                    .plain(ColumnKind.ID, "instrument_id", false, "instrument (FIX 48)")
                    .plain(ColumnKind.WORD, "side", false, "side", "BUY", "SELL")
                    .plain(
                            ColumnKind.ID,
                            "level",
                            false,
                            "1 for the best; one row with level 1 and no price where the side is empty")
                    .plain(ColumnKind.PRICE, "price", true, "price of the level")
                    .plain(
                            ColumnKind.QUANTITY,
                            "qty",
                            true,
                            "displayed quantity at the level; none where it is 2^63 or more")
                    .plain(ColumnKind.ID, "orders", false, "orders at the level")
                    .searchedBy("instrument_id, sample_time_ns"));

    /**
     * Version of all tables together; raised with a new table, or with new columns, which are optional and at the end. Each
     * tagged term raises it by one, so that stores are migrated for it.
     */
    public static final int VERSION = 10
            + (int) DataDictionary.taggedFields().stream()
                    .filter(field -> field.export() != null)
                    .count();

    /** Tables that say what numbers in other tables stand for; every export has them. */
    public static final Set<ExportTable> REFERENCE = Set.copyOf(EnumSet.of(
            INSTRUMENTS,
            PARTICIPANTS,
            ACCOUNTS,
            SESSIONS,
            CONTROLS,
            ASSETS,
            CLEARING_TERMS,
            MARGIN_TERMS,
            SETTLEMENT_TERMS,
            AMENDMENTS,
            DELISTINGS,
            PARTICIPANT_CHANGES,
            FREEZES,
            CLOSURES));

    /** Tables that together have every event once. */
    public static final Set<ExportTable> OF_EVENTS = Set.copyOf(EnumSet.complementOf(EnumSet.of(BOOK_LEVELS)));

    private final String meaning;
    private final Columns columns;

    ExportTable(String meaning, Columns columns) {
        this.meaning = meaning;
        this.columns = columns;
    }

    /** Tables by their names, which commas separate; an {@link IllegalArgumentException} lists the known names. */
    public static Set<ExportTable> named(String names) {
        Set<ExportTable> tables = EnumSet.noneOf(ExportTable.class);
        for (String name : names.split(",")) {
            tables.add(Arrays.stream(values())
                    .filter(table -> table.tableName().equals(name.strip()))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("there is no table " + name + "; there are "
                            + Arrays.stream(values())
                                    .map(ExportTable::tableName)
                                    .collect(Collectors.joining(", ")))));
        }
        return tables;
    }

    /** The table that has the rows of an event; null for a message that is no event. */
    public static ExportTable of(WireMessage event) {
        String name = EventTables.tableOf(event);
        return name == null ? null : valueOf(name.toUpperCase(Locale.ROOT));
    }

    /** The version that brought the table. */
    public int since() {
        return switch (this) {
            case ALERTS -> 3;
            case TRADE_BUSTS, MASS_CANCEL_JOBS, PROTECTIONS, SCHEDULES, LIMITS, TRADER_STATUSES -> 7;
            case DELEVERAGINGS,
                    LIQUIDATIONS,
                    MARGIN_TERMS,
                    LIQUIDATION_BUDGETS,
                    PRICE_GUARDS,
                    HELD_PRICES,
                    FORGOTTEN_REFERENCES -> 9;
            case AMENDMENTS, DELISTINGS, PARTICIPANT_CHANGES, FREEZES, CLOSURES -> 10;
            case SETTLEMENT_TERMS, FUNDING_FORECASTS, DEBTS, EXPIRIES -> 11;
            case MMP_EVENTS, CURRENT_PRICES -> 12;
            default -> compareTo(ASSETS) >= 0 && compareTo(MARGIN_CALLS) <= 0 ? 8 : 1;
        };
    }

    public String tableName() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String meaning() {
        return meaning;
    }

    public List<Column> columns() {
        return columns.columns;
    }

    /** How each of its events fills the columns behind {@code cause_client_seq}. */
    public Map<WireMessage, List<Cell>> cells() {
        return columns.cells;
    }

    /** Columns by which users search, each a list separated by commas, with names as files have them. */
    public List<String> indexes() {
        return columns.indexes;
    }

    /** The column that is different in every row; null if there is none. */
    public String id() {
        return columns.id;
    }

    /** Whether {@code seq} is different in every row. */
    public boolean isOfEvents() {
        return this != BOOK_LEVELS;
    }

    /** Columns that order the rows, separated by commas; together they are different in every row. */
    public String key() {
        return isOfEvents() ? "seq" : "seq, instrument_id, side, level";
    }
}
