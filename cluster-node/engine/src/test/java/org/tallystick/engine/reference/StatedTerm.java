package org.tallystick.engine.reference;

/** The numbers of {@code orderTerms} in the schema, and the tagged terms that the rules look at. Enumerations are held by their value. */
public enum StatedTerm {
    STOP_PRICE,
    DISPLAY_QTY,
    DISPLAYED_QTY,
    EXPIRE_TIME,
    MIN_QTY,
    TRAIL_OFFSET,
    TRAIL_UNIT,
    PEG_TYPE,
    PEG_OFFSET,
    PEG_LIMIT,
    OCO_ORDER_ID,
    BRACKET_ORDER_ID,
    SELF_TRADE_GROUP,
    SELF_TRADE_PREVENTION,
    STANDING,
    CONTINGENCY_TYPE
}
