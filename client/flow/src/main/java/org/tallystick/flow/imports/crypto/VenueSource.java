package org.tallystick.flow.imports.crypto;

import java.io.IOException;
import java.util.List;
import org.tallystick.flow.FlowFormatException;

/** A table or a log, which gives its records one by one. */
interface VenueSource extends AutoCloseable {
    /** Fills the record with the next one; false at the end. */
    boolean next(VenueRecord record) throws IOException;

    /** A fault of the current record. */
    FlowFormatException fault(String problem);

    /** What was passed over, for people. */
    List<String> remarks();

    long bytesRead();

    long fileLength();

    @Override
    void close() throws IOException;
}
