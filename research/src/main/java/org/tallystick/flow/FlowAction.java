package org.tallystick.flow;

import java.util.EnumSet;
import java.util.List;

/** What a row of a flow asks for. */
public enum FlowAction {
    NEW,
    CANCEL,
    /** Give an order a new price, a new open quantity, or both. */
    REPLACE,
    /** Take a quantity off an order. */
    REDUCE,
    /** Cancel all orders of the account in the symbol. */
    MASS_CANCEL,
    /** Set the symbol's trading phase. */
    PHASE,
    UNCROSS,
    /** Any other operator command of the data dictionary. A file has that command's own word. */
    COMMAND,
    /** Replace the account's bid and ask in the symbol. Consecutive rows may form one mass quote. */
    QUOTE,
    /** Cancel the orders that meet all conditions of the row. */
    CANCEL_ALL,
    /** A step of a calendar. Consecutive rows form one request. */
    CALENDAR,
    /** Let time pass, so that the exchange does what is due. */
    WAIT,
    /** Replace the margin tiers, the house range and the price age of a derivative. */
    TERMS;

    /** The actions that all flows share, and that a summary always counts. Their rows have no {@link RowDetail}. */
    public static final List<FlowAction> NAMED = List.copyOf(EnumSet.range(NEW, UNCROSS));
}
