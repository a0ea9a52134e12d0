package org.tallystick.archive.table;

/** Fills one column of a row from an event. */
@FunctionalInterface
public interface Cell {
    /** Sets the row's next column. */
    void put(TableRows row, RowEvent event);
}
