package org.tallystick.gateway.binary;

import org.agrona.DirectBuffer;

/** What a connection carries after its Hello. */
interface Service {
    /** Returns how much was done. */
    int poll(long nowNs);

    /** Takes the token and signature of a Response. Returns false if none was due. */
    default boolean onResponse(byte[] response) {
        return false;
    }

    /** Takes an order entry message. Returns false if it must be offered again later. */
    default boolean offer(DirectBuffer buffer, int offset, int length) {
        throw new UnsupportedOperationException("only ORDERS takes messages");
    }

    void close();
}
