package org.tallystick.client.order;

import org.agrona.sbe.MessageEncoderFlyweight;

/** Where a builder writes its message: the library's side of a builder. */
public interface MessageSender {
    /**
     * Makes room for a sequenced message, wraps its encoder and fills its headers.
     *
     * @param message encoder of the message
     * @return 0, or the negative result that says why there is no room
     */
    long begin(MessageEncoderFlyweight message);

    /**
     * Sends the message that was begun.
     *
     * @param message its encoder
     * @return clientSeq or a negative result
     */
    long send(MessageEncoderFlyweight message);

    /** {@return whether the sender settles {@link OrderBuilder#REDUCES_BY_DEFAULT}} Otherwise a builder leaves that flag out. */
    default boolean knowsDerivatives() {
        return false;
    }
}
