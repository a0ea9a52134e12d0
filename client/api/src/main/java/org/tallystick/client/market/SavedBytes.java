package org.tallystick.client.market;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;

/**
 * Collects a snapshot in chunks, or passes the chunks on, so that a large snapshot is never copied in order to grow. A feed
 * pauses meanwhile, so writing takes no lock.
 */
final class SavedBytes extends OutputStream {
    private static final int CHUNK_LENGTH = 1 << 16;

    private final List<byte[]> chunks = new ArrayList<>();
    private final CRC32 crc = new CRC32();

    /** Null if the chunks are kept. */
    private final OutputStream sink;

    private byte[] chunk = new byte[CHUNK_LENGTH];
    private int used;

    SavedBytes(OutputStream sink) {
        this.sink = sink;
    }

    DataOutputStream asData() {
        return new DataOutputStream(this);
    }

    @Override
    public void write(int value) throws IOException {
        if (used == CHUNK_LENGTH) {
            endChunk();
        }
        chunk[used++] = (byte) value;
    }

    @Override
    public void write(byte[] from, int offset, int count) throws IOException {
        int done = 0;
        while (done < count) {
            if (used == CHUNK_LENGTH) {
                endChunk();
            }
            int part = Math.min(count - done, CHUNK_LENGTH - used);
            System.arraycopy(from, offset + done, chunk, used, part);
            used += part;
            done += part;
        }
    }

    private void endChunk() throws IOException {
        crc.update(chunk, 0, used);
        if (sink == null) {
            chunks.add(used == CHUNK_LENGTH ? chunk : Arrays.copyOf(chunk, used));
            chunk = used == CHUNK_LENGTH ? new byte[CHUNK_LENGTH] : chunk;
        } else {
            sink.write(chunk, 0, used);
        }
        used = 0;
    }

    /** Ends the snapshot with its CRC-32. */
    void finish() throws IOException {
        endChunk();
        asData().writeInt((int) crc.getValue());
        endChunk();
    }

    /** The length of the kept chunks. */
    int length() {
        return Math.toIntExact(chunks.stream().mapToLong(each -> each.length).sum());
    }

    /** Writes the kept chunks, and frees each. */
    void moveTo(OutputStream out) throws IOException {
        for (int i = 0; i < chunks.size(); i++) {
            out.write(chunks.set(i, null));
        }
        chunks.clear();
    }

    byte[] toArray() {
        ByteBuffer all = ByteBuffer.allocate(length());
        chunks.forEach(all::put);
        return all.array();
    }
}
