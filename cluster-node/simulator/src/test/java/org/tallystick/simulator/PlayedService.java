package org.tallystick.simulator;

import io.aeron.ConcurrentPublication;
import io.aeron.Subscription;
import io.aeron.cluster.codecs.JoinLogDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.ServiceAckEncoder;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import java.util.function.LongConsumer;
import org.agrona.concurrent.UnsafeBuffer;

/** The service as its consensus module sees it: it acknowledges its start, and every log that it is asked to join. */
final class PlayedService extends Subscription {
    private static final int MESSAGE = DataHeaderFlyweight.HEADER_LENGTH;
    private static final long CLIENT_ID = Long.MAX_VALUE;

    private final LongConsumer onJoin;
    private UnsafeBuffer request;
    private long acknowledged;

    final ConcurrentPublication requests = new ConcurrentPublication() {
        @Override
        protected long send(UnsafeBuffer frame) {
            request = frame;
            return 1;
        }
    };

    /** {@code onJoin} hears the position at which the service is to go on. */
    PlayedService(LongConsumer onJoin) {
        super("");
        this.onJoin = onJoin;
    }

    @Override
    public int controlledPoll(ControlledFragmentHandler handler, int limit) {
        if (request == null && acknowledged > 0) {
            return 0;
        }
        long position = 0;
        if (request != null) {
            position = new JoinLogDecoder()
                    .wrapAndApplyHeader(request, MESSAGE, new MessageHeaderDecoder())
                    .logPosition();
            request = null;
            onJoin.accept(position);
        }
        int length = MessageHeaderEncoder.ENCODED_LENGTH + ServiceAckEncoder.BLOCK_LENGTH;
        UnsafeBuffer frame = new UnsafeBuffer(new byte[MESSAGE + length]);
        frame.putByte(DataHeaderFlyweight.FLAGS_FIELD_OFFSET, FrameDescriptor.UNFRAGMENTED);
        new ServiceAckEncoder()
                .wrapAndApplyHeader(frame, MESSAGE, new MessageHeaderEncoder())
                .logPosition(position)
                .ackId(acknowledged++)
                .relevantId(CLIENT_ID);
        handler.onFragment(frame, MESSAGE, length, new Header(0, 0).buffer(frame));
        return 1;
    }
}
