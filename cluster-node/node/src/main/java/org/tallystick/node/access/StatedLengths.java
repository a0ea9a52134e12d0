package org.tallystick.node.access;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import org.agrona.DirectBuffer;

/**
 * Checks the lengths that a request to Aeron states. Aeron allocates an array of the stated length before it reads a field, and
 * before it knows the sender. One short request could fill the heap.
 */
final class StatedLengths {
    private StatedLengths() {}

    /** Whether every field of variable length, from an offset on, ends within the message. */
    static boolean fit(DirectBuffer message, int firstField) {
        long at = firstField;
        while (at + Integer.BYTES <= message.capacity()) {
            at += Integer.BYTES + Integer.toUnsignedLong(message.getInt((int) at, LITTLE_ENDIAN));
        }
        return at <= message.capacity();
    }
}
