package org.tallystick.codecs.internal;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.entry.BlockRequestDecoder;
import org.tallystick.codecs.entry.KillRequestDecoder;
import org.tallystick.codecs.entry.MassCancelRequestDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.OrderCancelRequestDecoder;
import org.tallystick.codecs.entry.OrderChangeRequestDecoder;
import org.tallystick.codecs.entry.OrderMassCancelRequestDecoder;
import org.tallystick.codecs.entry.OrderReduceRequestDecoder;
import org.tallystick.codecs.entry.TerminateDecoder;
import org.tallystick.codecs.types.ChangeKind;

/** Whether a client's message only lowers risk. Windows and queues that are full of orders keep space for such messages. */
public enum Urgency {
    /** Any other message, or bytes that are none. */
    NONE,
    /** Cancels or reduces one order. */
    CANCEL,
    /** A mass cancel, block or kill, or the end of an attachment. */
    STOP;

    /**
     * {@return the urgency of a message, which need not be valid}
     *
     * @param buffer holding the message
     * @param offset of its SBE header
     * @param length in bytes, header included
     */
    public static Urgency of(DirectBuffer buffer, int offset, int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            return NONE;
        }
        return switch (buffer.getShort(offset + MessageHeaderDecoder.templateIdEncodingOffset(), LITTLE_ENDIAN)) {
            case OrderCancelRequestDecoder.TEMPLATE_ID, OrderReduceRequestDecoder.TEMPLATE_ID -> CANCEL;
            case OrderChangeRequestDecoder.TEMPLATE_ID -> ofChange(buffer, offset, length);
            case OrderMassCancelRequestDecoder.TEMPLATE_ID,
                    MassCancelRequestDecoder.TEMPLATE_ID,
                    BlockRequestDecoder.TEMPLATE_ID,
                    KillRequestDecoder.TEMPLATE_ID,
                    TerminateDecoder.TEMPLATE_ID -> STOP;
            default -> NONE;
        };
    }

    private static Urgency ofChange(DirectBuffer buffer, int offset, int length) {
        int field = MessageHeaderDecoder.ENCODED_LENGTH + OrderChangeRequestDecoder.kindEncodingOffset();
        int kind = field < length ? buffer.getByte(offset + field) : -1;
        return kind == ChangeKind.CANCEL.value() || kind == ChangeKind.REDUCE.value() ? CANCEL : NONE;
    }
}
