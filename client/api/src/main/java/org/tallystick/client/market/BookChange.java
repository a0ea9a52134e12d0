package org.tallystick.client.market;

/** What a transaction did to an order that a book shows. An order that loses its place is removed and added again. */
public enum BookChange {
    /** It joined the back of its level. */
    ADDED,

    /** It shows less, and keeps its place. */
    REDUCED,

    /** It left its level. */
    REMOVED
}
