package org.tallystick.engine.book;

/** Rows of longs, for reading: a {@link SideTable}, or its copy for a snapshot. */
public interface Rows {
    long get(int row, int column);
}
