package org.tallystick.flow.imports.china;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.ImportCounts;
import org.tallystick.flow.imports.internal.TableReader;

/** A table of tick-by-tick data, whose methods speak of its current row. */
abstract class TickSource extends TableReader {
    private final List<String> columns;
    private final Set<String> unused;
    private final int[] content;

    /** Opens a table in front of its first row. A filler says nothing in the columns of {@code content}. */
    TickSource(Path file, List<String> columns, List<String> required, Set<String> unused, int... content)
            throws IOException {
        super(file);
        this.columns = columns;
        this.unused = unused;
        this.content = content.clone();
        readHeader(columns, required);
        rows.expectThreeDecimals();
    }

    /** Goes to the next row that is no filler; false at the end. */
    final boolean next() throws FlowFormatException {
        return passed.next(rows, content);
    }

    /** The instrument; null if it is one of another exchange. */
    abstract String symbol() throws FlowFormatException;

    /** Type of the row as the exchange calls it. */
    abstract char type() throws FlowFormatException;

    /** What the row says. */
    abstract RecordedTick tick() throws FlowFormatException;

    /** Reads all rows, closes the table, and returns the number of rows. */
    final long check() throws IOException {
        try (this) {
            while (next()) {
                if (symbol() != null) {
                    tick();
                }
            }
            return row();
        }
    }

    /** Closes the table, and says how it is written, for people. */
    final String form() throws IOException {
        try (this) {
            return rows.form();
        }
    }

    @Override
    public final void addPassedOver(ImportCounts counts) {
        passed.columns(rows, columns, unused);
        passed.addTo(counts);
    }
}
