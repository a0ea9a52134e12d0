package org.tallystick.flow.imports.internal;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import org.agrona.CloseHelper;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.ImportCounts;

/** Reads a table of recorded data. A subclass reads the header in its constructor, and gives the rows their meaning. */
public abstract class TableReader implements Closeable {
    public final CsvRows rows;
    protected final PassedOver passed;

    protected TableReader(Path file) throws FlowFormatException {
        passed = new PassedOver(file);
        rows = CsvRows.open(file);
    }

    /** Calls {@link CsvRows#readHeaderWith}, and closes the file if that fails. */
    protected final void readHeader(List<String> wanted, List<String> required) throws FlowFormatException {
        try {
            rows.readHeaderWith(wanted, required);
        } catch (FlowFormatException e) {
            throw closing(e);
        }
    }

    /** Calls {@link CsvRows#withoutHeader}, and closes the file if that fails. */
    protected final int withoutHeader(IntFunction<List<String>> columnsOf) throws FlowFormatException {
        try {
            return rows.withoutHeader(columnsOf);
        } catch (FlowFormatException e) {
            throw closing(e);
        }
    }

    /** Closes the file for a constructor that is about to throw. */
    protected final <E extends IOException> E closing(E failure) {
        CloseHelper.quietClose(rows);
        return failure;
    }

    /** The number of the current row, from 1. */
    public final long row() {
        return rows.row();
    }

    /** A fault of the current row. */
    public final FlowFormatException fault(String problem) {
        return rows.rowFault(problem);
    }

    /** Reports the fillers and the unknown columns. Call it once, after the last row. */
    public void addPassedOver(ImportCounts counts) {
        passed.addTo(counts);
    }

    public final long bytesRead() {
        return rows.bytesRead();
    }

    public final long fileLength() {
        return rows.fileLength();
    }

    @Override
    public final void close() throws IOException {
        rows.close();
    }
}
