package org.tallystick.flow.imports.china;

import java.io.IOException;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.ImportCounts;

/** A table of tick-by-tick data, whose methods speak of its current row. */
interface TickSource extends AutoCloseable {
    CsvRows rows();

    /** Goes to the next row that is no filler; false at the end. */
    boolean next() throws FlowFormatException;

    /** Reports the fillers and the unknown columns. */
    void addPassedOver(ImportCounts counts);

    /** The instrument; null if it is one of another exchange. */
    String symbol() throws FlowFormatException;

    /** Type of the row as the exchange calls it. */
    char type() throws FlowFormatException;

    /** What the row says. */
    RecordedTick tick() throws FlowFormatException;

    @Override
    void close() throws IOException;
}
