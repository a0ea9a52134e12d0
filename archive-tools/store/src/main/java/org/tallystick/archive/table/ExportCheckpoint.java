package org.tallystick.archive.table;

import java.util.HexFormat;
import org.tallystick.client.EventStreamConfig.Checkpoint;

/** Up to where a store was fed: a place between transactions, and the last command before it. */
public record ExportCheckpoint(long clusterId, Checkpoint place, long logPosition, long engineTimeNs) {
    public static final ExportCheckpoint START = new ExportCheckpoint(0, Checkpoint.START, 0, 0);

    /** What to do with a store of another history. */
    public static final String KEEP_STORE =
            "The store is kept, and may hold orders and trades that the exchange has lost. Export into another store";

    /** Number of the last event in the store, 0 for none. */
    public long lastSeq() {
        return place.nextSeq() - 1;
    }

    /** 64 bits as 16 hexadecimal digits. */
    public static String hex(long bits) {
        return HexFormat.of().toHexDigits(bits);
    }

    /** Refuses the stream of another cluster; 0 is an unknown one. */
    public void checkCluster(long ofStream) {
        if (clusterId != 0 && ofStream != 0 && clusterId != ofStream) {
            throw ExportException.ofOtherCluster("the store was fed from cluster " + hex(clusterId)
                    + ", this is the stream of cluster " + hex(ofStream) + ": export into another store");
        }
    }

    /** Refuses a stream that has another place with the same event number. */
    public void checkHistory(Checkpoint found) {
        if (!place.equals(found)) {
            throw ExportException.ofDivergedHistory(
                    String.format(
                            "the store was fed from a diverged history: up to event %d its running hash is %016x"
                                    + " at position %d, in the stream event %d has %016x at position %d. " + KEEP_STORE,
                            lastSeq(),
                            place.runningHash(),
                            place.position(),
                            found.nextSeq() - 1,
                            found.runningHash(),
                            found.position()),
                    null);
        }
    }
}
