package org.tallystick.flow.imports.crypto;

import java.io.IOException;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.ImportCounts;

/** A table or a log, which gives its records one by one. */
interface VenueSource extends AutoCloseable {
    /** Fills the record with the next one; false at the end. */
    boolean next(VenueRecord record) throws IOException;

    /** The number of the current record's row or line, from 1. */
    long row();

    /** A fault of the current record. */
    FlowFormatException fault(String problem);

    /** Reports what was skipped. */
    void addPassedOver(ImportCounts counts);

    long bytesRead();

    long fileLength();

    @Override
    void close() throws IOException;
}
