package org.tallystick.archive.table;

/** The columns of the tables about money. */
final class ClearingColumns {
    private static final String DERIVATIVE = "derivative (FIX 48)";
    private static final String REPORTED_TO = "session that got the LiquidationReport";

    private ClearingColumns() {}

    static Columns assets() {
        return Columns.of("assets")
                .column("asset_id", "asset; no instrument has this id")
                .column("symbol", "its symbol")
                .column("decimals", "decimals of its amounts: 1 unit is 10^-decimals")
                .foundBy("asset_id");
    }

    static Columns terms() {
        return Columns.of("clearing_terms")
                .column("instrument_id", "instrument (FIX 48)")
                .column("clearing_kind", "SPOT, FUTURE or PERPETUAL")
                .column("quote_asset_id", "asset of its values, fees and margins")
                .optional("base_asset_id", "asset that a spot trade delivers")
                .column("multiplier_digits", "the multiplier without its decimal point", "multiplier")
                .column("multiplier_decimals", "how many of those digits are decimals")
                .column("maker_fee_ppm", "maker rate, parts per million; negative for a rebate")
                .column("taker_fee_ppm", "taker rate, parts per million")
                .optional("mark_interval_ms", "time from a settlement cycle to the next timed mark")
                .optional(
                        "house_range_ppm",
                        "how far from the mark the liquidation account trades, where the definition states it")
                .optional("max_positions", "capacity limit of its positions, where the definition states one")
                .optional("tiers", "margin tiers of a derivative, as a JSON array")
                .foundBy("instrument_id");
    }

    static Columns transfers() {
        Columns columns = Columns.of("transfers")
                .column("kind", "why the money moved", "transferKind")
                .column("asset_id", "asset")
                .column("amount", "what moved, above 0");
        ledger(columns, "from", "paid");
        ledger(columns, "to", "received");
        return columns.optional(
                        "instrument_id",
                        "instrument of the order, the trade, the settlement cycle or the insurance fund")
                .optional(
                        "cause_id",
                        "order of HOLD and RELEASE; trade of TRADE, FEE, REBATE and BUST; else the reference of the command")
                .searchedBy("from_account_id, seq")
                .searchedBy("to_account_id, seq");
    }

    private static void ledger(Columns columns, String end, String verb) {
        columns.column(end + "_ledger", "ledger account that " + verb)
                .optional(end + "_account_id", "whose CASH or HOLD that is")
                .owner(end + "_participant_id", "participant whose account it is", end + "AccountId")
                .column(end + "_balance", "what that ledger account has afterwards");
    }

    static Columns marks() {
        return Columns.of("marks")
                .column("instrument_id", DERIVATIVE)
                .column("kind", "what started the settlement cycle", "markKind")
                .column("price", "mark")
                .optional("rate_ppb", "funding rate where it was given, parts per billion", "rate")
                .column("funding_per_lot", "what a long lot owes and a short lot is due; 0 without funding")
                .optional(
                        "funding_fraction",
                        "billionths of the asset's unit that a lot owes beyond funding_per_lot, with the same sign;"
                                + " none without a funding period")
                .optional("scheduled_time_ns", "when scheduled funding was due, ns since the epoch", "scheduledTime")
                .searchedByTimeAnd("instrument_id");
    }

    static Columns indexPrices() {
        return Columns.of("index_prices")
                .column("instrument_id", DERIVATIVE)
                .column("price", "index price")
                .searchedByTimeAnd("instrument_id");
    }

    static Columns positionChanges() {
        return Columns.of("position_changes")
                .column("instrument_id", DERIVATIVE)
                .column("account_id", "account (FIX 1); 0 for the liquidation account")
                .owner("participant_id", "participant whose account it is", "accountId")
                .column("kind", "why it changed", "positionCause")
                .optional("trade_id", "trade of TRADE and BUST")
                .column("price", "price of the change")
                .column("change", "what was added; negative for a sale")
                .column("position", "position afterwards; negative for a short")
                .column(
                        "settled_value",
                        "until the next settlement cycle, the value at the mark less this is unsettled")
                .column("cost", "the value at the mark less this is the unrealised profit")
                .searchedBy("account_id, seq");
    }

    static Columns runs() {
        return Columns.of("runs")
                .column("instrument_id", DERIVATIVE)
                .column("price", "mark")
                .column("positions", "accounts in the settlement cycle")
                .column("losses", "what the losers owed")
                .column("collected", "what they paid")
                .column("from_pool", "what the instrument's insurance fund added")
                .column("from_common_pool", "what the common fund added")
                .column("gains", "what the winners were due")
                .column("paid", "what they got")
                .column(
                        "pool",
                        "what the instrument's insurance fund has then, before the liquidations of the"
                                + " settlement cycle")
                .searchedByTimeAnd("instrument_id");
    }

    static Columns unpaidLosses() {
        return ofAccount("unpaid_losses").column("due", "what it owed").column("paid", "what it paid");
    }

    static Columns haircuts() {
        return ofAccount("haircuts").column("due", "what it was due").column("paid", "what it got");
    }

