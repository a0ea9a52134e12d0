package org.tallystick.archive.feed;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.market.MarketFeed;

/**
 * All state that order book samples after a position depend on.
 *
 * @param causeSessionId of the last transaction, to which the next sample belongs
 * @param sampledChanges by instrument, the count of its book's changes at its last sample
 * @param feed           a saved {@link MarketFeed}
 */
record SavedBooks(
        ExportCheckpoint at, long causeSessionId, long causeClientSeq, Map<Long, Long> sampledChanges, byte[] feed) {
    /** {@code TSBOOK01} in ASCII. */
    private static final long MARK = 0x5453_424F_4F4B_3031L;

    private static final int HEAD_LENGTH = 10 * Long.BYTES;

    byte[] bytes() {
        ByteBuffer out =
                ByteBuffer.allocate(HEAD_LENGTH + 2 * Long.BYTES * sampledChanges.size() + feed.length + Long.BYTES);
        out.putLong(MARK).putLong(at.clusterId());
        out.putLong(at.place().position())
                .putLong(at.place().nextSeq())
                .putLong(at.place().runningHash());
        out.putLong(at.logPosition())
                .putLong(at.engineTimeNs())
                .putLong(causeSessionId)
                .putLong(causeClientSeq);
        out.putLong(sampledChanges.size());
        sampledChanges.forEach(
                (instrumentId, changes) -> out.putLong(instrumentId).putLong(changes));
        return out.put(feed).putLong(checksum(out.array())).array();
    }

    /** An {@link IllegalArgumentException} for damaged bytes. */
    static SavedBooks of(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (bytes.length < HEAD_LENGTH || in.getLong() != MARK) {
            throw new IllegalArgumentException("they are damaged, or of another release");
        }
        if (in.getLong(bytes.length - Long.BYTES) != checksum(bytes)) {
            throw new IllegalArgumentException("they do not match their checksum");
        }
        ExportCheckpoint at = new ExportCheckpoint(
                in.getLong(), new Checkpoint(in.getLong(), in.getLong(), in.getLong()), in.getLong(), in.getLong());
        long causeSessionId = in.getLong();
        long causeClientSeq = in.getLong();
        Map<Long, Long> sampled = new TreeMap<>();
        for (long left = in.getLong(); left > 0; left--) {
            sampled.put(in.getLong(), in.getLong());
        }
        return new SavedBooks(
                at,
                causeSessionId,
                causeClientSeq,
                sampled,
                Arrays.copyOfRange(bytes, in.position(), bytes.length - Long.BYTES));
    }

    private static long checksum(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes, 0, bytes.length - Long.BYTES);
        return crc.getValue();
    }
}
