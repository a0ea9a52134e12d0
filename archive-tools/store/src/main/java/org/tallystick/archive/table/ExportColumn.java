package org.tallystick.archive.table;

/**
 * The columns that code reads from an {@code EventRow}, by their Java type. A constant stands for the column of its name in
 * every table. No row can be made if one is in no table, or has another type there.
 */
public sealed interface ExportColumn {
    /** Its name in files, in upper case. */
    String name();

    /** A {@code long}; {@code TableRows.ABSENT} for NULL. */
    enum Numeric implements ExportColumn {
        ALERT_ID,
        AMOUNT,
        ANCHORED,
        BASIS_PPM,
        BUY_CL_ORD_ID,
        BUY_CUM_QTY,
        BUY_FEE,
        BUY_LEAVES_QTY,
        BUY_ORDER_ID,
        CAUSE_ID,
        CHARGE,
        CL_ORD_ID,
        COLLAR_PRICE,
        CUM_QTY,
        DEBT,
        DISPLAYED_QTY,
        FROM_BALANCE,
        FROZEN,
        FUNDING_FRACTION,
        FUNDING_INTERVAL_MS,
        FUNDING_PERIOD_MS,
        INDEX_PRICE,
        LAST_PRICE,
        LEAVES_QTY,
        LIMIT_ASKED,
        LIMIT_VALUE,
        LIQUIDATION_FEE_PPM,
        LOG_POSITION,
        LOT_SIZE,
        MARK_PRICE,
        MAX_QTY,
        MIN_QTY,
        MULTIPLIER_DIGITS,
        NEXT_FUNDING_RATE_PPB,
        NEXT_FUNDING_TIME_NS,
        OPEN_CHANGE,
        ORDER_ID,
        ORDERS,
        PAID,
        PRICE,
        PRIORITY_KEPT,
        QTY,
        RATE_PPB,
        SAMPLE_TIME_NS,
        SCHEDULED_TIME_NS,
        SELL_CL_ORD_ID,
        SELL_CUM_QTY,
        SELL_FEE,
        SELL_LEAVES_QTY,
        SELL_ORDER_ID,
        SHORTFALL,
        STOP_PRICE,
        SURPLUS,
        TICK_SIZE,
        TO_BALANCE,
        TRADE_COUNT,
        TRADE_ID,
        TRIGGER_PRICE,
        VOLUME
    }

    /** An id or a small count, as an {@code int}; 0 for NULL. */
    enum Id implements ExportColumn {
        CAUSE_SESSION_ID,
        ACCOUNT_ID,
        ASSET_ID,
        BASE_ASSET_ID,
        BUY_ACCOUNT_ID,
        BUY_PARTICIPANT_ID,
        DECIMALS,
        FROM_ACCOUNT_ID,
        FROM_PARTICIPANT_ID,
        INSTRUMENT_ID,
        MAKER_FEE_PPM,
        MULTIPLIER_DECIMALS,
        PARTICIPANT_ID,
        PRICE_DECIMALS,
        QTY_DECIMALS,
        QUOTE_ASSET_ID,
        RULES_VERSION,
        SELL_ACCOUNT_ID,
        SELL_PARTICIPANT_ID,
        SESSION_ID,
        TAKER_FEE_PPM,
        TO_ACCOUNT_ID,
        TO_PARTICIPANT_ID
    }

    /** A text or a word. */
    enum Text implements ExportColumn {
        AGGRESSOR,
        BOUNDS,
        BUY_CL_ORD_TEXT,
        CALENDAR,
        CL_ORD_TEXT,
        CLEARING_KIND,
        CLUSTER_ID,
        CONDITION,
        DESCRIPTION,
        DETAILS,
        FLAGS,
        FROM_LEDGER,
        INSTRUMENT_KIND,
        KIND,
        LIMIT_KIND,
        LIMIT_SCOPE,
        NAME,
        NOTE,
        ORD_TYPE,
        PHASE,
        PHASE_REASON,
        PREVIOUS_SYMBOL,
        REASON,
        REJECT_FIELD,
        REPRESENTS,
        RESTATE_REASON,
        ROLES,
        SELL_CL_ORD_TEXT,
        SIDE,
        STANDING,
        STATUS,
        SYMBOL,
        TIME_IN_FORCE,
        TO_LEDGER
    }

    /** A number of 256 bits. */
    enum Wide implements ExportColumn {
        AVAILABLE,
        BACKING,
        CHANGE,
        COST,
        DUE,
        FUNDING_PER_LOT,
        MAINTENANCE,
        POSITION,
        PREVIOUS_POSITION
    }
}
