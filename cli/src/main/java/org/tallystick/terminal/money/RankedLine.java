package org.tallystick.terminal.money;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import org.tallystick.flow.SortedRows;

/** A line of a statement, with its {@link StatementRow#rank}. */
record RankedLine(long rank, String text) {
    static SortedRows<RankedLine> sorter() {
        Path folder = Path.of(System.getProperty("java.io.tmpdir"));
        return new SortedRows<>(folder, Comparator.comparingLong(RankedLine::rank), new SortedRows.Codec<>() {
            @Override
            public void write(RankedLine line, DataOutput out) throws IOException {
                out.writeLong(line.rank);
                out.writeUTF(line.text);
            }

            @Override
            public RankedLine read(DataInput in) throws IOException {
                return new RankedLine(in.readLong(), in.readUTF());
            }
        });
    }

    void addTo(SortedRows<RankedLine> lines) {
        try {
            lines.add(this);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write a temporary file: " + e.getMessage(), e);
        }
    }
}
