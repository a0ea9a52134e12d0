package org.tallystick.flow.imports;

/** What became of a recorded message. */
public enum Outcome {
    MAPPED("mapped"),
    NO_EFFECT("nothing to do in a flow"),
    OTHER_SYMBOL("another symbol"),
    HIDDEN("execution of a hidden order, counted and not invented"),
    CROSS("cross as a whole, its orders have their own messages"),
    BROKEN_TRADE("broken trade, changes no book"),
    AGGRESSOR("the aggressor's side of fills"),
    NO_RESTING_ORDER("trade with a hidden or implied order, counted and not invented"),
    UNKNOWN_ORDER("order is not in the book"),
    ID_IN_USE("an order with this id is in the book"),
    NO_QUANTITY("no quantity"),
    NO_PRICE("no price"),
    OLD("older than a message or order book before it"),
    UNKNOWN_TYPE("unknown type"),
    FILLER("filler row of zeros and blanks"),
    REPEATED("trade that another message has reported"),
    OUTSIDE("outside the time of the book"),
    FAR_FROM_BOOK("price far from the book");

    private final String text;

    Outcome(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }
}
