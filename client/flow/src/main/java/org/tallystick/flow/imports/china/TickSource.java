package org.tallystick.flow.imports.china;

import java.io.IOException;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowFormatException;

/** A table of tick-by-tick data, whose methods speak of its current row. */
interface TickSource extends AutoCloseable {
    CsvRows rows();

    /** The instrument; null if it is one of another exchange. */
    String symbol() throws FlowFormatException;

    /** Type of the row as the exchange calls it. */
    char type() throws FlowFormatException;

    /** What the row says. */
    RecordedTick tick() throws FlowFormatException;

    @Override
    void close() throws IOException;
}