    static Columns closeOuts() {
        return ofAccount("close_outs")
                .column("price", "mark")
                .closedPart("position", "position that the liquidation account took; negative for a short")
                .column("cash", "cash after the cycle's settlement")
                .column(
                        "backing",
                        "cash less unsettled losses and the maintenance of other positions. With a"
                                + " charge, at most the spare cash; without one, it went to the insurance fund if"
                                + " positive")
                .column("maintenance", "maintenance margin of the whole position")
                .wholePosition(
                        "previous_position",
                        "whole position before; none under version 3 of the rules, where the liquidation"
                                + " account takes all")
                .optional(
                        "charge",
                        "what the account paid to the insurance fund, before any refund; none under version 3 of"
                                + " the rules")
                .optional("session_id", REPORTED_TO);
    }

    static Columns deleveragings() {
        return ofAccount("deleveragings")
                .column("price", "deleveraging price")
                .column("mark_price", "mark")
                .column("position", "position that it gave up; negative for a short", "closed")
                .column("previous_position", "whole position before", "position")
                .column("spare", "its spare cash; the least for each lot goes first")
                .optional("session_id", REPORTED_TO);
    }

    static Columns liquidations() {
        return Columns.of("liquidations")
                .column("instrument_id", DERIVATIVE)
                .column("price", "deleveraging price")
                .column("position", "what the liquidation account had to close; negative for a short")
                .column("deleveraged", "the part that its orders left, with the same sign")
                .column("charges", "what the liquidated accounts paid, before refunds")
                .column("spent", "what the liquidation account lost beyond the charges, out of the budget")
                .column("spent_today", "the sum of that in this UTC day")
                .searchedByTimeAnd("instrument_id");
    }

    static Columns marginTerms() {
        return Columns.of("margin_terms")
                .column("instrument_id", DERIVATIVE)
                .optional(
                        "house_range_ppm",
                        "how far from the mark the liquidation account trades, where the command states it")
                .optional("max_price_age_ms", "age above which prices are stale; none for no check")
                .column("tiers", "margin tiers, as a JSON array");
    }

    static Columns budgets() {
        return Columns.of("liquidation_budgets")
                .column("instrument_id", DERIVATIVE)
                .column("amount", "what the insurance fund may spend on liquidation orders in one UTC day");
    }

    static Columns priceGuards() {
        return Columns.of("price_guards")
                .column("instrument_id", DERIVATIVE)
                .optional("max_jump", "maximum jump without confirmation, percent; none where the guard was removed");
    }

    static Columns heldPrices() {
        return Columns.of("held_prices")
                .column("instrument_id", DERIVATIVE)
                .column("kind", "INDEX, MARK or FINAL", "heldKind")
                .column("price", "price that was rejected")
                .column("anchor_price", "latest index, with any basis, or given mark that was accepted")
                .searchedByTimeAnd("instrument_id");
    }

    static Columns settlementTerms() {
        return Columns.of("settlement_terms")
                .column("instrument_id", DERIVATIVE)
                .optional(
                        "liquidation_fee_ppm",
                        "fee on the liquidated value, parts per million; none where the insurance fund keeps the"
                                + " whole charge")
                .optional(
                        "funding_period_ms",
                        "time in which the whole premium is paid; none for a future, and where each funding pays it")
                .optional("funding_interval_ms", "time between scheduled fundings; none without a schedule")
                .optional("basis_ppm", "what a future's anchor adds to each later index price, parts per million");
    }

    static Columns fundingForecasts() {
        return Columns.of("funding_forecasts")
                .column("instrument_id", DERIVATIVE)
                .optional(
                        "next_funding_time_ns",
                        "when the next funding is due, ns since the epoch; none where the schedule was removed",
                        "nextFundingTime")
                .optional(
                        "next_funding_rate_ppb",
                        "what longs pay then if prices and phase stay as they are, parts per billion",
                        "nextFundingRate")
                .searchedByTimeAnd("instrument_id");
    }

    static Columns debts() {
        return Columns.of("debts")
                .column("asset_id", "asset")
                .column("account_id", "account (FIX 1)")
                .owner("participant_id", "participant whose account it is", "accountId")
                .optional("instrument_id", "derivative whose insurance fund is owed; none for the common fund")
                .column("kind", "why it changed", "debtCause")
                .column("debt", "what the account owes afterwards")
                .searchedBy("account_id, seq");
    }

    static Columns expiries() {
        return ofAccount("expiries")
                .column("price", "final price")
                .column("position", "position that ended; negative for a short")
                .optional("session_id", REPORTED_TO);
    }

    static Columns forgottenReferences() {
        return Columns.of("forgotten_references")
                .column("participant_id", "participant that sent the payments")
                .column("first_reference", "first reference of the range")
                .column("last_reference", "last reference of the range")
                .column("last_used_ns", "when the newest of them was booked, ns since the epoch", "lastUsed");
    }

    static Columns marginCalls() {
        return ofAccount("margin_calls")
                .column("available", "available money after the settlement cycle, below 0")
                .column("orders", "orders that were cancelled");
    }

    private static Columns ofAccount(String table) {
        return Columns.of(table)
                .column("instrument_id", DERIVATIVE)
                .column("account_id", "account (FIX 1)")
                .owner("participant_id", "participant whose account it is", "accountId")
                .searchedBy("account_id, seq");
    }
}
