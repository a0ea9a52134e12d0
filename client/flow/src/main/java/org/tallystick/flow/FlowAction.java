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
    COMMAND;

    /** The actions that stand in a file by their names. */
    public static final List<FlowAction> NAMED = List.copyOf(EnumSet.range(NEW, UNCROSS));
}
