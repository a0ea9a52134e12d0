package org.tallystick.perf.mix;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.flow.FlowReader;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.InstrumentsFile;

/** Rows of a file. Where it ends it begins anew, with ids that were not there before. */
final class RecordedRows implements FlowRows {
    private final Path file;
    private final Instruments instruments;
    private final List<String> accounts = new ArrayList<>();
    private FlowReader reader;
    private long greatestId;
    private long shift;

    /** @throws IOException where the file or that of its instruments, beside it, cannot be read */
    RecordedRows(Path file) throws IOException {
        this.file = file;
        instruments = InstrumentsFile.read(InstrumentsFile.find(file));
        reader = FlowReader.open(file, instruments);
        accounts.add("");
    }

    @Override
    public String describe() {
        return "flow of " + file.getFileName() + ", repeated with new ids when it ends";
    }

    @Override
    public Instruments instruments() {
        return instruments;
    }

    @Override
    public List<String> accounts() {
        return accounts;
    }

    @Override
    public void next(FlowRow row) throws IOException {
        if (!reader.read(row)) {
            beginAnew();
            if (!reader.read(row)) {
                throw new IOException(file + ": the flow has no rows");
            }
        }
        for (int i = accounts.size(); i < reader.accounts().count(); i++) {
            accounts.add(reader.accounts().name(i));
        }
        if (row.clOrdId != FlowRow.ABSENT) {
            greatestId = Math.max(greatestId, row.clOrdId);
            row.clOrdId = Math.addExact(row.clOrdId, shift);
        }
        if (row.linked != null) {
            // The reader copied the row before as the file has it.
            row.linked.clOrdId += shift;
        }
    }

    private void beginAnew() throws IOException {
        reader.close();
        try {
            shift = Math.addExact(shift, greatestId);
            Math.addExact(shift, greatestId);
        } catch (ArithmeticException e) {
            throw new IOException(file + ": its order ids are too large to be shifted, so it cannot be repeated", e);
        }
        reader = FlowReader.open(file, instruments);
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
