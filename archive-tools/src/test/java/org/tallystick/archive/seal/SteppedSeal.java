package org.tallystick.archive.seal;

import java.io.IOException;
import java.nio.file.Path;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeSource;

/** A real seal of a record, which signs where a test asks. */
public final class SteppedSeal implements AutoCloseable {
    private final SealWriter writer;
    private final EventReader reader;
    private final long clusterId;

    public SteppedSeal(NodeSource record, Path folder) throws IOException {
        writer = SealWriter.open(new SealTerms(folder, null, null, 0));
        reader = new EventReader(record, writer::add);
        clusterId = EventReader.clusterId(record);
    }

    /** Signs the events up to the end of a transaction. */
    public void signAt(long position) {
        boolean hasFrame = true;
        while (hasFrame && reader.position() < position) {
            hasFrame = reader.next();
        }
        writer.sign(clusterId, reader.place(), reader.logTimeNs());
    }

    @Override
    public void close() {
        reader.close();
        writer.close();
    }
}
