package org.tallystick.flow.imports;

import java.io.IOException;
import org.tallystick.flow.FlowFormatException;

/** A file with records of market by order, which it gives one by one. Fields have the names of Databento's schema. */
interface MboSource extends AutoCloseable {
    /** Fills the record with the next one of the file; false at the end. */
    boolean next(MboRecord record) throws IOException;

    /** The fault that a field of the current record is not what was expected, such as "a price above 0". */
    FlowFormatException unexpected(String field, String expected);

    /** Number of the current record, from 1. */
    long row();

    /** Reports the fillers and the unknown columns of a table. */
    default void addPassedOver(ImportCounts counts) {}

    /** Bytes read so far of the file as it is on disk. */
    long bytesRead();

    long fileLength();

    @Override
    void close() throws IOException;
}
