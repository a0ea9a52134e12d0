package org.tallystick.codecs.schema;

import java.util.Locale;

/** What the value of a field means, which says how it is shown. */
public enum FieldKind {
    NUMBER,
    /** In the smallest unit of the instrument's price decimals. */
    PRICE,
    /** In the smallest unit of the instrument's quantity decimals. */
    QUANTITY,
    /** Nanoseconds since the epoch. */
    TIME,
    /** 64 bits that are shown in hexadecimal digits. */
    HASH,
    /** A secret of a session, which is never shown. */
    TOKEN,
    /** An instrument or an asset: no two of them have one id or one symbol. */
    INSTRUMENT,
    ACCOUNT,
    SESSION,
    PARTICIPANT,
    /** Number of an order of the exchange. */
    ORDER,
    CL_ORD_ID,
    /** Template id of another message. */
    TEMPLATE,
    ENUM,
    SET,
    /** ASCII, padded with zero bytes. */
    TEXT,
    COMPOSITE,
    /** Entries, as many as the message says, of several fields each. */
    GROUP,
    /** A number with {@link #DECIMALS} decimals, whatever the instrument: a limit, or a percentage. */
    DECIMAL,
    /** Money, in the smallest unit of the message's asset, or else of the quote asset of its instrument. */
    AMOUNT,
    /** A signed fraction with {@link #RATE_DECIMALS} decimals. */
    RATE,
    /** An {@link #AMOUNT} of 256 bits. */
    WIDE_AMOUNT,
    /** A {@link #QUANTITY} of 256 bits. */
    WIDE_QUANTITY;

    /** Decimals of a {@link #DECIMAL}. */
    public static final int DECIMALS = 4;

    /** Decimals of a {@link #RATE}. */
    public static final int RATE_DECIMALS = 9;

    /** Whether {@link WireField#wide} reads it, and not {@link WireField#number}. */
    public boolean isWide() {
        return this == WIDE_AMOUNT || this == WIDE_QUANTITY;
    }

    /** What stands in front of a number of this kind that has no name, for example {@code instrument:}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT) + ':';
    }

    /** The id in a text such as {@code instrument:7}; 0 for any other text. */
    public int idIn(String text) {
        return text.matches(label() + "\\d{1,7}") ? Integer.parseInt(text.substring(label().length())) : 0;
    }
}
