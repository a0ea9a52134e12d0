package org.tallystick.archive.table;

import org.tallystick.codecs.schema.WireField;

/** What a column holds. Every store and every file has one way to write each of these. */
public enum ColumnKind {
    NUMBER,
    /** A whole number of 32 bits: an id, or a small count. */
    ID,
    FLAG,
    /** Nanoseconds since the epoch. Its name ends with {@code _ns}; stores put a timestamp of microseconds beside it. */
    TIME,
    /** A price in units of the instrument's price decimals. */
    PRICE,
    /** A quantity in units of the instrument's quantity decimals. */
    QUANTITY,
    WORD,
    TEXT,
    /** A limit or a percentage. Rows keep it in units of 10^-4; stores and files have an exact decimal number. */
    DECIMAL,
    /** Money in units of the row's asset, or else of the quote asset of its instrument. */
    AMOUNT,
    /** An {@link #AMOUNT} of 256 bits. Rows and DuckDB keep its digits as text, and PostgreSQL has a NUMERIC. */
    WIDE_AMOUNT,
    /** A {@link #QUANTITY} of 256 bits, kept like a {@link #WIDE_AMOUNT}. */
    WIDE_QUANTITY;

    public boolean isWide() {
        return this == WIDE_AMOUNT || this == WIDE_QUANTITY;
    }

    /** Whether rows keep it as text. */
    public boolean isText() {
        return this == TEXT || isWide();
    }

    /** Whether it is kept in units of an instrument's or an asset's decimals. */
    public boolean isScaled() {
        return this == PRICE || this == QUANTITY || this == AMOUNT || isWide();
    }

    static ColumnKind of(WireField field) {
        return switch (field.kind()) {
            case PRICE -> PRICE;
            case QUANTITY -> QUANTITY;
            case DECIMAL -> DECIMAL;
            case AMOUNT -> AMOUNT;
            case WIDE_AMOUNT -> WIDE_AMOUNT;
            case WIDE_QUANTITY -> WIDE_QUANTITY;
            case ENUM, SET -> WORD;
            case TEXT, HASH, GROUP -> TEXT;
            default -> field.length() == Long.BYTES ? NUMBER : ID;
        };
    }
}
