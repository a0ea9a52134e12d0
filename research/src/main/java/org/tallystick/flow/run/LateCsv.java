package org.tallystick.flow.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.tallystick.flow.CsvFile;

/** A file of a run that exists only once something is written to it. */
final class LateCsv implements AutoCloseable {
    private final Path file;
    private final String header;
    private CsvFile csv;

    LateCsv(Path file, String header) {
        this.file = file;
        this.header = header;
    }

    /** Creates the file at the first call. */
    CsvFile open() {
        if (csv == null) {
            try {
                csv = new CsvFile(file, header);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return csv;
    }

    @Override
    public void close() throws IOException {
        if (csv != null) {
            csv.close();
        }
    }
}
