package org.tallystick.node.service;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A copy of a reply that could not leave at once. It follows its session's reports before {@code reportSeq}. */
record WaitingReply(DirectBuffer message, long reportSeq) {
    /** What the objects of one take on the heap, beside the message. */
    private static final int OVERHEAD_BYTES = 96;

    static WaitingReply copyOf(DirectBuffer message, long reportSeq) {
        byte[] bytes = new byte[message.capacity()];
        message.getBytes(0, bytes);
        return new WaitingReply(new UnsafeBuffer(bytes), reportSeq);
    }

    int heapBytes() {
        return OVERHEAD_BYTES + message.capacity();
    }
}
