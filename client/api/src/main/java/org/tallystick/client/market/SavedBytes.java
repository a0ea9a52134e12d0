package org.tallystick.client.market;

import java.io.DataOutputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32;

/** Collects a snapshot. A feed pauses meanwhile, so it takes no lock, and computes the checksum once, at the end. */
final class SavedBytes extends OutputStream {
    private byte[] bytes;
    private int length;

    SavedBytes(int capacity) {
        bytes = new byte[capacity];
    }

    DataOutputStream asData() {
        return new DataOutputStream(this);
    }

    @Override
    public void write(int value) {
        reserve(1);
        bytes[length++] = (byte) value;
    }

    @Override
    public void write(byte[] from, int offset, int count) {
        reserve(count);
        System.arraycopy(from, offset, bytes, length, count);
        length += count;
    }

    private void reserve(int count) {
        if (count > bytes.length - length) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(length, count), 2 * length));
        }
    }

    /** What was written, and then its CRC-32. */
    byte[] withChecksum() {
        CRC32 crc = new CRC32();
        crc.update(bytes, 0, length);
        return ByteBuffer.wrap(Arrays.copyOf(bytes, length + Integer.BYTES))
                .putInt(length, (int) crc.getValue())
                .array();
    }
}
