package org.tallystick.gateway.binary;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The newest updates of the public feed, by number. They may be added twice, or out of order. */
final class PacketRing {
    /** About the length of a packet with one entry. */
    private static final int BYTES_A_SLOT = 96;

    private final UnsafeBuffer bytes;
    private final long[] numbers;
    private final long[] positions;
    private final int[] lengths;
    private long end;

    PacketRing(int capacity) {
        bytes = new UnsafeBuffer(new byte[capacity]);
        numbers = new long[capacity / BYTES_A_SLOT];
        positions = new long[numbers.length];
        lengths = new int[numbers.length];
    }

    void add(long seq, DirectBuffer buffer, int offset, int length) {
        int slot = Math.floorMod(seq, numbers.length);
        if (numbers[slot] < seq) {
            int rest = bytes.capacity() - offsetOf(end);
            end += rest < length ? rest : 0;
            bytes.putBytes(offsetOf(end), buffer, offset, length);
            numbers[slot] = seq;
            positions[slot] = end;
            lengths[slot] = length;
            end += length;
        }
    }

    private int offsetOf(long position) {
        return (int) (position % bytes.capacity());
    }

    /** Points a view at a packet. Returns false if that has not come, or was overwritten. */
    boolean find(long seq, DirectBuffer view) {
        int slot = Math.floorMod(seq, numbers.length);
        boolean isThere = numbers[slot] == seq && end - positions[slot] <= bytes.capacity();
        if (isThere) {
            view.wrap(bytes, offsetOf(positions[slot]), lengths[slot]);
        }
        return isThere;
    }
}
