package org.tallystick.simulation.readers;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.schema.WireMessage;

/** The count and the hash of a sequence of messages. */
record Digest(long count, long hash) {
    static final Digest NONE = new Digest(0, 0);

    Digest with(WireMessage message, DirectBuffer buffer, int offset) {
        return new Digest(count + 1, Xxh64.hash(buffer, offset, message.length(buffer, offset), hash));
    }

    Digest with(long value) {
        return new Digest(count + 1, 1_000_003 * hash + value);
    }
}
