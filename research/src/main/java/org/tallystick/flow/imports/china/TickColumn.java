package org.tallystick.flow.imports.china;

/** What a column of tick-by-tick data says. */
enum TickColumn {
    /** Place of the row among those of all files. */
    INDEX,
    SYMBOL,
    TIME,
    TYPE,
    /** Id of an order, where buyer and seller have no columns of their own. */
    ORDER,
    BUYER,
    SELLER,
    /** Side of an order, aggressor of a trade. */
    SIDE,
    PRICE,
    QTY
}
